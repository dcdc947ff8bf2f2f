/** Invariant: finalized segments with the same first txid are equal, and different segments do not overlap. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import { type JournalStates, mapPerNamespace, TRACK_WRITERS } from './journal-states.ts';
import { describeTxRange, type Fail } from './journals.ts';

interface Segment {
  readonly first: number;
  readonly last: number;
  readonly digest: number;
  readonly host: string;
}

/** By journal and first transaction. */
type State = JournalStates<Map<number, Segment>>;

function finalize(state: State, event: EventWith<'first' | 'last' | 'digest'>, fail: Fail): void {
  const segments = state.of(event);
  const mine: Segment = {
    first: event.data.first,
    last: event.data.last,
    digest: event.data.digest,
    host: event.host,
  };
  const same = segments.get(mine.first);
  if (!same) {
    for (const { first, last, host } of segments.values()) {
      if (mine.last < first || mine.first > last) continue;
      fail(
        msg`[segment] ${event.host} has the segment ${describeTxRange(event)}, and ${host} ${first} to ${last}`,
      );
    }
    segments.set(mine.first, mine);
  } else if (same.last !== mine.last) {
    fail(
      msg`[segment-ends] the segment at ${mine.first} ends at ${mine.last} on ${event.host}, and at ${same.last} on ${same.host}`,
    );
  } else if (same.digest !== mine.digest) {
    fail(
      msg`[segment-not] the segment ${describeTxRange(event)} on ${event.host} is not that on ${same.host}`,
    );
  }
}

export const finalizedAgree = defineInvariant({
  summary: 'a finalized segment is the same on every JournalNode',
  start: (): State => mapPerNamespace(),
  afterLoss: (state) => state.resetAll(),
  background: TRACK_WRITERS,
  on: {
    formatted: (state, event) => state.reset(event),
    'segment-finalized': finalize,
    'segment-synced': finalize,
  },
});
