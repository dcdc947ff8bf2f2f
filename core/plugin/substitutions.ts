/** Lets the built-in shell offer the output of `<(…)`, and its tools read it (simulator/host/process/substitutions.ts). */

import { MAIN_TERMINAL } from '../simulator/host/control/control.ts';
import { type ProcessSystem, SIGPIPE_EXIT_CODE } from '../simulator/host/process/process-system.ts';
import type { OpenFile } from '../simulator/host/process/streams.ts';
import {
  EARLY_READING,
  isSubstitution,
  SubstitutionPipe,
} from '../simulator/host/process/substitutions.ts';
import type { InputStream, System } from '../simulator/host/system.ts';
import { Keyboard } from '../simulator/host/terminal/keyboard.ts';
import { reportSimplification } from './launches.ts';

export { SubstitutionPipe };

export interface OfferedSubstitution {
  readonly path: string;
  /** Keeps the file until `release` has been called once more. */
  hold(): void;
  /** Once the file is removed and its readers have ended, the writer gets SIGPIPE. */
  release(): void;
}

export function offerSubstitution(sys: System, pipe: SubstitutionPipe): OfferedSubstitution {
  const { disk, table, lane } = (sys as ProcessSystem).machine;
  const path = table.substitutions.add(disk, pipe);
  if (pipe.hasEnded) table.substitutions.complete(disk, path, pipe.take() ?? new Uint8Array(0));

  let holders = 1;
  pipe.addReader();
  return {
    path,
    hold: () => void holders++,
    release() {
      if (--holders > 0) return;
      // A reader that ends first has seen only what the filters had passed on by then.
      if (pipe.hasFilters && !pipe.hasEnded) noteEarlyReading(sys);
      table.substitutions.remove(disk, path);
      pipe.removeReader(lane.now);
    },
  };
}

export function noteEarlyReading(sys: System): void {
  reportSimplification(sys, EARLY_READING);
}

/** For `tail -f`, which notices the end of its reader without a write. */
export function exitWithSubstitutionReader(sys: System): void {
  const { machine, process, streams } = sys as ProcessSystem;
  if (streams.stdout instanceof SubstitutionPipe)
    streams.stdout.onAbandoned = () => machine.post(process, () => sys.exit(SIGPIPE_EXIT_CODE));
}

/** Whether this is the command of a `<(…)` that a step waits for, since no later step can type into its terminal. */
export function isSubstitutedInStep(sys: System): boolean {
  const { process, streams } = sys as ProcessSystem;
  const isInStep =
    streams.stdin instanceof Keyboard && streams.stdin.terminalName === MAIN_TERMINAL;
  return isInStep && process.launchContext.substitution !== undefined;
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

  if (!source.readerPrograms.includes(process.program.name)) noteEarlyReading(sys);
  return path === '-' ? sys.stdin : (sys as ProcessSystem).inputFrom(source);
}

/** For a builtin that reads a whole file. */
export function awaitSubstitution(sys: System, path: string): Promise<void> {
  return (sys as ProcessSystem).awaitSubstitutions([path]);
}
