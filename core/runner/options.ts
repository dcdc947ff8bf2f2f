/** The options of a run. */

import type { Text } from '../base/errors/message.ts';
import type { PluginSource } from '../plugin/loading/plugin-source.ts';
import type { ScenarioResult } from '../result/result.ts';
import type { WindowMode } from '../simulator/kernel/coordinator.ts';
import type { Executor } from '../simulator/kernel/executor.ts';
import type { ProgressListener } from '../simulator/kernel/lane.ts';
import type { TimelineOptions, TimelineRun } from '../timeline/timeline-run.ts';
import type { ReadTracker } from '../timeline/view/reads.ts';
import type { ClientObservations } from './clients/confirmation.ts';
import type { CollectorRequests } from './collectors/collectors.ts';
import type { InteractiveClient } from './modes/interactive-client.ts';
import type { RunMode } from './modes/run-mode.ts';
import type { ExternalPeers } from './modes/served-controller.ts';
import type { ConsoleOptions } from './plugin-console.ts';
import type { EventBudget } from './replay/budget.ts';
import type { Replay } from './replay/replay.ts';
import type { RunExplainer } from './run-explainer.ts';
import type { RunNotice } from './run-notice.ts';
import type { RunSpecification } from './specification.ts';

export interface RunOptions extends Omit<TimelineOptions, 'keepsMissedWait'>, ConsoleOptions {
  /** True in a sweep of many seeds. An unmet `sometimes` then does not fail the run, as another seed may meet it. */
  readonly ofSweep?: boolean;
  readonly executor: 'threads' | 'inline' | 'real';
  /** Hosts per thread. Default: 1. */
  readonly perThread?: number;
  /** How look-ahead windows are computed. Default: `reach`. */
  readonly windows?: WindowMode;
  /** Where the cluster's plugins are loaded from; default: `import`. Only `inline` supports another source. */
  readonly plugins?: PluginSource;
  /** Blocks the wall clock, network and file system for the whole thread. Use only in a thread dedicated to runs. */
  readonly fenced?: boolean;
  /** The data to gather beside the verdict. */
  readonly collect?: CollectorRequests | undefined;
  /** Makes this a replay of the run with the same seed. A replay of a replay lists both, in order. */
  readonly replays?: readonly Replay[] | undefined;
  /** What clients have found for the same scenario and seed. The run applies it, and needs no replay. */
  readonly clientObservations?: ClientObservations | undefined;
  /** Interrupts the run once it is spent. */
  readonly budget?: EventBudget;
  /** If set, a failed check may go on waiting (phases/longer-wait.ts). This gets the run's result before it does. */
  readonly onFailedCheck?: ((result: ScenarioResult) => void) | undefined;
  /** Only for tests, which compare the tracking of reads with evaluating everything every time. */
  readonly tracker?: ReadTracker;
  /** Shared memory of the watchdog, one slot per lane (see `ProgressBoard`). */
  readonly progressMemory: SharedArrayBuffer;
  readonly interrupted: () => boolean;
  /** Terminates the host threads, even if a program hangs. The run then throws. */
  readonly abort?: AbortSignal;
  /** Called periodically with the virtual time in microseconds and the title of the current step. */
  readonly onProgress: (time: number, title: Text) => void;
  /** Called by a run with real processes, which takes wall-clock time. */
  readonly onNotice?: (notice: RunNotice) => void;
  /** An interactive client, such as a shell. Virtual time stops while the run waits for it. */
  readonly client?: InteractiveClient | undefined;
  /** Replaces the simulated mode, for real hosts or real processes. */
  readonly mode?: RunMode;
  /** External programs that take part in the run. If set, the run has no limits and ends only on request. */
  readonly outside?: ExternalPeers | undefined;
}

/** The options of `simulate`, whose caller provides what differs between Node, a browser and real hosts. */
export interface SimulationOptions
  extends Omit<RunOptions, 'plugins' | 'progressMemory' | 'perThread' | 'fenced' | 'abort'> {
  readonly plugins: PluginSource;
  readonly explainer: RunExplainer;
  readonly makeHosts: (spec: RunSpecification) => Promise<Executor>;
  /** Called before anything of the run is scheduled. */
  readonly onTimelineCreated?: (timelineRun: TimelineRun) => void;
  /** Reports the currently running process to the watchdog. */
  readonly progress?: ProgressListener;
  /** Called between look-ahead windows, so that this thread can receive messages. */
  readonly yieldToEventLoop?: () => Promise<void> | undefined;
}
