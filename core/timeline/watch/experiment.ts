/** The replays that the judge can ask for, and their results. Both are plain data, which can cross threads. */

import type { Text } from '../../base/errors/message.ts';
import type { StepId, WatchRecord } from './record.ts';

export interface WatchedInReplay {
  readonly id: number;
  /** How long to record the check after it has passed. The recording also ends when the check is false. */
  readonly forUs: number;
  /** Until this time, the recording goes on although the check is false. */
  readonly outlastsFallsUntilUs?: number;
  /**
   * Whether to record the check from the end of `timeline`, where the workloads still run, instead of from its own
   * step.
   */
  readonly isFromTimelineEnd: boolean;
  /** Whether clients confirm `cluster: serving`, which costs further replays. */
  readonly asksClients: boolean;
}

/**
 * Repeats the run until the checks have passed and `actionCount` actions have begun, and then begins no further step.
 * Whatever has begun goes on: workloads, commands, restart policies, and faults until their `for` is over.
 */
export interface Experiment {
  readonly checks: readonly WatchedInReplay[];
  readonly actionCount: number;
  /** The workloads still keep their pace while they are filling a disk, since the effect depends on it. */
  readonly slowsWorkloads?: true;
  /** From this time on, no fault ends by itself, and no trigger fires. */
  readonly freezesFaultsUs?: number;
  /** Also records the past of all checks, from the fault before the first of them. */
  readonly recordsPast?: boolean;
  /** These actions do nothing. The other steps may then fail, which does not end the replay. */
  readonly omitted?: readonly StepId[];
}

export interface ExperimentResult {
  /** Lacks the checks that did not pass. */
  readonly record: WatchRecord | undefined;
  /** Whether each check was recorded for its whole time, or until it was false. */
  readonly isComplete: boolean;
  /** Whether an invariant or a monitor failed meanwhile. */
  readonly hasOtherFailure: boolean;
  readonly error: Text | undefined;
}

export interface MadeExperiment {
  readonly experiment: Experiment;
  readonly result: ExperimentResult;
}

/** What a run and a replay add to their result. No report contains it. */
export interface WatchEvidence {
  readonly watchRecord?: WatchRecord;
  /** The experiment that the run has made itself (last-watch.ts). */
  readonly lastWatch?: MadeExperiment | undefined;
  readonly experiment?: ExperimentResult;
}
