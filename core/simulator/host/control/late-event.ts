/** An event of a process that has exited, with a fact that only the timeline knows, such as the losses in a history. */

import type { DataOf } from '../../kernel/events.ts';
import type { Lane } from '../../kernel/lane.ts';
import type { TraceRecord } from '../../kernel/trace.ts';

type LateKind = 'workload/verified' | 'process/restarted' | 'process/given-up';

export interface LateEvent {
  readonly kind: LateKind;
  readonly data: DataOf<LateKind>;
  readonly pid: number;
  readonly program: string;
}

/** The pid no longer leads to the program, so the event carries its name. */
const PROGRAM_NOTE = 'exited program ';

export function emitLateEvent(lane: Lane, { kind, data, pid, program }: LateEvent): void {
  lane.emit(kind, data, pid, [`${PROGRAM_NOTE}${program}`]);
}

export function programOfLateEvent({ awaits: [note] }: TraceRecord): string | undefined {
  return note?.startsWith(PROGRAM_NOTE) ? note.slice(PROGRAM_NOTE.length) : undefined;
}
