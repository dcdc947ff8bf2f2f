/**
 * Widens the time limits of a scenario for the real software, whose JVMs take seconds to start. Lower
 * bounds measured from a fault are unchanged, because a slow machine cannot make an event happen earlier.
 */

import { type MeasureSpec, STANDARD_MEASURES } from '../../core/plugin/declarations/workload.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import type { Matcher } from '../../core/plugin/matchers/matcher.ts';
import { formatDuration } from '../../core/plugin/values/duration.ts';
import { allSteps, type ScenarioModel, type Step } from '../../core/scenario/model.ts';
import type { Check, TimeLimit, Whenever } from '../../core/scenario/step-parts.ts';

/** The start stage gets more slack, because it starts many JVMs at once. */
const STAGE_SLACK_FACTOR = 4;

export function withSlack(
  scenario: ScenarioModel,
  slackMs: number,
  registry: Registry,
): ScenarioModel {
  const isDuration = (measure: string) =>
    findMeasureSpec(measure, scenario, registry)?.unit === 'duration';
  const faultHandles = allSteps(scenario.timeline).flatMap((step) =>
    step.verb === 'fault' ? [step.as] : [],
  );
  const slack = new Slack(slackMs * 1_000, new Set(faultHandles), isDuration);
  const stageSlack = new Slack(slackMs * 1_000 * STAGE_SLACK_FACTOR, new Set(), isDuration);

  return {
    ...scenario,
    setup: scenario.setup.map((step) => stageSlack.widenStep(step)),
    timeline: scenario.timeline.map((step) => slack.widenStep(step)),
    whenever: slack.widenRules(scenario.whenever),
    eventually: scenario.eventually.map((goal) => ({
      ...goal,
      steps: goal.steps.map((step) => slack.widenFinalStep(step)),
    })),
  };
}

class Slack {
  constructor(
    private readonly micros: number,
    /** The handles (`as`) of the fault steps, which a time limit's `since` may name. */
    private readonly faults: ReadonlySet<string | undefined>,
    private readonly isDuration: (measure: string) => boolean,
  ) {}

  /** Widens a final step's limits. Unlike in the timeline, a check without `within` stays immediate. */
  widenFinalStep(step: Step): Step {
    if (step.verb === 'steps')
      return { ...step, steps: step.steps.map((inner) => this.widenFinalStep(inner)) };
    if (step.verb !== 'expect' || step.within) return this.widenStep(step);
    return { ...step, checks: step.checks.map((check) => this.widenCheck(check)) };
  }

  widenStep(step: Step): Step {
    switch (step.verb) {
      case 'steps': {
        const steps = step.steps.map((inner) => this.widenStep(inner));
        return { ...step, steps, whenever: this.widenRules(step.whenever) };
      }
      case 'parallel':
        return { ...step, steps: step.steps.map((inner) => this.widenStep(inner)) };
      case 'expect': {
        // Give immediate checks a time limit too, since states are read from logs shortly after they change.
        const immediateLimit = { min: 0, max: 0, every: 0, since: undefined, at: step.at };
        const checks = step.checks.map((check) => this.widenCheck(check));
        return { ...step, checks, within: this.widenLimit(step.within ?? immediateLimit) };
      }
      case 'wait':
        return { ...step, within: step.within && this.widenLimit(step.within) };
      case 'run': {
        const { result, within } = step;
        const took = result.took && { took: this.widenDuration(result.took) };
        return {
          ...step,
          result: { ...result, ...took },
          within: within && this.widenLimit(within),
        };
      }
      default:
        return step;
    }
  }

  widenRules(rules: readonly Whenever[] | undefined): readonly Whenever[] | undefined {
    return rules?.map((rule) => ({
      ...rule,
      answer: rule.answer.map((check) => this.widenCheck(check)),
      within: { ...rule.within, max: rule.within.max + this.micros },
    }));
  }

  widenCheck(check: Check): Check {
    if (check.kind === 'not') return check;
    if (check.kind !== 'check')
      return { ...check, checks: check.checks.map((inner) => this.widenCheck(inner)) };
    const { expectation, options } = check;
    if (expectation !== 'measure') return check;
    const [measure, matcher] = [String(options.measure), options.is as Matcher];
    if (!this.isDuration(measure)) return check;
    return { ...check, options: { ...options, is: this.widenDuration(matcher) } };
  }

  private widenLimit(within: TimeLimit): TimeLimit {
    const isSinceFault = within.since !== undefined && this.faults.has(within.since);
    const min = isSinceFault ? within.min : Math.max(0, within.min - this.micros);
    return { ...within, min, max: within.max + this.micros };
  }

  private widenDuration(matcher: Matcher): Matcher {
    if (matcher.kind !== 'quantity') return matcher;
    const text = `${matcher.text}, with a slack of ${formatDuration(this.micros)}`;
    return { ...matcher, max: matcher.max + this.micros, text };
  }
}

/** Looks up a measure's declaration among the plugins and the scenario's workloads. */
export function findMeasureSpec(
  measure: string,
  { workloads }: ScenarioModel,
  registry: Registry,
): Omit<MeasureSpec, 'about'> | undefined {
  const [owner, name = ''] = measure.split(/\.(.*)/);
  const workload = workloads.find((plan) => plan.name === owner)?.workload ?? '';
  const workloadMeasures = registry.workloads.get(workload)?.definition.measures;
  const specs: Readonly<Record<string, MeasureSpec>> = {
    ...workloadMeasures,
    ...STANDARD_MEASURES,
  };
  return registry.measures.get(measure)?.definition ?? specs[name];
}
