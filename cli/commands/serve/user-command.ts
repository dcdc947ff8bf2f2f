/**
 * The command after `--`, which runs once the cluster is ready.
 *
 * It has a session of its own. A key such as Ctrl-C thus reaches it only through Quorate, and only once: a second signal
 * would make a test runner skip its cleanup. Its process group is also all that must end with it.
 */

import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { delimiter } from 'node:path';
import type { Writable } from 'node:stream';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { connectString, portName } from '../../../features/live/gateway/endpoints.ts';
import { sendSignal } from '../../../features/machine/keeper/process-tree.ts';
import { type Exit, statusOf } from '../../../features/machine/keeper/spawn.ts';
import { findProgram } from '../../../features/machine/tools/programs.ts';
import type { ServeInfo } from './format.ts';
import type { Guest } from './guest.ts';

const FORWARDED_SIGNALS = [
  'SIGHUP',
  'SIGINT',
  'SIGQUIT',
  'SIGTERM',
  'SIGUSR1',
  'SIGUSR2',
  'SIGWINCH',
] as const;
/** One request often arrives twice: a terminal or `timeout` signals the whole group, and npm forwards its own signal. */
const SAME_REQUEST_MS = 200;
const ABORT_GRACE_MS = 10_000;
const HAS_GROUPS = process.platform !== 'win32';
/** Reads the id of a process group, and signals it once the input ends: when Quorate closes that, or is killed. */
const END_GROUP_SCRIPT = 'read -r group || exit; read -r _; kill -s TERM -- "-$group"';

export class UserCommand implements Guest {
  readonly isCommand = true;
  private child: ChildProcess | undefined;

  /** @throws QuorateError serve/cannot-run, so that a typo costs no start of the cluster */
  constructor(private readonly words: readonly string[]) {
    const [program = ''] = words;
    const directories = program.includes('/') ? [''] : (process.env.PATH ?? '').split(delimiter);
    if (HAS_GROUPS && !findProgram(program, directories))
      throw new QuorateError('serve/cannot-run', {
        program,
        why: 'it does not exist, or is not executable',
      });
  }

  async run(info: ServeInfo): Promise<number> {
    const [program = '', ...args] = this.words;
    const env = { ...process.env, ...variablesOf(info) };
    using stack = new DisposableStack();
    for (const signal of HAS_GROUPS ? FORWARDED_SIGNALS : []) stack.use(this.forward(signal));
    const watcher = HAS_GROUPS ? stack.adopt(startWatcher(), (input) => input.end()) : undefined;

    const child = spawn(program, args, { env, stdio: 'inherit', detached: HAS_GROUPS });
    if (child.pid === undefined) {
      const [{ message: why }] = await once(child, 'error');
      throw new QuorateError('serve/cannot-run', { program, why });
    }

    watcher?.write(`${child.pid}\n`);
    this.child = child;
    stack.defer(() => {
      this.child = undefined;
    });
    return statusOf((await once(child, 'exit')) as Exit).code;
  }

  abort(): void {
    this.signal('SIGTERM');
    setTimeout(() => this.signal('SIGKILL'), ABORT_GRACE_MS).unref();
  }

  private forward(signal: NodeJS.Signals): Disposable {
    let lastMs = -Infinity;
    const listener = () => {
      if (performance.now() - lastMs < SAME_REQUEST_MS) return;
      lastMs = performance.now();
      this.signal(signal);
    };

    process.on(signal, listener);
    return { [Symbol.dispose]: () => process.off(signal, listener) };
  }

  private signal(name: NodeJS.Signals): void {
    const { child } = this;
    if (child && HAS_GROUPS) sendSignal(-child.pid!, name);
    else child?.kill(name);
  }
}

/** It starts before the command, which would otherwise be unwatched for that long. */
function startWatcher(): Writable {
  const stdio = ['pipe', 'ignore', 'ignore'] satisfies StdioOptions;
  return spawn('/bin/sh', ['-c', END_GROUP_SCRIPT], { stdio, detached: true }).stdin!;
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
