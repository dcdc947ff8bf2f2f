/** The files through which `npm run tool -- mutation` and the process that runs the tests talk to each other. */

import { appendFileSync, readFileSync } from 'node:fs';

export const FOLDER = '.cache/mutation';
export const JOB = `${FOLDER}/job.json`;
/** Has a line for each status that a mutant has had. */
export const JOURNAL = `${FOLDER}/journal.jsonl`;
/** Which tests reach which mutants, for the process that takes over after a mutant that hangs. */
export const COVERAGE = `${FOLDER}/coverage.json`;

export interface Mutant {
  /** Selects the mutant in the instrumented code. */
  readonly id: string;
  /** Stays the same when other lines of the file change. */
  readonly key: string;
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly original: string;
  readonly replacement: string;
}

export interface Job {
  /** The instrumented code, by absolute path. */
  readonly code: Readonly<Record<string, string>>;
  readonly mutants: readonly Mutant[];
  readonly tests: readonly string[];
  /** The CPU time after which the remaining tests of a mutant are left out, and it counts as a survivor. */
  readonly limitMs: number | undefined;
}

/**
 * `crashed` is written before a mutant is tried, so it stays if the process ends for an unknown reason.
 * Only the watchdog writes `hung` to the journal. `pending` means that there is no result yet. `only at load` marks
 * code that runs while modules load but in no test, so worker.ts cannot switch its mutant on.
 */
export type Status =
  'pending' | 'crashed' | 'hung' | 'killed' | 'survived' | 'not reached' | 'only at load';

export function readJob(): Job {
  return JSON.parse(readFileSync(JOB, 'utf8'));
}

export function record({ key }: Mutant, status: Status): void {
  appendFileSync(JOURNAL, journalLine(key, status));
}

export function journalLine(key: string, status: Status): string {
  return `${JSON.stringify([key, status])}\n`;
}

/** Returns a function that gives the last status of a mutant. */
export function readJournal(): (mutant: Mutant) => Status {
  const lines = readFileSync(JOURNAL, 'utf8').split('\n').slice(0, -1);
  const statuses = new Map<string, Status>(lines.map((line) => JSON.parse(line)));
  return ({ key }) => statuses.get(key) ?? 'pending';
}
