/** Remembers the command lines that a run has really started. */

import { compact } from '../../../core/base/util/lists.ts';
import { SECRET_MASK } from '../../../core/base/util/secret-names.ts';
import { type ProgramPlan, startSettings } from '../../../core/plugin/declarations/programs.ts';
import { quoted } from '../../../core/plugin/values/shell-words.ts';
import type { RealCommand } from '../../../core/result/result.ts';
import type { StartRequest } from '../../../core/simulator/host/outside/stand-ins.ts';
import { maskSecrets } from '../../../report/redaction/secret-mask.ts';
import type { Launch } from '../../machine/keeper/protocol.ts';
import { isSuspect } from '../secrets/output-secrets.ts';

/** A workload starts its client once for each operation, so only the first few commands are kept. */
const MAX_PER_CLIENT = 3;

type Circumstances = Pick<RealCommand, 'isMember' | 'address' | 'atMs'>;

export interface MemberLaunch extends Pick<RealCommand, 'host' | 'program'> {
  readonly launch: Launch;
}

export class StartedCommands {
  readonly all: RealCommand[] = [];
  readonly firstLaunches: MemberLaunch[] = [];
  /** The same, with the clients. */
  readonly allFirstLaunches: (MemberLaunch & { readonly atMs: number })[] = [];

  add(
    plan: ProgramPlan,
    request: StartRequest,
    launch: Launch,
    circumstances: Circumstances,
  ): void {
    const { host, program, change } = request;
    const { isMember, atMs } = circumstances;
    const earlier = this.all.filter(
      (other) => other.host === host && other.program === program && other.isMember === isMember,
    );
    if (!isMember && earlier.length >= MAX_PER_CLIENT) return;
    if (earlier.length === 0) this.allFirstLaunches.push({ host, program, launch, atMs });
    if (isMember && earlier.length === 0) this.firstLaunches.push({ host, program, launch });

    const command = commandLineOf(launch, Object.keys(startSettings(plan, host, change).env));
    if (earlier.at(-1)?.command === command) return;
    this.all.push({ host, program, ...circumstances, command });
  }
}

/** Includes only the variables that the program declares. The inherited ones are private to this machine. */
function commandLineOf({ command, args, env }: Launch, declaredNames: readonly string[]): string {
  const exports = declaredNames.flatMap((name) =>
    env[name] === undefined ? [] : exportOf(name, env[name]),
  );
  return [...exports, compact([command.trimEnd(), ...args.map(quoted)]).join(' ')].join('\n');
}

/** Hides a suspect such as `PAYMENT_KEY`, which no later mask would recognise. Those masks learn the other secrets from this line. */
function exportOf(name: string, value: string): string {
  const line = `export ${name}=${quoted(value)}`;
  const isOverlooked = isSuspect(name, value) && maskSecrets(line) === line;
  return isOverlooked ? `export ${name}=${SECRET_MASK}` : line;
}
