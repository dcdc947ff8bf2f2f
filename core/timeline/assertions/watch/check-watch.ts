/**
 * Suspends the steps of a replay after some checks, and watches whether these stay true. All that has begun goes
 * on: workloads, commands, restart policies, and faults until their `for` is over.
 */

import { messageAt, type Text } from '../../../base/errors/message.ts';
import type { Step } from '../../../scenario/model.ts';
import type { WatchOutcome, WatchRequest } from '../../../scenario/watches.ts';
import { errorOfFailedEvent, FAILED_EVENT } from '../../../simulator/kernel/failure.ts';
import { isStepError } from '../../outcome.ts';
import type { StepView } from '../../view/step-view.ts';
import type { Workloads } from '../../workloads/workloads.ts';
import { FallDetector } from './fall-detector.ts';
import { slowDownWorkloads } from './slow-workloads.ts';
import type { WatchContext } from './watch-context.ts';
import { type PassedChecks, type WatchableCheck, watchableChecks } from './watchable-checks.ts';

export interface WatchSettings {
  readonly forUs: number;
  /** Whether the workloads slow down after a while. What goes wrong then must be confirmed at their own pace. */
  readonly slowsWorkloads: boolean;
}

export class CheckWatch {
  /** Set once all checks are being watched. It never resolves, and no step goes on. */
  suspension: Promise<never> | undefined;
  private readonly unopened: Map<WatchableCheck, WatchRequest>;
  /** A check whose selector found nothing has no detector. */
  private readonly detectors = new Map<WatchableCheck, FallDetector | undefined>();
  private waitsForLastStep: boolean;
  private hasOtherFailure = false;
  private isComplete = false;
  private error: Text | undefined;

  constructor(
    private readonly context: WatchContext & { readonly workloads: Workloads },
    requests: readonly WatchRequest[],
    private readonly settings: WatchSettings,
  ) {
    const all = watchableChecks(context.scenario);
    this.unopened = new Map(requests.map((request) => [all[request.id]!, request]));
    this.waitsForLastStep = requests.some(({ runsAllSteps }) => runsAllSteps);
    context.timeline.on(FAILED_EVENT, ({ data }) => this.abort(errorOfFailedEvent(data)));
  }

  get outcome(): WatchOutcome {
    const { isComplete, hasOtherFailure, error } = this;
    const checks = [...this.detectors].map(([{ id }, detector]) => ({
      id,
      wasUnknown: detector?.wasUnknown ?? false,
      ...(detector?.fall && { fall: detector.fall }),
    }));
    return { checks, isComplete, hasOtherFailure, error };
  }

  stepPassed(step: Step, passed: PassedChecks | undefined): void {
    for (const [watchable, request] of this.unopened)
      if (passed && watchable.step === step && !request.isAtEnd)
        this.open(watchable, request, passed);
    this.suspendIfReady();
  }

  timelineEnded(monitored: PassedChecks): void {
    for (const [watchable, request] of this.unopened) {
      if (!request.isAtEnd) continue;
      const { step } = watchable;
      this.open(watchable, request, step ? { viewOf: () => this.viewAhead(step) } : monitored);
    }
    this.waitsForLastStep = false;
    this.suspendIfReady();
  }

  /** Called for an invariant or a monitor that fails during the suspension, which does not end the watch. */
  otherFailed(): void {
    this.hasOtherFailure = true;
  }

  /** Returns the view for a step of `eventually`, which has not begun. */
  private viewAhead(step: Step): StepView {
    const { context } = this;
    const { names, startedAt } = context;
    const since = step.verb === 'expect' ? step.within?.since : undefined;
    const world = context.stepView({ names: names.branch() }, 'watch', startedAt);
    world.windowStart = (since === undefined ? undefined : names.timeOf(since)) ?? startedAt;
    return world;
  }

  private open(watchable: WatchableCheck, { forUs }: WatchRequest, passed: PassedChecks): void {
    const { context } = this;
    const { timeline } = context;
    const { check } = watchable;
    this.unopened.delete(watchable);
    this.detectors.set(watchable, undefined);
    const world = passed.viewOf(check);
    // Like the run's own short watch, this one asks no clients about `cluster: serving`.
    world.isQuiet = forUs !== undefined;
    const listener = {
      onFall: () => this.close(watchable),
      onError: (error: unknown) => this.abort(error as Error),
    };
    try {
      const detector = new FallDetector(context, check, world, listener);
      this.detectors.set(watchable, detector);
      detector.start();
      if (forUs !== undefined) timeline.lane.at(timeline.now + forUs, () => this.close(watchable));
    } catch (error) {
      // A selector finds nothing at the end of the timeline, so the check has been untrue since the fault.
      if (!isStepError(error)) throw error;
    }
  }

  private close(watchable: WatchableCheck): void {
    this.detectors.get(watchable)?.close();
    this.endIfAllClosed();
  }

  private suspendIfReady(): void {
    if (this.suspension || this.waitsForLastStep || this.unopened.size > 0) return;
    const { timeline, workloads } = this.context;
    const { forUs, slowsWorkloads } = this.settings;
    const checks = [...this.detectors.keys()].map(({ check }) => check);
    this.suspension = new Promise(() => {});
    timeline.lane.at(timeline.now + forUs, () => this.complete());
    if (slowsWorkloads) slowDownWorkloads(timeline, workloads, checks);
    this.endIfAllClosed();
  }

  private endIfAllClosed(): void {
    const isWatching = [...this.detectors.values()].some((detector) => detector?.isWatching);
    if (this.suspension && !isWatching) this.complete();
  }

  private complete(): void {
    this.isComplete = true;
    this.context.timeline.end();
  }

  private abort(error: Error): void {
    this.error ??= messageAt(error, 'message');
    this.context.timeline.end();
  }
}
