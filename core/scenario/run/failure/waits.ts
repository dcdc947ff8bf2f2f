/** The time-outs of all processes since a moment, to explain why something does not end. */

import type { EventRef, TraceRecord } from '../../../kernel/trace.ts';
import { KIND } from '../../../machine/kinds.ts';
import type { TimelineHost } from '../timeline.ts';

const MOST_WAITS = 4;

export class Waits {
  /** Process and what it waits for -> its last time-out. */
  private readonly last = new Map<string, TraceRecord>();
  private readonly counts = new Map<string, number>();
  private isAsked = false;

  constructor(timeline: TimelineHost) {
    timeline.on(KIND.timeout, (record) => {
      if (!this.isAsked) return;
      const { lane, pid, data } = record;
      const key = `${lane}/${pid}/${data.label}/${record.awaits}`;
      this.last.set(key, record);
      this.counts.set(key, (this.counts.get(key) ?? 0) + 1);
    });
  }

  begin(): void {
    this.isAsked = true;
  }

  /** The most frequent ones, of those that came again. Those of a worker come first, since it waits for the others. */
  events(isWorker: (record: TraceRecord) => boolean): readonly EventRef[] {
    const count = (key: string) => this.counts.get(key)!;
    const again = [...this.last].filter(([key]) => count(key) > 1);
    const often = again.sort(([a], [b]) => count(b) - count(a));
    const records = often.slice(0, MOST_WAITS).map(([, record]) => record);
    const ordered = [...records.filter(isWorker), ...records.filter((one) => !isWorker(one))];
    return ordered.map(({ lane, sequence }) => ({ lane, sequence }));
  }
}
