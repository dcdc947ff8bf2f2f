/** Records what the steps of a timeline have waited for, and for how long. */

import type { Matcher } from '../../../core/plugin/matchers/matcher.ts';
import type { Measurement } from '../../../core/plugin/matchers/measurement.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { Step } from '../../../core/scenario/model.ts';
import {
  type Check,
  type Leaf,
  leaves,
  type TimeLimit,
} from '../../../core/scenario/step-parts.ts';
import { changesCluster, isAction } from '../../../core/timeline/assertions/step-order.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { StepScope } from '../../../core/timeline/step-scope.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { Period } from './exposure.ts';

interface BegunStep {
  readonly step: Step;
  readonly scope: StepScope;
  readonly startUs: number;
  /** The time that its `since` named then. A later round of a loop can rebind the name. */
  readonly sinceUs: number | undefined;
  readonly metrics: MetricReading[];
}

/** What a `measure` check saw when it passed. */
export interface MetricReading {
  readonly check: Leaf;
  readonly expected: Matcher;
  readonly measured: Measurement;
  readonly period: Period;
}

export interface TimedStep extends BegunStep {
  /** Undefined if the run ended first. */
  readonly result: StepResult | undefined;
  /** Its `within`, and the time from which that counts. */
  readonly limit: (TimeLimit & { readonly startUs: number }) | undefined;
  /** The step that had begun last before this one. Groups do not count. */
  readonly previous: Step | undefined;
  /** The fixed waits since the last action. They give the service time, as `within` does. */
  readonly grace: readonly Period[];
  readonly followsAction: boolean;
}

export interface TimedSteps {
  /** In the order in which they began. */
  readonly steps: readonly TimedStep[];
  /** The periods whose length the timeline states: `wait: 5s`, `sleep 5`, and the time before an `at`. */
  readonly fixedWaits: readonly Period[];
}

type MetricOptions = Readonly<
  Record<'measure', string> &
    Record<'since' | 'during' | 'outside', string | undefined> & { is: Matcher }
>;

export class StepTimes implements RunObserver {
  private readonly begun: BegunStep[] = [];

  constructor(private readonly timelineRun: TimelineRun) {}

  onStepBegin(step: Step, scope: StepScope): void {
    if (scope.setup) return;
    const startUs = this.timelineRun.timeline.now;
    this.begun.push({ step, scope, startUs, sinceUs: sinceTimeOf(step, scope), metrics: [] });
  }

  onChecksPassed(checks: readonly Check[]): void {
    const { measures, startedAt, timeline } = this.timelineRun;
    const owner = this.begun.findLast(
      ({ step }) => step.verb === 'expect' && step.checks === checks,
    );
    if (!owner) return;

    const { names } = owner.scope;
    for (const check of leaves(checks).filter(({ expectation }) => expectation === 'measure')) {
      const { measure, is: expected, since, during, outside } = check.options as MetricOptions;
      const { found } = measures.check(measure, { since, during, outside, isQuiet: true }, names);
      const handle = since ?? during;
      const fromUs = (handle === undefined ? undefined : names.timeOf(handle)) ?? startedAt;
      owner.metrics.push({ check, expected, measured: found, period: [fromUs, timeline.now] });
    }
  }

  /** Call after the run. */
  read(): TimedSteps {
    const { timelineRun } = this;
    // All steps of `eventually` have the same path.
    const results = new Map(
      timelineRun.steps.map((result) => [
        `${result.path} ${result.line} ${toUs(result.startMs)}`,
        result,
      ]),
    );

    const steps: TimedStep[] = [];
    const fixedWaits: Period[] = [];
    let waitsBeforeLastAction = 0;
    let followsAction = false;
    let previous: Step | undefined;
    let previousEndUs = timelineRun.startedAt;

    for (const begun of this.begun) {
      const { step, scope, startUs } = begun;
      if (step.notBefore !== undefined) fixedWaits.push([previousEndUs, startUs]);

      const result = results.get(`${scope.path} ${step.at.line} ${startUs}`);
      const limit = limitOf(begun);
      const grace = limit?.since === undefined ? fixedWaits.slice(waitsBeforeLastAction) : [];
      steps.push({ ...begun, result, limit, previous, grace, followsAction });

      const isGroup = 'steps' in step;
      previous = isGroup ? previous : step;
      previousEndUs = isGroup ? startUs : toUs(result?.endMs ?? timelineRun.timeline.now / 1_000);
      if (isFixedWait(step)) fixedWaits.push([startUs, previousEndUs]);
      if (!changesCluster(step)) continue;

      followsAction = true;
      // An action in one branch of `parallel` does not end the waits of the others.
      if (!scope.branches) waitsBeforeLastAction = fixedWaits.length;
    }
    return { steps, fixedWaits };
  }
}

export function toUs(timeMs: number): number {
  return Math.round(timeMs * 1_000);
}

export function isFixedWait(step: Step): boolean {
  return step.verb === 'wait' ? 'duration' in step.until : isAction(step) && !changesCluster(step);
}

export function checksOf(step: Step): readonly Check[] {
  if (step.verb === 'expect') return step.checks;
  return step.verb === 'wait' && 'event' in step.until ? [step.until.event] : [];
}

/** Whether a write is lost does not depend on any time limit. */
export function isAboutLosses({ expectation, options }: Leaf): boolean {
  return expectation === 'measure' && String(options.measure).endsWith('.lost');
}

function limitOf({ step, scope, startUs, sinceUs }: BegunStep): TimedStep['limit'] {
  const within = 'within' in step ? step.within : undefined;
  // If `since` names a fault with a trigger, it may get its time only after the step has begun.
  return within && { ...within, startUs: sinceUs ?? sinceTimeOf(step, scope) ?? startUs };
}

function sinceTimeOf(step: Step, { names }: StepScope): number | undefined {
  const name = 'within' in step ? step.within?.since : undefined;
  return name === undefined ? undefined : names.timeOf(name);
}
