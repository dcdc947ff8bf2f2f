/** Finds the origin of each event: the event being handled, or a condition such as a cut link. */

import type { Cause, EventRef, TraceRecord } from '../../../kernel/trace.ts';
import { KIND } from '../../../machine/kinds.ts';
import type { Disturbances } from './disturbances.ts';

/** Events that always count as a disturbance. */
const BREAKS = new Set<string>([KIND.poweredOff, KIND.stopped, 'timeline/fault']);

export class Origins {
  private readonly byRef = new Map<string, TraceRecord>();
  private readonly origins = new Map<TraceRecord, TraceRecord>();
  /** Events with a disturbance in their chain of origins, including the disturbance itself. */
  private readonly broken = new Set<TraceRecord>();

  constructor(
    trace: readonly TraceRecord[],
    private readonly disturbances: Disturbances,
    isDaemon: (record: TraceRecord) => boolean,
  ) {
    // Origins always precede their events in the trace.
    for (const record of trace) {
      this.byRef.set(keyOf(record), record);
      const origin = this.originOf(record);
      if (origin) this.origins.set(record, origin);
      const { kind, data } = record;
      const failed = kind === KIND.exited && isDaemon(record) && data.code !== 0;
      if (BREAKS.has(kind) || failed || (origin && this.broken.has(origin)))
        this.broken.add(record);
    }
  }

  find(ref: EventRef | undefined): TraceRecord | undefined {
    return ref && this.byRef.get(keyOf(ref));
  }

  chain(about: EventRef | undefined): TraceRecord[] {
    const chain: TraceRecord[] = [];
    let record = this.find(about);
    while (record) {
      chain.push(record);
      record = this.origins.get(record);
    }
    return chain;
  }

  isBroken(about: EventRef): boolean {
    const record = this.find(about);
    return record !== undefined && this.broken.has(record);
  }

  /** Of two possible origins, chooses the later one, or the only one with a disturbance. */
  private originOf(record: TraceRecord): TraceRecord | undefined {
    const cause: Cause | undefined = record.cause;
    const course = this.find(cause);
    const silence = record.awaits.length > 0 ? this.disturbances.behind(record) : undefined;
    const met = silence ?? this.find(cause?.reason);
    if (!met || !course) return met ?? course;
    const isLater = met.time >= course.time;
    return isLater || (this.broken.has(met) && !this.broken.has(course)) ? met : course;
  }
}

function keyOf({ lane, sequence }: EventRef): string {
  return `${lane}/${sequence}`;
}
