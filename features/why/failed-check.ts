/** The check that has failed: how much of the scenario it needs, and whether it holds in another run. */

import type { Failure } from '../../core/result/failure.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { StepResult } from '../../core/result/step.ts';
import { allSteps, type ScenarioModel } from '../../core/scenario/model.ts';
import { messageSignature } from '../../core/timeline/workloads/error-messages.ts';
import type { ExperimentOutcome } from './search.ts';

/** What a run may take beyond twice the time of the failed one. Without some step, a command may hang. */
const SPARE_TIME_US = 900_000_000;
/** Removes the parts of a scenario that are not needed to repeat a failure in the setup. */
const ONLY_SET_UP = { bindings: [], workloads: [], always: [], never: [], whenever: [] };

export class FailedCheck {
  /** Undefined if something failed that watches the whole run, such as an invariant. */
  readonly step: StepResult | undefined;

  constructor(
    private readonly failure: Failure,
    steps: readonly StepResult[],
  ) {
    this.step = steps.findLast(({ path, passed }) => path === failure.step && !passed);
  }

  /**
   * Returns the scenario up to the failed step, with a time limit that ends an experiment that hangs. Nothing is cut if
   * a final check failed (the path `end`), or something that watches the whole run.
   */
  shorten(scenario: ScenarioModel): ScenarioModel {
    const { step, failure } = this;
    const fullScenario = { ...scenario, fails: undefined };
    if (!step || step.path.startsWith('end')) return fullScenario;

    // The path `3.2` keeps three top-level steps. The path of a setup step begins with 0, and so keeps none.
    const timeline = scenario.timeline.slice(0, Number.parseInt(step.path, 10));
    const watchedUs = allSteps(timeline).reduce(
      (sum, other) => sum + ((other.verb === 'expect' && other.throughout) || 0),
      0,
    );
    const { cluster } = scenario;

    // The factor doubles the time, and converts it to microseconds.
    const enoughUs = Math.round(2_000 * failure.atMs) + watchedUs + SPARE_TIME_US;
    const limits = { ...cluster.limits, time: Math.min(cluster.limits.time, enoughUs) };
    const shortened = {
      ...fullScenario,
      timeline,
      eventually: [],
      cluster: { ...cluster, limits },
    };
    return step.setup ? { ...shortened, ...ONLY_SET_UP } : shortened;
  }

  /**
   * What an experiment shows about this check. It is `no-evidence` if the check neither failed nor was seen to hold,
   * for example because an earlier step failed.
   */
  outcomeIn({ steps, failure, passed }: ScenarioResult): ExperimentOutcome {
    if (failure && this.isSameCheck(failure, steps))
      return failureSignature(failure) === failureSignature(this.failure)
        ? 'fails'
        : 'fails-differently';
    // The keys of a cluster decide which steps set it up, so the set-up counts as one check.
    if (this.step?.setup) return passed ? 'holds' : 'no-evidence';
    const hasHeld = (step: StepResult) =>
      this.isSameStep(step) && step.passed && step.skipped === undefined;
    // A watch or an invariant may break at any time, so only a whole run shows that it holds.
    return (this.step ? steps.some(hasHeld) : passed) ? 'holds' : 'no-evidence';
  }

  private isSameCheck({ by, at }: Failure, steps: readonly StepResult[]): boolean {
    if (this.step) return steps.some((step) => this.isSameStep(step) && !step.passed);
    const original = this.failure;
    return by === original.by && at.file === original.at.file && at.line === original.at.line;
  }

  private isSameStep({ path, setup, file, line, verb, title }: StepResult): boolean {
    const original = this.step;
    if (original?.setup) return setup;
    if (path !== original?.path || file !== original.file || line !== original.line) return false;
    // Titles may contain a seed-dependent host, so compare them only where the path is ambiguous: all final checks have
    // the path `end`, and a `wait` may be the replacement for a removed step.
    return path === 'end' || verb === 'wait' ? title === original.title : true;
  }
}

function failureSignature({ actual, message, log }: Failure): string {
  return [actual ?? message, log?.lines.at(-1) ?? ''].map(messageSignature).join('\n');
}
