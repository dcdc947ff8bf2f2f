/** Lets the built-in shell offer the output of `<(…)`, and its tools read it (simulator/host/process/substitutions.ts). */

import type { ProcessSystem } from '../simulator/host/process/process-system.ts';
import type { OpenFile } from '../simulator/host/process/streams.ts';
import {
  EARLY_READING,
  isSubstitution,
  type SubstitutionPipe,
} from '../simulator/host/process/substitutions.ts';
import type { InputStream, System } from '../simulator/host/system.ts';
import { reportSimplification } from './launches.ts';

export { SubstitutionPipe } from '../simulator/host/process/substitutions.ts';

/** Once the file is removed and its readers have ended, the writer gets SIGPIPE. */
export function offerSubstitution(
  sys: System,
  pipe: SubstitutionPipe,
): { path: string; remove(): void } {
  const { disk, table } = (sys as ProcessSystem).machine;
  const path = table.substitutions.add(disk, pipe);
  if (pipe.hasEnded) table.substitutions.complete(disk, path, pipe.take() ?? new Uint8Array(0));

  pipe.addReader();
  const remove = () => {
    table.substitutions.remove(disk, path);
    pipe.removeReader((sys as ProcessSystem).machine.lane.now);
  };
  return { path, remove };
}

/** For a redirection. Undefined unless the path is that of a command that still runs. */
export function openSubstitution(
  sys: System,
  path: string,
): (OpenFile & { close(): void }) | undefined {
  const { machine, process } = sys as ProcessSystem;
  const pipe = machine.table.substitutions.running.get(path);
  if (!pipe) return undefined;

  let isOpen = true;
  const close = () => {
    if (isOpen) pipe.removeReader(machine.lane.now);
    isOpen = false;
  };
  pipe.addReader();
  process.onExit.push(close);
  return { source: pipe, close };
}

/**
 * The output of a command that still runs, if the path names one, or is `-` and the standard input is one. A program
 * that is not among its readers would read to the end even where the real one stops early, so it gets a note.
 */
export function substitutionInput(sys: System, path: string): InputStream | undefined {
  const { machine, process, streams } = sys as ProcessSystem;
  const source = path === '-' ? streams.stdin : machine.table.substitutions.running.get(path);
  if (!isSubstitution(source)) return undefined;

  if (!source.readerPrograms.includes(process.program.name))
    reportSimplification(sys, EARLY_READING);
  return path === '-' ? sys.stdin : (sys as ProcessSystem).inputFrom(source);
}

/** For a builtin that reads a whole file. */
export function awaitSubstitution(sys: System, path: string): Promise<void> {
  return (sys as ProcessSystem).awaitSubstitutions([path]);
}
