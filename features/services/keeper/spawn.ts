/** Starts a command line. Every real process of a run begins here. */

import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { limitCommand, MARKER } from './marker.ts';
import type { Launch } from './protocol.ts';

export type Shell = ChildProcessByStdio<null, Readable, Readable>;

/** The shell leads a new session and process group. Rejects if it cannot start. `stdin` is a file descriptor. */
export async function spawnShell(launch: Launch, marker: string, stdin?: number): Promise<Shell> {
  const { args, cwd, env } = launch;
  const child = spawn('/bin/sh', ['-c', limitCommand(marker) + scriptOf(launch), 'sh', ...args], {
    cwd,
    env: { ...env, [MARKER]: marker },
    detached: true,
    stdio: [stdin ?? 'ignore', 'pipe', 'pipe'],
  }) as Shell;
  if (child.pid === undefined) await once(child, 'spawn');
  return child;
}

function scriptOf({ command, args }: Launch): string {
  return args.length > 0 ? `${command.trimEnd()} "$@"` : command;
}
