/**
 * How a master tells the timeline which members it counts as live. Like a publication, a report is no part of the trace.
 * Each names one member, because a master with thousands of workers would otherwise send its whole list at every change.
 */

import type { PlainValue } from '../kernel/codec.ts';
import type { Lane } from '../kernel/lane.ts';
import type { EventRef, RecordOf } from '../kernel/trace.ts';

export interface MemberReport {
  /** The member's role. */
  readonly role: string;
  /** The name or address of its host. */
  readonly host: string;
  /** Tells it from other members on that host, such as the process that it has replaced. Default: `host`. */
  readonly id?: string;
  readonly isLive: boolean;
}

/** The timeline gets a report like an event of this kind, with the fields of `MemberReport`. */
export const MEMBER_KIND = 'process/member';

/** @param master `event` is one of its events, which stands for the report */
export function sendMemberReport(
  lane: Lane,
  master: { readonly pid: number; readonly event: EventRef },
  report: Required<MemberReport>,
): void {
  const record: Omit<RecordOf<typeof MEMBER_KIND>, 'cause'> = {
    time: lane.now,
    lane: lane.index,
    sequence: master.event.sequence,
    pid: master.pid,
    kind: MEMBER_KIND,
    data: { ...report },
    awaits: [],
  };
  lane.sendToTimelineFirst(record as unknown as PlainValue);
}
