/** The interface of a collector: an optional part of a run that gathers one kind of data for a caller. */

import type { CallLog } from '../../result/call-log.ts';
import type { RunChart } from '../../result/chart.ts';
import type { Failure } from '../../result/failure.ts';
import type { ScenarioResult } from '../../result/result.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import type { TimelineRun } from '../../timeline/timeline-run.ts';
import type { RunCoverage } from '../../trace/coverage.ts';
import type { EndedRun, RunExplainer } from '../run-explainer.ts';
import type { RunSpecification } from '../specification.ts';
import type { TimelineProgress } from './progress.ts';
import type { StartedProcess } from './started-processes.ts';

/** A collector only observes: the trace and the verdict are the same without it. */
export interface Collector {
  /** Keeps every event, even in a mode that limits them. */
  readonly keepsWholeTrace?: boolean;
  /** The hosts of these roles record every call. */
  readonly recordedRoles?: readonly string[] | undefined;
  /** The call log also gets the short scalar arguments and results. */
  readonly keepsCallValues?: boolean | undefined;
  /** Called before the run starts. */
  attach?(timelineRun: TimelineRun): void;
  /** Called after the verdict, while the hosts can still answer. */
  collect?(run: FinishedRun): Contribution | Promise<Contribution>;
}

export interface FinishedRun extends EndedRun {
  readonly explainer: RunExplainer;
  readonly spec: RunSpecification;
  readonly hostLanes: readonly number[];
  /** The failure that ended the run, even if the scenario expects it. */
  readonly failure: Failure | undefined;
  readonly result: ScenarioResult;
}

/** The data that comes beside a result. Each field is set only if its collector was requested. */
export interface Collected {
  readonly trace?: readonly TraceRecord[];
  readonly chart?: RunChart;
  readonly calls?: CallLog;
  readonly coverage?: RunCoverage;
  readonly errors?: readonly string[];
  readonly progress?: TimelineProgress;
  readonly processes?: readonly StartedProcess[];
}

export interface Contribution extends Collected {
  /** Details to add to the result. */
  readonly result?: Partial<Omit<ScenarioResult, 'passed' | 'failure' | 'interrupted'>>;
}
