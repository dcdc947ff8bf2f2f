/** Records one check after it has passed, and notices when it becomes false. Both the run and its replays watch with this. */

import { messageAt } from '../../../base/errors/message.ts';
import type { Truth } from '../../../base/util/truth.ts';
import type { Verdict } from '../../../plugin/matchers/world.ts';
import type { Check } from '../../../scenario/step-parts.ts';
import type { Fall } from '../../../scenario/watches.ts';
import { EVENT_KIND } from '../../../simulator/host/kinds.ts';
import type { TraceRecord } from '../../../simulator/kernel/trace.ts';
import type { StepView } from '../../view/step-view.ts';
import { endedBySignal } from '../action-log.ts';
import { CheckRun } from '../check-run.ts';
import { SignalRecording } from '../signal-recording.ts';
import type { WatchContext } from './watch-context.ts';

/** A measure is computed from all operations so far, which would be too slow after every event. */
const MEASURE_PERIOD_US = 1_000_000;

interface FallListener {
  onFall(): void;
  onError(error: unknown): void;
}

export class FallDetector {
  readonly openedUs: number;
  fall: Fall | undefined;
  wasUnknown = false;
  /** Set while the check is unknown: when it became so. */
  unknown: Fall | undefined;
  private isOpen = true;
  private readonly recording: SignalRecording;
  private readonly activeFaults: readonly string[];
  private readonly armedFaults: readonly string[];

  /**
   * Takes no sample yet: call `start` next. With a quiet `world`, the trace stays as it is.
   * @param isTransient whether the check has passed on a state that ends by itself, if that is known
   * @throws SelectionError
   */
  constructor(
    private readonly context: WatchContext,
    check: Check,
    world: StepView,
    private readonly listener: FallListener,
    private readonly isTransient = false,
  ) {
    this.openedUs = context.timeline.now;
    this.activeFaults = [...context.faultState.active.keys()];
    this.armedFaults = [...context.armed.keys()];
    world.measuring = 'so far';
    const onQuietAnswer = () => this.recording.sample();
    const run = new CheckRun(context, [check], world, world.isQuiet ? { onQuietAnswer } : {});
    this.recording = new SignalRecording(context.timeline, run, {
      isPolled: run.readsMeasure,
      onError: listener.onError,
      onSample: (verdict, record) => this.onSample(verdict, record),
    });
  }

  get isWatching(): boolean {
    return this.isOpen && !this.fall;
  }

  /** A check may become true again after its fall. */
  get isTrue(): boolean {
    return this.recording.truth === true;
  }

  start(): void {
    const { timeline } = this.context;
    if (!this.isWatching) return;
    this.recording.sample();
    if (this.recording.run.readsMeasure)
      timeline.lane.at(timeline.now + MEASURE_PERIOD_US, () => this.start());
  }

  /** Brings a measure up to date. */
  sample(): void {
    this.recording.sample();
  }

  close(): void {
    this.isOpen = false;
    this.recording.close();
  }

  private onSample(verdict: Verdict<Truth>, cause: TraceRecord | undefined): void {
    if (this.fall) return;
    if (verdict.holds === true) this.unknown = undefined;
    else if (verdict.holds === 'unknown') {
      this.wasUnknown = true;
      this.unknown ??= this.fallNow(verdict, cause);
    } else {
      this.fall = this.fallNow(verdict, cause);
      this.listener.onFall();
    }
  }

  private fallNow(verdict: Verdict<Truth>, cause: TraceRecord | undefined): Fall {
    const { timeline, faultState, armed } = this.context;
    const { samples, run } = this.recording;
    const isSetback = run.showsSetback || (cause !== undefined && this.showsFailure(cause));
    const hasFaultChanged =
      this.activeFaults.some((id) => !faultState.active.has(id)) ||
      this.armedFaults.some((id) => !armed.has(id));
    const isCrash = cause?.kind === EVENT_KIND.exited && !endedBySignal(cause);
    return {
      afterUs: timeline.now - this.openedUs,
      saw: messageAt(verdict, 'saw'),
      isProgress: (this.isTransient || samples[0]!.isTransient) && !isSetback,
      followsFaultChange: hasFaultChanged && !isCrash,
    };
  }

  /** Whether the event is the exit of a process with an error, or comes from a task that has not succeeded. */
  private showsFailure({ kind, lane, data }: TraceRecord): boolean {
    const { view } = this.context;
    if (kind === EVENT_KIND.exited && data.code !== 0) return true;
    const program = String(data.program ?? data.role);
    return view.lastPublished(program, view.hostOf(lane))?.isUnfinished === true;
  }
}
