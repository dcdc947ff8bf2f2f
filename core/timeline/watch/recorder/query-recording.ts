/** Records the signal of a query in a replay, by typing it again at growing intervals. */

import { SECOND } from '../../../simulator/kernel/time.ts';
import type { RepeatableCommand, ResultChange } from '../../outcome.ts';
import type { TimelineHost } from '../../timeline.ts';
import type { CheckSample, CheckSignal } from '../record.ts';
import type { QueryCauses } from './query-causes.ts';
import type { StepLog } from './step-log.ts';

/** The interval doubles between these two, since most effects show early. */
const FIRST_INTERVAL_US = 1 * SECOND;
const MAX_INTERVAL_US = 60 * SECOND;
/** A command that meets an election fails, where a check would be unknown. So an error counts only if it recurs. */
const RETRY_AFTER_US = 5 * SECOND;
const PATIENCE_US = 5 * 60 * SECOND;

export class QueryRecording {
  private readonly samples: CheckSample[] = [];
  private closedUs: number | undefined;

  constructor(
    private readonly timeline: TimelineHost,
    private readonly steps: StepLog,
    private readonly command: RepeatableCommand,
    private readonly causes: QueryCauses,
  ) {}

  get beganTransient(): boolean {
    return this.causes.shown.length > 0;
  }

  get signal(): CheckSignal {
    return { samples: this.samples, until: this.closedUs ?? this.timeline.now };
  }

  get isOpen(): boolean {
    return this.closedUs === undefined;
  }

  /** Resolves, and closes the recording, when the result has changed or has lasted for `forUs`. */
  async record(forUs: number): Promise<void> {
    const { timeline } = this;
    const endUs = timeline.now + forUs;
    let intervalUs = FIRST_INTERVAL_US;
    let dueUs = timeline.now;

    while (dueUs < endUs && this.samples.length === 0) {
      const lastTrueUs = dueUs;
      dueUs = Math.min(endUs, timeline.now + intervalUs);
      intervalUs = Math.min(MAX_INTERVAL_US, 2 * intervalUs);
      await timeline.sleepUntil(dueUs);

      const actionCount = this.steps.actions.length;
      const change = await this.findLastingChange();
      if (!change) continue;

      const cause = await this.causes.causeOfChange(lastTrueUs, dueUs);
      const { saw } = change;
      this.samples.push({ time: dueUs, truth: false, saw, ...cause, actionCount, lastTrueUs });
    }
    this.closedUs = timeline.now;
  }

  private async findLastingChange(): Promise<ResultChange | undefined> {
    const change = await this.findChange();
    if (!change?.isError) return change;

    await this.timeline.sleepUntil(this.timeline.now + RETRY_AFTER_US);
    return this.findChange();
  }

  private async findChange(): Promise<ResultChange | undefined> {
    const changes = await Promise.all(this.command.repeats.map((repeat) => repeat(PATIENCE_US)));
    return changes.find((change) => change && !change.isError) ?? changes.find(Boolean);
  }
}
