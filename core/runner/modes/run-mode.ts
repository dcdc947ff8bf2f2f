/** The interface of simulated, real, served and interactive runs, and the mode of an ordinary simulation. */

import type { Coordinator, Pacer } from '../../simulator/kernel/coordinator.ts';
import type { Executor } from '../../simulator/kernel/executor.ts';
import type { LaneMessage } from '../../simulator/kernel/message.ts';
import type { RunObserver } from '../../timeline/observer.ts';
import type { TimelineMode } from '../../timeline/timeline-mode.ts';
import type { TimelineRun } from '../../timeline/timeline-run.ts';
import type { WorkloadHistories } from '../../timeline/workloads/histories.ts';
import type { TraceReader, TraceReaderSources } from '../../trace/trace-reader.ts';
import type { RunExplainer } from '../run-explainer.ts';
import type { NeighbourPlan, RunSpecification } from '../specification.ts';

export interface RunMode extends TimelineMode {
  /** Whether the scenario and the seed alone repeat the run. */
  readonly isReplayable: boolean;
  /** False if the trace lacks events that invariants need. */
  readonly checksInvariants: boolean;
  /** Whether it starts the real processes of programs with a `command`. Other modes reject such a cluster. */
  readonly runsCommands?: boolean;
  /** The most events that are kept for each lane and kind. */
  readonly maxKeptEvents: number;
  /** Ties virtual time to a clock. Without it, the run goes as fast as possible. */
  readonly pace?: Pacer | undefined;
  /** Messages from outside the cluster that are known in advance. */
  readonly inputs?: readonly LaneMessage[];
  /** The external servers. If set, even to an empty list, the run also gets a lane for external clients. */
  readonly neighbours?: readonly NeighbourPlan[];
  readonly clientHosts?: RunSpecification['clientHosts'];
  readonly pageStore?: RunSpecification['pageStore'];
  /** Returns the executor of all lanes, given that of the cluster's hosts. */
  withOwnLanes(hosts: Executor, spec: RunSpecification): Executor;
  /** Connects the mode to a run that is about to start. Its observers come after those of every run. */
  attach(run: AttachedRun): RunObserver[];
}

export interface AttachedRun {
  readonly timelineRun: TimelineRun;
  readonly executor: Executor;
  readonly coordinator: Coordinator;
  readonly explainer: RunExplainer;
  readonly histories: WorkloadHistories;
  /** Returns a reader of the given events, up to the current time. */
  readTrace(read: TraceReaderSources['read']): TraceReader;
}

export const SIMULATED_MODE: RunMode = {
  isReplayable: true,
  checksInvariants: true,
  maxKeptEvents: Number.POSITIVE_INFINITY,
  endsWithTimeline: true,
  slackUs: 0,
  canWatchChecks: true,
  appliesRestartTimes: true,
  withOwnLanes: (hosts) => hosts,
  attach: () => [],
};
