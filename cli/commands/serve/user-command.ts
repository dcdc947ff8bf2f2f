/** The command after `--`, which runs once the cluster is ready. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { delimiter } from 'node:path';
import { isatty } from 'node:tty';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { connectString, portName } from '../../../features/live/gateway/endpoints.ts';
import { type Exit, statusOf } from '../../../features/machine/keeper/spawn.ts';
import { findProgram } from '../../../features/machine/tools/programs.ts';
import type { ServeInfo } from './format.ts';
import type { Guest } from './guest.ts';

const FORWARDED_SIGNALS = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM', 'SIGUSR1', 'SIGUSR2'] as const;
/** A terminal sends these to the command itself. A second one would make a test runner skip its cleanup. */
const KEYBOARD_SIGNALS: readonly string[] = ['SIGINT', 'SIGQUIT'];
const ABORT_GRACE_MS = 10_000;

export class UserCommand implements Guest {
  readonly isCommand = true;
  private child: ChildProcess | undefined;

  /** @throws QuorateError serve/cannot-run, so that a typo costs no start of the cluster */
  constructor(private readonly words: readonly string[]) {
    const [program = ''] = words;
    const directories = program.includes('/') ? [''] : (process.env.PATH ?? '').split(delimiter);
    if (process.platform !== 'win32' && !findProgram(program, directories))
      throw new QuorateError('serve/cannot-run', { program, why: 'there is no such program' });
  }

  async run(info: ServeInfo): Promise<number> {
    const [program, ...args] = [...endingWithQuorate(), ...this.words];
    const env = { ...process.env, ...variablesOf(info) };
    const child = spawn(program!, args, { env, stdio: 'inherit' });
    this.child = child;

    using _signals = forwardSignals(child);
    const exit = await once(child, 'exit').catch(({ message: why }) => {
      throw new QuorateError('serve/cannot-run', { program: this.words[0]!, why });
    });
    return statusOf(exit as Exit).code;
  }

  abort(): void {
    this.child?.kill('SIGTERM');
    setTimeout(() => this.child?.kill('SIGKILL'), ABORT_GRACE_MS).unref();
  }
}

/** The words that make the kernel signal the command if Quorate is killed. Only Linux has them. */
function endingWithQuorate(): string[] {
  const setpriv = findProgram('setpriv');
  return setpriv ? [setpriv, '--pdeathsig=TERM', '--'] : [];
}

function forwardSignals(child: ChildProcess): Disposable {
  const hasTerminal = [0, 1, 2].some(isatty);
  const forward = (signal: NodeJS.Signals) => {
    if (!(hasTerminal && KEYBOARD_SIGNALS.includes(signal))) child.kill(signal);
  };

  const listeners = new DisposableStack();
  for (const signal of FORWARDED_SIGNALS) {
    process.on(signal, forward);
    listeners.defer(() => process.off(signal, forward));
  }
  return listeners;
}

function variablesOf({ control, token, endpoints }: ServeInfo): NodeJS.ProcessEnv {
  const { clients, forwards } = endpoints;
  // A port that is published twice keeps its first address.
  const addresses = forwards.toReversed().map((endpoint) => {
    const name = `${endpoint.host}_${portName(endpoint)}`.toUpperCase().replace(/\W/g, '_');
    return [`QUORATE_ADDRESS_${name}`, endpoint.address];
  });

  return {
    QUORATE_CONTROL: control,
    QUORATE_TOKEN: token,
    QUORATE_CONNECT: connectString(clients) || undefined,
    ...Object.fromEntries(addresses),
  };
}
