/**
 * Watches the answers of `whenever` that were true already when their window opened.
 *
 * Such an answer may only mean that the cluster has not noticed the trigger yet. In "whenever a server is paused, there
 * is a leader within a minute", the old leader answers at once, steps down ten seconds later, and may never be replaced.
 * So if the answer becomes false within the short watch, and no later fault or command explains that, it must be true again by the
 * window's deadline.
 */

import { messageAt } from '../../../base/errors/message.ts';
import { leaves, type Whenever } from '../../../scenario/step-parts.ts';
import { CheckRun } from '../../assertions/check-run.ts';
import { SignalRecording } from '../../assertions/signal-recording.ts';
import { isStepError } from '../../failure-draft.ts';
import type { RunContext } from '../../run-context.ts';
import type { Window } from '../../temporal/within.ts';
import type { StepView } from '../../view/step-view.ts';
import { INSTANT_US, SHORT_WATCH_US } from '../durations.ts';
import type { StepLog } from './step-log.ts';
import { CHECKS_OF_THE_PAST } from './watchable-checks.ts';

interface WatchedWindow {
  readonly window: Window;
  /** When the answer became false. */
  fellUs?: number;
}

export class AnswerWatch {
  private readonly windows = new Set<WatchedWindow>();
  private recording: SignalRecording | undefined;

  /** Records the answer from now on, in a view of its own, which leaves the trace as it is. */
  constructor(
    private readonly context: RunContext,
    private readonly steps: StepLog,
    readonly rule: Whenever,
    world: StepView,
  ) {
    // The others count only what follows the trigger, so they cannot have been true before it.
    const ofState = rule.answer.filter((check) =>
      leaves([check]).every(({ expectation }) => !CHECKS_OF_THE_PAST.includes(expectation)),
    );
    if (ofState.length === 0) return;

    world.isQuiet = true;
    try {
      const onQuietAnswer = () => this.recording?.sample();
      const run = new CheckRun(context, ofState, world, { follows: true, onQuietAnswer });
      this.recording = new SignalRecording(context.timeline, run, {
        overlooksRoutine: true,
        onSample: ({ holds }) => this.onSample(holds === true, holds === false),
      });
      this.recording.sample();
    } catch (error) {
      // If a selector finds nothing yet, the answer is not true yet either.
      if (!isStepError(error)) throw error;
    }
  }

  get isPending(): boolean {
    return this.windows.size > 0;
  }

  /** Call it when the answer has held in this window. */
  onAnswered(window: Window): void {
    const samples = this.recording?.samples ?? [];
    const firstIndex = samples.findLastIndex(({ time }) => time < window.start - INSTANT_US);
    const sinceTrigger = samples.slice(Math.max(0, firstIndex));
    const isStale = sinceTrigger.every(({ truth, isTransient }) => truth === true && !isTransient);
    if (samples.length === 0 || !isStale) return;

    const { lane, now } = this.context.timeline;
    const watched: WatchedWindow = { window };
    this.windows.add(watched);
    lane.at(Math.max(now, Math.min(window.deadline, window.start + SHORT_WATCH_US)), () => {
      if (watched.fellUs === undefined) this.windows.delete(watched);
    });
  }

  private onSample(isTrue: boolean, isFalse: boolean): void {
    const { timeline } = this.context;
    for (const watched of this.windows) {
      if (watched.fellUs !== undefined && isTrue) this.windows.delete(watched);
      if (watched.fellUs !== undefined || !isFalse) continue;

      watched.fellUs = timeline.now;
      // A step shows only afterwards what it has done, so the cause is judged at the deadline.
      const deadlineUs = Math.max(timeline.now, watched.window.deadline);
      timeline.lane.at(deadlineUs, () => this.onDeadline(watched));
    }
  }

  private onDeadline(watched: WatchedWindow): void {
    if (!this.windows.delete(watched) || this.hasLaterCause(watched)) return;
    const saw = messageAt(this.recording!.run.evaluate(), 'saw');
    this.context.observe({ kind: 'answer-lapsed', saw }, this.rule);
  }

  /** Whether the timeline has changed something between the trigger and the fall. Faults in a row count as one. */
  private hasLaterCause({ window, fellUs }: WatchedWindow): boolean {
    const changes = this.steps.actions.filter(({ isQuery, isHeal }) => !isQuery && !isHeal);
    return [...changes, ...this.context.faultState.disruptiveCommands].some(
      ({ beganUs }) => beganUs > window.start + INSTANT_US && beganUs <= fellUs!,
    );
  }
}
