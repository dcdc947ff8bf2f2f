/**
 * What explains a run. The runner decides the verdict by itself, and then asks for the reasons, so an explainer changes
 * neither the trace nor which check fails. Whoever starts a run passes one in; report/run-explainer.ts implements it.
 */

import type { Failure } from '../result/failure.ts';
import type { CauseLink } from '../result/failure-facts.ts';
import type { ScenarioResult } from '../result/result.ts';
import type { StepResult } from '../result/step.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import type { TimeLimit } from '../scenario/step-parts.ts';
import type { Coordinator, RunOutcome } from '../simulator/kernel/coordinator.ts';
import type { Annotation } from '../simulator/kernel/trace.ts';
import type { FailureDraft } from '../timeline/failure-draft.ts';
import type { TimelineRun } from '../timeline/timeline-run.ts';
import type { TraceReader } from '../trace/trace-reader.ts';
import type { SpentLimit } from './collectors/progress.ts';
import type { MaskLoader } from './plugin-console.ts';

export interface RunExplainer {
  /** Adds the causes, and the state of the affected processes. */
  explainFailure(draft: FailureDraft, run: EndedRun): Promise<Failure>;
  explainWaits(
    run: EndedRun,
    failure: Failure | undefined,
  ): Pick<ScenarioResult, 'outages' | 'longestWait'>;
  withAwaitedTimeouts(steps: readonly StepResult[], run: EndedRun): readonly StepResult[];
  spentLimits(run: EndedRun): SpentLimit[];
  /** A longer limit for the step that has failed. Undefined if waiting is unlikely to help. */
  planLongerWait(scenario: ScenarioModel, result: ScenarioResult): TimeLimit | undefined;

  /** For a paused run: why a daemon on these lanes last changed its state. */
  causesOfLastChange(reader: TraceReader, lanes: ReadonlySet<number>): CauseLink[];
  lastEvents(reader: TraceReader, lanes: ReadonlySet<number>, count: number): CauseLink[];

  readonly loadConsoleMask: MaskLoader;
}

/** A run whose timeline has ended, but whose hosts can still answer. */
export interface EndedRun {
  readonly timelineRun: TimelineRun;
  readonly coordinator: Coordinator;
  readonly outcome: RunOutcome;
  readonly reader: TraceReader;
  readonly annotations: readonly Annotation[];
  /** The name of each lane. */
  readonly names: readonly string[];
}
