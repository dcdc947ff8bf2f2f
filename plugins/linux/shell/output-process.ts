/** `> >(…)`: a redirection into a command that runs beside the shell, such as `tee -a log`. */

import { openPipeForWriting } from '../../../core/plugin/internal.ts';
import type { Script } from './ast.ts';
import { fork } from './fork.ts';
import type { Shell } from './shell.ts';
import { type Descriptor, descriptorOf, type Streams } from './streams.ts';

/** Enough for a reader to pass on its last lines. It never ends if a daemon has inherited the pipe. */
const DRAIN_MS = 100;

export function startReader(shell: Shell, body: Script, streams: Streams): Descriptor {
  const pipe = shell.sys.pipe();
  const file = openPipeForWriting(shell.sys, pipe);
  const child = fork(shell, body, streams.with({ stdin: { from: 'pipe', pipe } }));
  shell.outputReaders.push({ close: file.close, exited: child.exited });
  shell.lastBackgroundPid = shell.jobs.addUnlisted(child, shell.sys).pid;
  return { ...descriptorOf(file), close: file.close };
}

/** Before a shell exits. Whoever reads a real script's output gets that of its readers too, since they hold it open. */
export async function drainReaders({ sys, outputReaders }: Shell): Promise<void> {
  for (const { close, exited } of outputReaders.toReversed()) {
    close();
    await sys.sleep(DRAIN_MS, exited);
  }
}
