/** Implements `quorate shell --attach`: opens a shell on a running `quorate serve`. */

import { AttachedSession } from '../../../features/interactive/shell/attached-session.ts';
import { ControlClient } from '../../../features/interactive/shell/control-client.ts';
import type { ShellState } from '../../../features/live/control/routes.ts';
import { SIGNAL_EXIT } from '../../../report/exit-code.ts';
import { type Style, styleForStream } from '../../../report/text/style.ts';
import { throwConflict } from '../../flags/conflict.ts';
import { SignalHandler } from '../../signal-handler.ts';
import { openShellIO } from '../../terminal/terminal-io.ts';
import type { ShellFlags } from './action.ts';

/** Returns the exit code. @throws QuorateError serve/not-reached, serve/refused, command-line/together */
export async function attachCommand(url: string, flags: ShellFlags): Promise<number> {
  checkConflicts(flags);
  const style = styleForStream(flags.color, process.stdout);
  const control = new ControlClient(url, flags.token);
  const state = await control.state();
  const interruption = new SignalHandler();
  const io = openShellIO(() => session);
  const session: AttachedSession = new AttachedSession({ io, style, control, state });
  if (io.isTerminal) io.print(...greeting(url, state, style));

  const interrupted = new Promise<void>((resolve) => {
    interruption.onSignal = resolve;
  });

  try {
    await Promise.race([session.run(), interrupted]);
  } finally {
    io.close();
  }
  return interruption.signal ? SIGNAL_EXIT[interruption.signal] : session.exitCode;
}

function greeting(url: string, { hosts, place }: ShellState, style: Style): string[] {
  const age = `${(place.timeMs / 1_000).toFixed(0)} s old`;
  return [
    `${style.bold(hosts.join(', '))}   ${age}   ${style.dim(url)}`,
    style.dim('Time passes while you type. :help lists all commands; Ctrl-D leaves the shell.'),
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
