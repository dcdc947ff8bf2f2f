/** A run as part of a suite: how it is identified, and what the suite adds to its result. */

import type { ScenarioResult } from '../result/result.ts';
import type { SeedLimit } from '../scenario/over-seeds.ts';

export interface ScenarioRef {
  readonly name: string;
  readonly file: string;
  readonly seed: number;
  /** The index among the scenarios that this file's matrix expands to. Absent for the first. */
  readonly index?: number;
}

/** The result of running one scenario in several ways and comparing the trace hashes. */
export interface DeterminismReport {
  readonly variants: readonly { readonly name: string; readonly traceHash: string }[];
  readonly same: boolean;
}

/** One run of a scenario, as reporters receive it. */
export interface ScenarioReport extends ScenarioResult {
  /** Set with `--verify-determinism`. */
  readonly determinism?: DeterminismReport;
  /** The scenario's `over-seeds` limits, so that they can be checked when reports are merged. */
  readonly seedLimits?: readonly SeedLimit[];
  /** The flags that select this scenario and affect its runs. Set only if a check needs all seeds, for its replay. */
  readonly replayFlags?: readonly string[];
  /** False with `--no-strict`, which keeps the notes from deciding the verdict. */
  readonly isStrict?: boolean | undefined;
  /** The number of seeds, if the failure applies to the whole sweep. Set only on the run with the last seed. */
  readonly failureOfSeeds?: number;
  /** Set if `steps` is empty because the run was merged from a `blob` report. */
  readonly omittedSteps?: { readonly total: number; readonly skipped: number };
  /** Set if the scenario was selected as `file.yaml:42`, which skips the steps after that line. */
  readonly cut?: { readonly line: number; readonly notPlayed: number } | undefined;
}
