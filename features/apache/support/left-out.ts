/** Takes the checks that real hosts cannot observe out of a scenario, so that the rest can be compared. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { findWildcards } from '../../../core/plugin/matchers/pattern.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import type { Goal, ScenarioModel, Step } from '../../../core/scenario/model.ts';
import type { MonitoredChecks } from '../../../core/scenario/monitors.ts';
import { type Check, leaves, type Titled } from '../../../core/scenario/step-parts.ts';
import { stepTitle } from '../../../core/scenario/step-title.ts';
import { checksOf } from '../../../core/timeline/assertions/check-needs.ts';

export interface LeftOutCheck {
  /** The check as the file has it. */
  readonly check: string;
  readonly line: number;
  /** What real hosts lack for it, such as "the event `zookeeper/delivered`". */
  readonly needs: readonly string[];
}

export interface ObservablePart {
  /**
   * The scenario without `leftOut`. It keeps unobservable checks that other steps, or the expected failure, depend on.
   */
  readonly scenario: ScenarioModel;
  readonly leftOut: readonly LeftOutCheck[];
}

/** Returns what real hosts lack for a check; nothing if they can observe it. */
export type NeedsOf = (check: Check) => readonly string[];

export function observablePart(scenario: ScenarioModel, needsOf: NeedsOf): ObservablePart {
  // Any of the checks may be the one that is meant to fail.
  if (scenario.fails) return { scenario, leftOut: [] };
  const remover = new CheckRemover(needsOf);
  const eventually = scenario.eventually.flatMap((goal) => remover.fromGoal(goal));
  const timeline = remover.fromSteps(scenario.timeline, eventually.length > 0).steps;
  const reduced = { ...scenario, ...remover.fromMonitors(scenario), timeline, eventually };
  const leftOut = uniqueBy(remover.leftOut, ({ check, line }) => `${line} ${check}`);
  if (leftOut.length === 0) return { scenario, leftOut };
  return { scenario: reduced, leftOut: leftOut.toSorted((a, b) => a.line - b.line) };
}

export function writtenText({ title, writtenTitle = title }: Titled): string {
  return writtenTitle;
}

interface RemainingSteps {
  readonly steps: Step[];
  /** Whether one of these steps, or a later one, still does or checks something. */
  readonly goesOn: boolean;
}

class CheckRemover {
  readonly leftOut: LeftOutCheck[] = [];

  constructor(private readonly needsOf: NeedsOf) {}

  fromGoal(goal: Goal): Goal[] {
    const { steps, goesOn } = this.fromSteps(goal.steps, false);
    return goesOn ? [{ ...goal, steps }] : [];
  }

  fromMonitors({ always, never, whenever, sometimes }: MonitoredChecks) {
    const rules = whenever?.filter(({ when, answer }) => {
      const checks = [...when, ...answer];
      const needs = checks.flatMap((check) => this.needsOf(check));
      // Omit the whole rule, since dropping just one of its checks would change its meaning.
      if (needs.length > 0) for (const check of checks) this.recordLeftOut(check, needs);
      return needs.length === 0;
    });

    return {
      always: this.fromChecks(always),
      never: this.fromChecks(never),
      ...(rules && { whenever: rules }),
      ...(sometimes && { sometimes: this.fromChecks(sometimes) }),
    };
  }

  /** Goes backwards, since a step that waits can be left out only if nothing is left after it. */
  fromSteps(original: readonly Step[], isFollowed: boolean): RemainingSteps {
    let goesOn = isFollowed;
    const steps = original.toReversed().map((step) => {
      const remainder = this.fromStep(step, goesOn);
      goesOn ||= remainder.goesOn;
      return remainder.steps;
    });
    return { steps: steps.reverse().flat(), goesOn };
  }

  /**
   * Removes a step's unobservable checks. A step that waits stays whole if it has a handle, or if a later step still
   * does something (`isFollowed`), which would otherwise start too early. A step that loses all its checks becomes a
   * plain pause.
   */
  private fromStep(step: Step, isFollowed: boolean): RemainingSteps {
    if (step.skip !== undefined) return { steps: [step], goesOn: false };
    if (step.verb === 'steps') {
      const { steps, goesOn } = this.fromSteps(step.steps, isFollowed);
      return { steps: [{ ...step, ...this.fromMonitors(step), steps }], goesOn };
    }
    if (step.verb === 'parallel') {
      const branches = step.steps.map((branch) => this.fromStep(branch, isFollowed));
      const steps = branches.flatMap((branch) => branch.steps);
      return { steps: [{ ...step, steps }], goesOn: branches.some(({ goesOn }) => goesOn) };
    }

    const unchanged = { steps: [step], goesOn: true };
    if (step.verb !== 'expect' && step.verb !== 'wait') return unchanged;

    const waits = step.verb === 'wait' || step.within !== undefined;
    if (waits && (isFollowed || step.as !== undefined)) return unchanged;

    const checks = this.fromChecks(checksOf(step));
    if (checks.length === checksOf(step).length) return unchanged;
    if (step.verb === 'wait' || checks.length === 0)
      return { steps: [pauseFor(step)], goesOn: false };

    const title = stepTitle('expect', checks.map((check) => check.title).join('; '));
    return { steps: [{ ...step, checks, ...title, messages: undefined }], goesOn: true };
  }

  private fromChecks(checks: readonly Check[]): Check[] {
    return checks.filter((check) => {
      const needs = this.needsOf(check);
      if (needs.length === 0 || bindsName(check)) return true;
      this.recordLeftOut(check, needs);
      return false;
    });
  }

  private recordLeftOut(check: Check, needs: readonly string[]): void {
    this.leftOut.push({ check: writtenText(check), line: check.at.line, needs });
  }
}

/** Keeps the step's place, its handle, and the time that its `for` takes. */
function pauseFor(step: Step<'expect' | 'wait'>): Step<'wait'> {
  const duration = (step.verb === 'expect' && step.throughout) || 0;
  const title = stepTitle('wait', `${formatDuration(duration)}, in place of ${step.title}`);
  const { orSkip: _, ...common } = step;
  return {
    ...common,
    verb: 'wait',
    until: { duration },
    within: undefined,
    ...title,
    messages: undefined,
  };
}

/** Whether a pattern of the check has `<… as name>`, which later steps may use. */
function bindsName(check: Check): boolean {
  const hasCapture = (value: unknown): boolean => {
    if (typeof value === 'string') return findWildcards(value).some(({ capture }) => capture);
    return typeof value === 'object' && value !== null && Object.values(value).some(hasCapture);
  };
  return leaves([check]).some(({ options }) => hasCapture(options));
}
