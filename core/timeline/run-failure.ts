/** Records the first failure of a run, and ends its timeline. */

import { english, messageAt, msg, type Text } from '../base/errors/message.ts';
import { QuorateError } from '../base/errors/quorate-error.ts';
import { PlaceholderNumberError } from '../plugin/values/bound-options.ts';
import type { Span } from '../plugin/values/source.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import { GOALS_PATH, isSetupPath } from '../scenario/step-path.ts';
import {
  type FailedSteps,
  isNamedBy,
  type LocatedFailure,
  NO_STEPS,
} from './assertions/expected-failure.ts';
import {
  type FailureDraft,
  type FailureReason,
  isStepError,
  StepFailure,
} from './failure-draft.ts';
import type { RunObserver } from './observer.ts';
import type { StepResults } from './step-results.ts';
import type { StepTracker } from './step-tracker.ts';
import type { TimelineHost } from './timeline.ts';

interface FailureContext {
  readonly timeline: TimelineHost;
  readonly scenario: ScenarioModel;
  readonly stepTracker: StepTracker;
  readonly results: StepResults;
  readonly observers: readonly RunObserver[];
  readonly missedWait: { readonly path: string | undefined };
}

export class RunFailure {
  draft: FailureDraft | undefined;
  /** The step names against which the scenario's `fails` is matched. */
  failedIn: FailedSteps = NO_STEPS;
  /** The final check that `fails` names. It becomes the run's failure only if nothing else fails. */
  known: LocatedFailure | undefined;

  constructor(private readonly context: FailureContext) {}

  /** A failure does not count after the end, or if an observer absorbs it, as the watch does after the final checks. */
  record(reason: FailureReason): void {
    const { timeline, scenario, stepTracker, results, observers, missedWait } = this.context;
    if (timeline.endedAt !== undefined || timeline.isSuspended) return;
    if (observers.some((observer) => observer.absorbsFailure?.(reason))) return;
    if (this.draft) return timeline.end();

    const { kind, message, step, group } = reason;
    const during = step === undefined ? results.interrupted : [];
    this.draft = { exit: 1, time: timeline.now, during, ...reason };

    const owner = step ?? group;
    this.failedIn = {
      running: stepTracker.namesIn(step),
      own: owner === undefined ? [] : stepTracker.namesIn(owner),
      isStage: owner !== undefined && isSetupPath(owner) && scenario.timeline.length > 0,
    };

    const facts = { kind, by: reason.by ?? '', step: step ?? '' };
    timeline.lane.emitWorded('timeline/failed', facts, { message: english(message) });
    // The remaining checks of `eventually` are still made; the runner ends the timeline after them.
    if (step !== GOALS_PATH || this.draft.exit !== 1)
      timeline.end({ mayResume: missedWait.path !== undefined });
  }

  /** Lets the run go on as if it had not failed. */
  forget(): void {
    this.draft = undefined;
    this.failedIn = NO_STEPS;
  }

  /**
   * Turns a thrown error into the run's failure. A step error means that the scenario failed (exit status 1). A
   * `QuorateError` or any other exception means that it could not be judged (3). Enclosing groups report the same error
   * again, so only the first call, from the innermost step, counts.
   */
  recordError(error: unknown, at: Span, step: string | undefined, remark?: Text): void {
    if (this.draft) return;

    const isNumberError = error instanceof PlaceholderNumberError;
    if (error instanceof QuorateError) {
      const [message, hint] = [messageAt(error, 'message'), messageAt(error, 'hint')];
      this.record({ kind: error.code, message, hint, at, step, exit: 3 });
      return;
    }
    if (!isStepError(error)) {
      this.recordException(error);
      return;
    }

    const kind = isNumberError ? 'bound-number' : 'selector';
    const draft = error instanceof StepFailure ? error.draft : { kind };
    const message = messageAt(error, 'message');
    this.record({ kind: 'expectation', message, at, step, remark, ...draft });
  }

  recordException(error: unknown): void {
    const thrown = error instanceof Error ? error : new Error(String(error));
    this.record({
      kind: 'machine/program-threw',
      message: msg`[timeline-threw] the timeline threw ${thrown.name}: ${thrown.message}`,
      at: this.context.scenario.at,
      exit: 3,
      hint: msg`[defect-quorate-plugin] This is a bug in Quorate, or in the plugin that defines this check or fault.`,
      detail: thrown.stack,
    });
  }

  /** Called when a final check with these names has failed. If `fails` names it, the run goes on. */
  setAsideIfKnown(labels: readonly string[]): boolean {
    const { draft: failure, context } = this;
    if (failure?.step !== GOALS_PATH) return false;

    this.failedIn = { running: labels, own: labels, isStage: false };
    if (!isNamedBy(context.scenario.fails, failure, this.failedIn)) return false;

    this.known ??= { failure, failedIn: this.failedIn };
    this.forget();
    context.stepTracker.ends(GOALS_PATH);
    return true;
  }
}
