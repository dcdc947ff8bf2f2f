/** Runs the commands of `$(…)` and `<(…)`. */

import type { Child, System } from '../../../core/plugin/index.ts';
import {
  inLaunchContext,
  joinBytes,
  launchContextOf,
  type OfferedSubstitution,
  offerSubstitution,
  SubstitutionPipe,
  watchHeldOutput,
} from '../../../core/plugin/internal.ts';
import { type Command, quotedWord, type Script } from './ast.ts';
import { noteBashism } from './bashisms.ts';
import { fork } from './fork.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';

/** Most commands of `<(…)` end within this time, and their output is then an ordinary file. */
const HEAD_START_MS = 100;

/** The programs that read a running `<(…)` as the real ones do: as it arrives, or always to its end. */
const READERS =
  `cat comm cut diff egrep fgrep grep head md5sum paste sha1sum sha256sum sort tac timeout
  uniq wc`.split(/\s+/);

export async function substitute(shell: Shell, body: Script, outer: Streams): Promise<Uint8Array> {
  const output: Uint8Array[] = [];
  const collect = (bytes: Uint8Array) => void output.push(bytes);

  const streams = outer.with({ stdout: { to: 'collect', collect } });
  // A command substitution does not inherit -e in bash.
  const exitsOnError = shell.options.has('inherit_errexit') && shell.runner.endsOnFailure;
  const child = start(shell, body, streams, exitsOnError);
  watchHeldOutput(shell.sys, child.pid, ['stdout']);
  shell.substitutionStatus = await shell.runner.waitFor([child], outer);
  shell.status = shell.substitutionStatus;
  return joinBytes(output);
}

/** Starts the command of `<(…)`, which goes on beside its reader. */
export async function substituteProcess(
  shell: Shell,
  body: Script,
  outer: Streams,
  isInJob: boolean,
): Promise<OfferedSubstitution> {
  const { sys, signals } = shell;
  const pipe = new SubstitutionPipe(READERS);
  const streams = outer.with({ stdout: { to: 'pipe', pipe } });
  markFilters(sys);
  const child = inLaunchContext(sys, { substitution: pipe }, () => start(shell, body, streams));

  shell.jobs.inputWriters.push(shell.jobs.addUnlisted(child, sys));
  shell.lastBackgroundPid = child.pid;
  if (!isInJob) {
    signals.foreground.add(child.pid);
    void child.exited.then(() => signals.foreground.delete(child.pid));
  }

  await sys.sleep(HEAD_START_MS, child.exited);
  signals.check();
  return offerSubstitution(sys, pipe);
}

/** Call it when a shell connects two commands, in case it is itself within `<(…)`. */
export function markFilters(sys: System): void {
  const { substitution } = launchContextOf(sys);
  if (substitution) substitution.hasFilters = true;
}

function start(shell: Shell, body: Script, streams: Streams, exitsOnError?: boolean): Child {
  const reader = fileReader(body);
  if (reader) noteBashism(shell, '`$(< FILE)`');
  return fork(shell, reader ?? body, streams, exitsOnError);
}

/** Converts `$(< file)` to `cat < file`, which has the same result. */
function fileReader({ lines: [line, ...others] }: Script): Script | undefined {
  const [item, ...more] = line?.items ?? [];
  if (!item || others.length + more.length + item.chain.rest.length > 0) return undefined;
  const [command, ...next] = item.chain.first.commands;
  if (command?.kind !== 'simple' || next.length > 0) return undefined;
  const { words, assignments, redirects } = command;
  const isFile = redirects.length === 1 && redirects[0]?.kind === 'read' && redirects[0].fd === 0;
  if (words.length + assignments.length > 0 || !isFile) return undefined;
  const cat: Command = { ...command, words: [quotedWord('cat')] };
  const chain = { ...item.chain, first: { ...item.chain.first, commands: [cat] } };
  return { lines: [{ items: [{ ...item, chain }] }] };
}
