/** What `run --why` adds to a failure, as plain data. */

/** A step or a key that was left out of a run. */
export interface LeftOut {
  readonly file: string;
  readonly line: number;
  /** The title of the step, or `key: value`. A value that may be a secret is replaced with `…`. */
  readonly text: string;
  /** The name of the key. Absent for a step. */
  readonly key?: string;
  /** If the line ran several times, in a loop or a file of steps: the only round that was left out. The first is 1. */
  readonly round?: number;
  /** How many rounds of the line were left out together. `text` then has each different text, joined by ` | `. */
  readonly rounds?: number;
}

/** A time-out or a count of retries that ran out, with a higher value. */
export interface RaisedLimit {
  /** `key: value`. */
  readonly text: string;
  /** The name of the key's file under `conf`. */
  readonly conf: string;
  readonly key: string;
  readonly value: string;
  /** The value with which it ran out. */
  readonly was: string;
}

/** How far the search for `passesWithout` went, and what it left open. */
export interface ExperimentResult {
  /** `not-repeated`: a single run does not show the failure again, so nothing was left out. */
  readonly end: 'done' | 'budget' | 'interrupted' | 'not-repeated';
  readonly runs: number;
  /** The number of steps and keys that could be left out. */
  readonly candidates: number;
  /** How many of them were left out only together with others, or not at all. */
  readonly untried: number;
  /** Omitting any one of these makes the check pass with the failing seed, but other seeds did not confirm that. */
  readonly unconfirmed: readonly LeftOut[];
  /** Without each of these, the run is invalid or does not reach the check. */
  readonly withoutEvidence: readonly LeftOut[];
  /** Without each of these, the check fails in another way. Such a key may be needed, but with another value. */
  readonly failsDifferently?: readonly LeftOut[];
  /** The keys of all time-outs and counts of retries that ran out, whether or not a higher value helps. */
  readonly ranOut?: readonly string[];
  /** Other seeds with which the check fails too. */
  readonly failingSeeds: readonly number[];
  /** Other seeds with which the check holds although nothing is left out. */
  readonly passingSeeds: readonly number[];
}

/** Failures of these kinds come from the command line or the machine, and not from a step or a key. */
const NOT_OF_ONE_RUN = ['strict', 'fails', 'over-seeds', 'executor', 'serve'];

/** Whether leaving something out can explain the failure. */
export function suitsExperiment({ kind }: { readonly kind: string }): boolean {
  return !NOT_OF_ONE_RUN.includes(kind.split('/')[0] ?? kind);
}
