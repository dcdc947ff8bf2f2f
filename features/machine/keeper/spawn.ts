/** Starts a command line. Every real process of a run begins here. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import type { Readable } from 'node:stream';
import { limitCommand, MARKER } from './marker.ts';
import { closeWriters, type OutputPipes } from './output-pipes.ts';
import type { Launch } from './protocol.ts';
import { shellFor } from './shell.ts';

const SIGNAL_EXIT_BASE = 128;

export type Exit = [code: number | null, signal: NodeJS.Signals];

export interface Shell {
  readonly child: ChildProcess;
  readonly stdout: Readable;
  readonly stderr: Readable;
}

interface Streams {
  readonly pipes: OutputPipes;
  /** A file descriptor, or a pipe from the keeper. */
  readonly stdin?: number | 'pipe' | undefined;
}

/** The shell leads a new session and process group. Rejects if it cannot start. */
export async function spawnShell(
  launch: Launch,
  marker: string,
  { pipes, stdin }: Streams,
): Promise<Shell> {
  const { args, cwd, env, prefix = [] } = launch;
  const [program, ...options] = [...prefix, ...shellFor(env)];
  const script = limitCommand(marker) + scriptOf(launch);
  const pair = pipes.take(env.PATH);
  const [stdout, stderr] = pair ?? [];
  try {
    const child = spawn(program!, [...options, '-c', script, 'sh', ...args], {
      cwd,
      env: { ...env, [MARKER]: marker },
      detached: true,
      stdio: [stdin ?? 'ignore', stdout?.writer ?? 'pipe', stderr?.writer ?? 'pipe'],
    });
    if (child.pid === undefined) await once(child, 'spawn');
    return {
      child,
      stdout: stdout?.reader ?? child.stdout!,
      stderr: stderr?.reader ?? child.stderr!,
    };
  } catch (error) {
    for (const { reader } of pair ?? []) reader.destroy();
    throw error;
  } finally {
    if (pair) closeWriters(pair);
  }
}

/** `code` is 128 + n after signal n, as in a shell. `signal` has no `SIG`. */
export function statusOf([code, signal]: Exit): { code: number; signal?: string } {
  if (code !== null) return { code };
  return { code: SIGNAL_EXIT_BASE + constants.signals[signal], signal: signal.slice('SIG'.length) };
}

function scriptOf({ command, args }: Launch): string {
  return args.length > 0 ? `${command.trimEnd()} "$@"` : command;
}
