/** Opens a shell on a served cluster: for `--attach`, and for a cluster with real members. */

import { once } from 'node:events';
import { AttachedSession } from '../../../features/interactive/shell/attached-session.ts';
import { ControlClient } from '../../../features/interactive/shell/control-client.ts';
import type { ShellState } from '../../../features/live/control/routes.ts';
import { SIGNAL_EXIT } from '../../../report/exit-code.ts';
import { type Style, styleForStream } from '../../../report/text/style.ts';
import { throwConflict } from '../../flags/conflict.ts';
import { SignalHandler } from '../../signal-handler.ts';
import { MEMBERS_HELP, TerminalMemberCommands } from '../../terminal/member-commands.ts';
import { openShellIO } from '../../terminal/terminal-io.ts';
import type { ShellFlags } from './flags.ts';

/** Returns the exit code. @throws QuorateError serve/not-reached, serve/refused, command-line/together */
export function attachCommand(url: string, flags: ShellFlags): Promise<number> {
  checkConflicts(flags);
  return attach(url, flags, new SignalHandler());
}

/** Real members run in wall-clock time, so their shell is one that is attached to a cluster of its own. */
export async function shellOnMembers(file: string, flags: ShellFlags): Promise<number> {
  const { serveFile } = await import('../serve/action.ts');
  let interruption: SignalHandler | undefined;

  return serveFile(file, flags, {
    isCommand: false,
    async run({ control }) {
      interruption = new SignalHandler();
      return attach(control!, flags, interruption).finally(() => interruption?.close());
    },
    abort: () => interruption?.interrupt(),
  });
}

async function attach(
  url: string,
  flags: ShellFlags,
  interruption: SignalHandler,
): Promise<number> {
  const interrupted = once(interruption.abortSignal, 'abort');
  const style = styleForStream(flags.color, process.stdout);
  const control = new ControlClient(url, flags.token);
  const state = await control.state();
  const io = openShellIO(() => session);
  const members = new TerminalMemberCommands(io, control);
  const session: AttachedSession = new AttachedSession({ io, style, control, state, members });
  if (io.isTerminal) io.print(...greeting(url, state, style));

  try {
    await Promise.race([session.run(), interrupted]);
  } finally {
    members.interrupt();
    io.close();
  }
  return interruption.signal ? SIGNAL_EXIT[interruption.signal] : session.exitCode;
}

function greeting(url: string, { hosts, place, hasMembers }: ShellState, style: Style): string[] {
  const age = `${(place.timeMs / 1_000).toFixed(0)} s old`;
  return [
    `${style.bold(hosts.join(', '))}   ${age}   ${style.dim(url)}`,
    style.dim('Time passes while you type. :help lists all commands; Ctrl-D leaves the shell.'),
    ...(hasMembers ? [style.dim(MEMBERS_HELP)] : []),
  ];
}

/** Rejects `--start`, `--seed` and `--param`, since the server has already set up the cluster. */
function checkConflicts(flags: ShellFlags): void {
  for (const flag of ['start', 'seed', 'param'] as const) {
    if (flags[flag] === undefined) continue;
    const fix = `Give \`--${flag}\` to \`quorate serve\`.`;
    throwConflict('--attach', `--${flag}`, 'the cluster is already running', fix);
  }
}
