/** Records the signal of one check after it has passed. */

import { messageAt } from '../../../base/errors/message.ts';
import type { Truth } from '../../../base/util/truth.ts';
import type { Verdict } from '../../../plugin/matchers/world.ts';
import type { Check } from '../../../scenario/step-parts.ts';
import { EVENT_KIND } from '../../../simulator/host/kinds.ts';
import type { TraceRecord } from '../../../simulator/kernel/trace.ts';
import { CheckRun } from '../../assertions/check-run.ts';
import { SignalRecording } from '../../assertions/signal-recording.ts';
import type { RunContext } from '../../run-context.ts';
import type { StepView } from '../../view/step-view.ts';
import type { CheckSample, CheckSignal } from '../record.ts';
import type { StepLog } from './step-log.ts';

/** A measure is computed from all operations so far, which would be too slow after every event. */
const MEASURE_PERIOD_US = 1_000_000;

export interface RecordingListener {
  onFalse?(): void;
  onError(error: unknown): void;
}

export class CheckRecording {
  private readonly samples: CheckSample[];
  private readonly recording: SignalRecording;
  private closedUs: number | undefined;

  /**
   * Takes no sample yet: call `start` next. With a quiet `world`, the trace stays as it is.
   * @param earlier what the check's step has already seen since the check held
   * @throws SelectionError
   */
  constructor(
    private readonly context: RunContext,
    private readonly steps: StepLog,
    check: Check,
    world: StepView,
    earlier: readonly CheckSample[],
    private readonly listener: RecordingListener,
  ) {
    this.samples = [...earlier];
    world.measuring = 'so far';

    const onQuietAnswer = () => this.recording.sample();
    const run = new CheckRun(context, [check], world, world.isQuiet ? { onQuietAnswer } : {});
    this.recording = new SignalRecording(context.timeline, run, {
      isPolled: run.readsMeasure,
      overlooksRoutine: true,
      onError: listener.onError,
      onSample: (verdict, event) => this.onSample(verdict, event),
    });
  }

  get signal(): CheckSignal {
    return { samples: this.samples, until: this.closedUs ?? this.context.timeline.now };
  }

  get isOpen(): boolean {
    return this.closedUs === undefined;
  }

  /** Whether the check has been true at every sample, and has not thrown. */
  get hasLasted(): boolean {
    return this.samples.length === 0 && !this.recording.hasFailed;
  }

  /** Whether the check held on a transient state at its first sample. */
  get beganTransient(): boolean {
    return this.recording.samples[0]?.isTransient ?? false;
  }

  start(): void {
    const { timeline } = this.context;
    if (!this.isOpen) return;
    this.sample();
    if (this.recording.run.readsMeasure)
      timeline.lane.at(timeline.now + MEASURE_PERIOD_US, () => this.start());
  }

  /** Brings a measure up to date. */
  sample(): void {
    this.recording.sample();
  }

  close(): void {
    this.closedUs ??= this.context.timeline.now;
    this.recording.close();
  }

  private onSample(verdict: Verdict<Truth>, event: TraceRecord | undefined): void {
    const { timeline } = this.context;
    const truth = verdict.holds;
    if (truth !== (this.samples.at(-1)?.truth ?? true))
      this.samples.push({
        time: timeline.now,
        truth,
        actionCount: this.steps.actions.length,
        saw: truth === true ? '' : messageAt(verdict, 'saw'),
        isSetback:
          this.recording.run.showsSetback || (event !== undefined && this.showsFailure(event)),
      });
    if (truth === false) this.listener.onFalse?.();
  }

  /** Whether the event is the exit of a process with an error, or comes from a task that has not succeeded. */
  private showsFailure({ kind, lane, data }: TraceRecord): boolean {
    const { view } = this.context;
    if (kind === EVENT_KIND.exited && data.code !== 0) return true;
    const program = String(data.program ?? data.role);
    return view.lastPublished(program, view.hostOf(lane))?.isUnfinished === true;
  }
}
