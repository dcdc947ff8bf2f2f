/** Runs a user's program beside a member, as `docker exec` does. Its input and output pass through a Unix socket. */

import { once } from 'node:events';
import { connect } from 'node:net';
import { finished } from 'node:stream/promises';
import { setTimeout } from 'node:timers/promises';
import { singleQuoted } from '../../../core/plugin/values/shell-words.ts';
import type { Containers } from './containers.ts';
import { START_SCRIPT } from './marker.ts';
import type { Execution, TerminalSettings } from './network-protocol.ts';
import type { OutputPipes } from './output-pipes.ts';
import { ProcessTree } from './process-tree.ts';
import type { Launch } from './protocol.ts';
import { type Exit, spawnShell, statusOf } from './spawn.ts';

/** How long to wait for the end of the output, which a daemon that the program has started may keep open. */
const DRAIN_MS = 1_000;

export class Executions {
  private readonly trees = new Set<ProcessTree>();

  constructor(
    private readonly containers: Containers,
    private readonly pipes: OutputPipes,
  ) {}

  /** Returns the exit status. The program is killed if the socket closes first. */
  async run(member: Launch, execution: Execution, marker: string): Promise<number> {
    const socket = connect(execution.socketPath).on('error', () => {});
    await once(socket, 'connect');

    try {
      const launch = await this.launchOf(member, execution);
      const stdin = execution.terminal && 'pipe';
      const { child, stdout, stderr } = await spawnShell(launch, marker, {
        pipes: this.pipes,
        stdin,
      });
      const tree = new ProcessTree(marker, child.pid);
      const kill = () => void tree.kill();
      this.trees.add(tree);

      socket.once('close', kill).resume();
      if (child.stdin) socket.pipe(child.stdin.on('error', () => {}));
      for (const output of [stdout, stderr]) output.pipe(socket, { end: false });

      const drained = Promise.allSettled([finished(stdout), finished(stderr)]);
      const exit = (await once(child, 'exit')) as Exit;
      // The kernel may now give its id to a stranger. What it has left behind still has the marker.
      socket.off('close', kill);
      this.trees.delete(tree);
      this.trees.add(new ProcessTree(marker));

      await Promise.race([drained, setTimeout(DRAIN_MS)]);
      for (const output of [stdout, stderr]) output.unpipe().resume();
      return statusOf(exit).code;
    } finally {
      socket.end();
    }
  }

  async killAll(): Promise<void> {
    await Promise.all(this.trees.values().map((tree) => tree.kill()));
  }

  private async launchOf(member: Launch, { args, terminal }: Execution): Promise<Launch> {
    const container = member.container && { ...member.container, isMain: false };
    const env = { ...member.env, ...(terminal && { TERM: terminal.type }) };
    const launch = await this.containers.wrap({ ...member, command: 'exec', args, env, container });
    if (!terminal) return launch;

    // In a container, `script` must be in the PID namespace too, or a shell could not hand the terminal back.
    const inner = container
      ? launch.env[START_SCRIPT]!
      : `exec ${args.map(singleQuoted).join(' ')}`;
    const outer = terminalScript(terminal);
    return container
      ? { ...launch, env: { ...launch.env, IN_TERMINAL: inner, [START_SCRIPT]: outer } }
      : { ...launch, command: outer, args: [], env: { ...env, IN_TERMINAL: inner } };
  }
}

/** Runs `$IN_TERMINAL` on a new pseudoterminal. With the user's own, a container could type into the user's shell. */
function terminalScript({ rows, columns }: TerminalSettings): string {
  const script = `set -e; stty rows ${rows} cols ${columns}; eval "$IN_TERMINAL"`;
  return `SHELL=/bin/sh exec script --quiet --return --command ${singleQuoted(script)} /dev/null`;
}
