/** Records the signal of a check: samples it after each event, fault and heal. The read tracker keeps that cheap. */

import type { Truth } from '../../base/util/truth.ts';
import type { Verdict } from '../../plugin/matchers/world.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import type { Sample, TruthSignal } from '../temporal/signal.ts';
import { type Window, type WindowDecision, within } from '../temporal/within.ts';
import type { TimelineHost } from '../timeline.ts';
import type { CheckDoubt, CheckRun } from './check-run.ts';

const TICK_US = 100_000;

interface RecordedSample extends Sample {
  readonly doubts: readonly CheckDoubt[];
  readonly isTransient: boolean;
}

export interface RecordingOptions {
  /** The time of the first sample, although hosts need a round trip to answer. Default: when they have answered. */
  readonly from?: number | undefined;
  /** Called after each evaluation. `record` is the event that prompted it. */
  readonly onSample?: (verdict: Verdict<Truth>, record: TraceRecord | undefined) => void;
  /** If set, only calls of `sample` take samples. Events and the clock do not. */
  readonly isPolled?: boolean;
  /** If set, no sample is taken while routine work makes the checks untrue. */
  readonly overlooksRoutine?: boolean;
  /** Called when the selectors have found other hosts, before the next sample. */
  readonly onReselect?: () => void;
  /** Called if the check throws, for example because a selector finds nothing. Default: `decide` throws. */
  readonly onError?: (error: unknown) => void;
}

export class SignalRecording {
  /** Only the samples that differ from the one before. */
  readonly samples: RecordedSample[] = [];
  private error: unknown;
  private isStopped = false;
  private isTickDue = false;
  private readonly unsubscribe: () => void;

  /** Takes no sample yet, so that the callbacks can refer to the recording. Call `sample` next. */
  constructor(
    private readonly timeline: TimelineHost,
    readonly run: CheckRun,
    private readonly options: RecordingOptions = {},
  ) {
    this.unsubscribe = timeline.subscribe((record) => {
      if (options.isPolled) return;
      this.sample(record);
      // Resolve the selectors again only after the host's other events of this instant, so that the events of a
      // leader's death are still judged with that host as the leader.
      if (run.follows && !run.isSelectionCurrent)
        timeline.lane.afterMessagesFrom(record?.lane ?? 0, () => this.reselect());
    });
  }

  get signal(): TruthSignal {
    return { samples: this.samples, until: this.timeline.now };
  }

  get truth(): Truth | undefined {
    return this.samples.at(-1)?.truth;
  }

  get hasFailed(): boolean {
    return this.error !== undefined;
  }

  /**
   * Evaluates the checks, unless a host's first answer is outstanding. Stores a sample if the truth or the doubt has
   * changed. An error closes the recording, and surfaces through `onError`, `begun` and `decide`.
   */
  sample(record?: TraceRecord): void {
    if (this.isStopped) return;

    const { options } = this;
    try {
      this.run.world.time.wasRead = false;
      this.run.askFurther();
      if (!this.run.ready) return;

      const verdict = this.run.evaluate();
      const isOverlooked =
        options.overlooksRoutine && verdict.holds !== true && this.run.showsRoutine;
      if (!isOverlooked) {
        this.store(verdict.holds);
        options.onSample?.(verdict, record);
      }
      if (this.run.world.time.wasRead && !options.isPolled) this.scheduleTick();
    } catch (error) {
      this.error = error;
      this.close();
      options.onError?.(error);
    }
  }

  /** Takes the final sample. An outage that is still open has no known length, so it satisfies no upper limit. */
  sampleLast(): void {
    this.run.world.measuring = 'last';
    this.sample();
  }

  /** Resolves once the signal has a first sample. @throws what the check threw */
  async begun(): Promise<void> {
    this.sample();
    await this.timeline.until(() => (this.samples.length > 0 || this.isStopped ? true : undefined));
    if (this.error) throw this.error;
  }

  /** Waits until the signal decides the window. Call it after `begun`. @throws what the check threw */
  async decide(window: Window): Promise<WindowDecision> {
    for (;;) {
      if (this.error) throw this.error;
      const decision = within(this.signal, window);
      if (decision.kind !== 'undecided') return decision;
      if (this.isStopped) return { kind: 'unobserved', before: this.timeline.now };
      const { length } = this.samples;
      const hasChanged = () => (this.samples.length > length || this.error ? true : undefined);
      if (!(await this.timeline.until(hasChanged, decision.next))) this.sample();
    }
  }

  /** Returns the doubts about a verdict in this period. */
  doubtsIn(from = 0, to = Number.POSITIVE_INFINITY): CheckDoubt[] {
    const startIndex = this.samples.findLastIndex(({ time }) => time <= from);
    return this.samples.flatMap(({ time, doubts }, at) =>
      at >= startIndex && time <= to ? doubts : [],
    );
  }

  /** Takes no more samples. */
  stop(): void {
    this.isStopped = true;
    this.run.endJudging();
    this.unsubscribe();
  }

  /** Also ends the queries to hosts. */
  close(): void {
    this.stop();
    this.run.close();
  }

  private store(truth: Truth): void {
    const { doubts } = this.run;
    const last = this.samples.at(-1);
    if (last?.truth === truth && areSameDoubts(last.doubts, doubts)) return;

    const backdatedTo = last ? undefined : this.options.from;
    const time = backdatedTo ?? this.timeline.now;
    const isTransient = truth === true && this.run.isTransient();
    this.samples.push({ time, truth, doubts, isTransient });
  }

  private reselect(): void {
    if (this.isStopped || !this.run.reselect()) return;
    this.options.onReselect?.();
    this.timeline.changed();
  }

  /** Schedules another sample, since a check that reads the clock can change without any event. */
  private scheduleTick(): void {
    const { timeline } = this;
    if (this.isTickDue) return;
    this.isTickDue = true;
    timeline.lane.at(timeline.now + TICK_US, () => {
      this.isTickDue = false;
      this.sample();
      timeline.pollWaiters();
    });
  }
}

function areSameDoubts(first: readonly CheckDoubt[], second: readonly CheckDoubt[]): boolean {
  const isInSecond = ({ check, observation }: CheckDoubt, at: number) =>
    check === second[at]!.check && observation.kind === second[at]!.observation.kind;
  return first.length === second.length && first.every(isInSecond);
}
