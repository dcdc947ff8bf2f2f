/**
 * A replay repeats a run with the same seed `until` some moment, and then does something else `next`.
 * Runs are deterministic, so nothing before that moment differs. A request is plain data, which can cross threads.
 */

import type { ScenarioResult } from '../../result/result.ts';
import type { StepResult } from '../../result/step.ts';
import type { ClusterModel } from '../../scenario/model.ts';
import type { TimeLimit } from '../../scenario/step-parts.ts';
import type { Instant } from '../../timeline/temporal/client-moments.ts';
import type { Experiment, WatchEvidence } from '../../timeline/watch/experiment.ts';
import type { WatchRecord } from '../../timeline/watch/record.ts';
import { SILENT } from '../plugin-console.ts';

export type Replay = KeepWatching | KeepWaiting | AwaitJobs | RunClients | Pause | Reconfigure;

/**
 * Keeps recording checks after they have passed, so that `judgeWatches` can tell whether they would have stayed true.
 * The recording is returned in the result's `experiment`.
 */
export interface KeepWatching extends Pick<WatchRecord, 'steps' | 'clientAnswers'> {
  readonly until: Experiment;
  readonly next: 'watch';
}

/** The step that failed gets another time limit. */
export interface KeepWaiting {
  readonly until: Pick<StepResult, 'path' | 'file' | 'line' | 'title'>;
  readonly next: 'wait';
  readonly within: TimeLimit;
  /** Plays the rest of the scenario too. By default, it ends with the top-level step that contains the failed one. */
  readonly playsToEnd?: boolean;
}

/** Waits for the background jobs that are still running, and fails at their first disruption. */
export interface AwaitJobs {
  readonly until: 'end';
  readonly next: 'await-jobs';
}

/** Suspends the timeline, and lets a new client of each system write. The result has their outcome in `clients`. */
export interface RunClients {
  readonly until: Instant;
  readonly next: 'run-clients';
  /** The index of the server that each client tries first. Default: the client's own random choice. */
  readonly firstServer?: number | undefined;
}

/** Hands the run to its interactive client, even in the middle of a step. */
export interface Pause {
  readonly until: { readonly timeUs: number };
  readonly next: 'pause';
}

/** Runs from the start with other settings. */
export interface Reconfigure {
  readonly until: 'start';
  readonly next: 'reconfigure';
  /** The values of configuration keys, on all hosts. */
  readonly keys: Readonly<Record<string, string>>;
  readonly network?: Partial<ClusterModel['network']>;
  /** Lets all unsynced data survive a power failure. */
  readonly losesNothing?: boolean;
}

/** Replays one particular run. */
export type Replayer = (replay: Replay) => Promise<ScenarioResult & WatchEvidence>;

/** Returns the options of a replay. It sees only a part of the timeline, so an unmet `sometimes` must not fail it. */
export function replayOptions(seed: number, replay: Replay) {
  return { seed, executor: 'inline', ofSweep: true, replays: [replay], ...SILENT } as const;
}
