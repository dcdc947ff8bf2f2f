/** The result of `quorate assess`, as plain data. `--reporter json` writes it, with `null` for `undefined`. */

import type { ConfEdit, ImportedHost } from '../import/index.ts';
import type { OutageResult } from '../scenario/result.ts';

/** What Quorate has understood of the user's files. */
export interface Understanding {
  readonly path: string;
  /** "a folder of configuration files" */
  readonly source: string;
  readonly hosts: readonly ImportedHost[];
  readonly assumptions: readonly string[];
}

export interface Assessment extends Understanding {
  readonly passed: boolean;
  /** The run was stopped from outside, so rows are missing. */
  readonly interrupted: boolean;
  readonly seed: number;
  /** The longest outage that is allowed. */
  readonly limitMs: number;
  /** How long after a fault the clients may take to recover without an operator. */
  readonly waitMs: number;
  /** The columns: services that work without a fault. */
  readonly services: readonly string[];
  readonly broken: readonly BrokenService[];
  /** Undefined if no service works. */
  readonly withoutFault: Row | undefined;
  /** Worst first. */
  readonly rows: readonly Row[];
  /** Those that were played, and helped. */
  readonly changes: readonly Change[];
  readonly ignoredKeys: IgnoredKeys;
  /** Other warnings about the files, each with its place. */
  readonly warnings: readonly string[];
}

/** A service that does not work even without a fault. */
export interface BrokenService {
  readonly service: string;
  readonly why: string;
  /** What the daemon or the client said. */
  readonly log: readonly string[];
  /** Keys that the log or a warning names, each with its place in the user's files. */
  readonly keys: readonly string[];
  readonly scenario: string;
}

export interface Row extends Outcome {
  /** "m1 loses power" */
  readonly name: string;
  /** Other hosts or racks that this row stands for. */
  readonly alike: readonly string[];
  /** Each names a master that has no deputy, and what to add. */
  readonly singlePoints: readonly string[];
  /** The same failure with all of {@link Assessment.changes}, if it was played with them. */
  readonly after?: Outcome & {
    /** The positions of those changes that this row called for, from 1. */
    readonly changes: readonly number[];
  };
}

/** The worst that the plays of one failure showed. */
export interface Outcome {
  readonly holds: boolean;
  readonly cells: readonly Cell[];
  /** A broken invariant, or why the play has no result. */
  readonly problems: readonly string[];
  readonly notes: readonly string[];
  /** The files of the plays. */
  readonly scenarios: readonly string[];
}

export interface Cell {
  readonly service: string;
  readonly holds: boolean;
  /** What the unluckiest client, file or region waited. Undefined if nothing was measured. */
  readonly outageMs: number | undefined;
  /** The clients had not recovered when the play ended, so `outageMs` is a lower bound. */
  readonly needsOperator: boolean;
  /** Measure -> count of lost or wrong results, if above 0. Undefined if it could not be checked. */
  readonly lost: Readonly<Record<string, number>> | undefined;
  /** Where the time went, if the play failed. */
  readonly outage: OutageResult | undefined;
  /** The file of the play with this outage. */
  readonly scenario: string;
}

export interface Change {
  readonly set: readonly (ConfEdit & { readonly before: string | undefined })[];
  readonly price: string;
}

/** The user's keys that have no effect in the simulation. */
export interface IgnoredKeys {
  readonly ofRecovery: readonly {
    readonly key: string;
    readonly file: string;
    readonly line: number;
  }[];
  readonly harmless: number;
}
