/**
 * `whenever`: each time one check becomes true, a window opens in which another must become true.
 *
 * The checks under `when` are the condition, and those under `then` are the answer. Windows can overlap, and each
 * records the answer separately.
 */

import { messageAt, msg } from '../../base/errors/message.ts';
import type { Truth } from '../../base/util/truth.ts';
import type { Verdict } from '../../plugin/matchers/world.ts';
import type { Whenever } from '../../scenario/step-parts.ts';
import { formatSeconds, SECOND } from '../../simulator/kernel/time.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import type { RunObserver } from '../observer.ts';
import type { RunContext } from '../run-context.ts';
import { windowFrom } from '../temporal/within.ts';
import type { BoundNames } from '../view/names.ts';
import type { StepView } from '../view/step-view.ts';
import type { AnswerWatch } from '../watch/recorder/answer-watch.ts';
import type { RunWatch } from '../watch/recorder/run-watch.ts';
import { CheckRun, evidenceEvents } from './check-run.ts';
import { describeMiss } from './missed-window.ts';
import { lastFaultUs } from './new-lines.ts';
import { observeDoubts, observeMonitored } from './signal-observations.ts';
import { SignalRecording } from './signal-recording.ts';

/** How long before a trigger the log line that announces it may have been written. */
const ANNOUNCEMENT_US = 1 * SECOND;

export type MonitorContext = RunContext & {
  readonly observers: readonly RunObserver[];
  readonly runWatch?: Pick<RunWatch, 'watchAnswer'> | undefined;
};

const FOLLOWING = { isMonitored: true, follows: true };

export class WheneverMonitor {
  readonly condition: SignalRecording;
  private readonly label: string;
  private readonly world: StepView;
  private readonly answerWatch: AnswerWatch | undefined;
  private readonly answers: Promise<void>[] = [];
  private openWindows = 0;
  /** The pairs of check and host for which the condition holds. Undefined while it does not hold. */
  private holdsOn: readonly string[] | undefined;
  private verdict: Verdict<Truth> | undefined;
  private lastTriggerUs = Number.NEGATIVE_INFINITY;

  /** `group` is the path of the group that has the rule. @throws SelectionError */
  constructor(
    private readonly context: MonitorContext,
    readonly rule: Whenever,
    private readonly names: BoundNames,
    private readonly group: string | undefined,
  ) {
    const { timeline } = context;
    this.label = context.randomLabels.of(rule, 'whenever', group);
    this.world = context.stepView({ names }, this.label, timeline.now);
    this.world.measuring = 'so far';
    this.world.newFromUs = timeline.now;
    this.answerWatch = context.runWatch?.watchAnswer(rule, this.world.copy());

    const run = new CheckRun(context, rule.when, this.world, FOLLOWING);
    this.condition = new SignalRecording(timeline, run, {
      onSample: (verdict, record) => this.onCondition(verdict, record),
      // What a host did before it became the leader is not what the leader did.
      onReselect: () => this.world.countFrom(timeline.now - timeline.lane.lookahead),
      onError: (error) => context.failed(error, rule.at, undefined),
    });
    this.condition.sample();
  }

  get isAnswerDue(): boolean {
    return this.openWindows > 0;
  }

  /** Waits for the answers that are due now. */
  answered(): Promise<unknown> {
    return Promise.all(this.answers);
  }

  /** Stops watching the condition, and waits for the answers that are still due. */
  async close(): Promise<void> {
    this.condition.sample();
    this.condition.close();
    this.observeSoFar();
    await this.answered();
  }

  observeSoFar(): void {
    const { condition, rule, answers } = this;
    const { observe } = this.context;
    observe({ kind: 'whenever-ended', windowCount: answers.length }, rule);
    observeMonitored(observe, condition, rule);
  }

  /**
   * Opens a window if the condition has become true, or now also holds on another host. The `sample` at the end calls
   * this method again, which lets a condition on an event turn false before the next such event.
   */
  private onCondition(verdict: Verdict<Truth>, record: TraceRecord | undefined): void {
    if (verdict === this.verdict) return;
    this.verdict = verdict;
    const before = this.holdsOn && new Set(this.holdsOn);
    this.holdsOn = verdict.holds === true ? this.condition.run.holdsOn : undefined;
    if (!this.holdsOn) return;
    const heldAlready = before && this.holdsOn.every((host) => before.has(host));
    if (heldAlready) return;

    const { context, rule } = this;
    const time = record?.time ?? context.timeline.now;
    const answer = this.awaitAnswer(time).catch((error) =>
      context.failed(error, rule.at, undefined),
    );
    this.answers.push(answer);
    // Count events anew, so that each further event opens a window of its own.
    this.world.countFrom(time + 1);
    this.condition.sample();
  }

  private async awaitAnswer(time: number): Promise<void> {
    const { context, rule } = this;
    const { timeline } = context;
    this.openWindows++;

    const world = context.stepView(
      { names: this.names },
      `${this.label}/${this.answers.length}`,
      time,
    );
    // A daemon logs a change just before it shows, so the line that announces the trigger may answer it.
    const announcedUs = Math.max(time - ANNOUNCEMENT_US, lastFaultUs(context) ?? context.startedAt);
    world.newFromUs = Math.min(time, Math.max(announcedUs, this.lastTriggerUs + 1));
    this.lastTriggerUs = time;

    // Hosts that change at the same instant report one after another. An answer must hold after all of them.
    await timeline.sleepUntil(timeline.now + 1);
    const run = new CheckRun(context, rule.answer, world, FOLLOWING);
    const recording = new SignalRecording(timeline, run, { from: time });
    await recording.begun();

    const window = windowFrom(time, rule.within);
    const decision = await recording.decide(window);
    this.openWindows--;

    if (decision.kind === 'held') {
      this.answerWatch?.onAnswered(window);
      for (const observer of context.observers) observer.onChecksPassed?.(rule.answer, world, time);
      observeDoubts(context.observe, recording.doubtsIn(decision.at, decision.at));
      return recording.close();
    }

    const verdict = run.evaluate();
    const titles = (checks: Whenever['when']) => checks.map(({ title }) => title).join('\n');
    context.fail({
      kind: 'whenever',
      group: this.group,
      message: msg`[whenever-missed] \`${titles(rule.when)}\` became true at ${formatSeconds(time)}, and then: ${describeMiss(decision, window)}`,
      at: (run.failing ?? rule).at,
      expected: titles(rule.answer),
      actual: messageAt(verdict, 'saw'),
      evidence: evidenceEvents(verdict),
      violations: verdict.violations,
      znode: run.failingZnode,
      countedKinds: run.countedKinds,
    });
  }
}
