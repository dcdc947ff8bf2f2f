/**
 * Events that the timeline records on behalf of a process that has exited. They are stored and hashed in the timeline's
 * lane, with a note that names the process. Readers get them as events of that process.
 */

import type { EventRef, TraceRecord } from './trace.ts';

/** The process that an event is about. */
export interface Delegator {
  readonly lane: number;
  readonly pid: number;
  readonly program: string;
}

const NOTE_PREFIX = 'on behalf of ';

/** A host numbers its own events, and never gets this far. */
const FIRST_SEQUENCE = 1_000_000_000;

/** Returns the note for the event's `awaits`. */
export function delegationNote({ lane, pid, program }: Delegator): string {
  return `${NOTE_PREFIX}${lane} ${pid} ${program}`;
}

export function delegatorOf({ awaits: [note] }: TraceRecord): Delegator | undefined {
  if (!note?.startsWith(NOTE_PREFIX)) return undefined;

  const [lane, pid, ...program] = note.slice(NOTE_PREFIX.length).split(' ');
  return { lane: Number(lane), pid: Number(pid), program: program.join(' ') };
}

/** Returns where readers find the event that the timeline has recorded as `stored`. */
export function delegatedRef(stored: EventRef, { lane }: Delegator): EventRef {
  return { lane, sequence: FIRST_SEQUENCE + stored.sequence };
}

/** Moves delegated events to their hosts, and redirects the causes that refer to them. `records` is in merged order. */
export function withDelegatedOnHosts(records: readonly TraceRecord[]): TraceRecord[] {
  const refsByStoredSequence = new Map<number, EventRef>();

  return records.map((stored) => {
    const { lane, sequence, cause } = stored;
    const movedCause = cause?.lane === 0 && refsByStoredSequence.get(cause.sequence);
    const record = movedCause ? { ...stored, cause: { ...cause, ...movedCause } } : stored;

    const delegator = lane === 0 && delegatorOf(stored);
    if (!delegator) return record;

    const ref = delegatedRef(stored, delegator);
    refsByStoredSequence.set(sequence, ref);
    return { ...record, ...ref, pid: delegator.pid };
  });
}
