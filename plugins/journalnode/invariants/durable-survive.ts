/** Durable edits survive: edits on a majority are unchanged in the finalized segment. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import { type JournalStates, mapPerNamespace, TRACK_WRITERS } from './journal-states.ts';
import { describeTxRange, type Fail } from './journals.ts';

const MODULUS = 2 ** 32;

interface Batch {
  readonly last: number;
  readonly digest: number;
}

interface Segment {
  /** The txid up to which all edits are durable. `digest` covers those edits. */
  durable: number;
  digest: number;
  /** The batches that were sent after the durable part, by their first transaction. */
  readonly batches: Map<number, Batch[]>;
  finalized?: Batch & { readonly host: string };
}

/** By journal and first transaction. */
type State = JournalStates<Map<number, Segment>>;

function segmentOf(state: State, event: EventWith<'journal'>, first: number): Segment {
  const segments = state.of(event);
  const known = segments.get(first) ?? { durable: first - 1, digest: 0, batches: new Map() };
  segments.set(first, known);
  return known;
}

/** Whether `end` equals the durable prefix plus batches that a writer sent. Power loss may truncate the last batch. */
function extendsDurablePart({ batches, digest, durable }: Segment, end: Batch): boolean {
  const candidates = [{ next: durable + 1, digest }];
  for (let candidate = candidates.pop(); candidate; candidate = candidates.pop()) {
    if (candidate.next === end.last + 1 && candidate.digest === end.digest) return true;
    for (const batch of batches.get(candidate.next) ?? []) {
      if (batch.last > end.last) return true;
      const sum = (candidate.digest + batch.digest) % MODULUS;
      candidates.push({ next: batch.last + 1, digest: sum });
    }
  }
  return false;
}

function checkFinalized(segment: Segment, first: number, fail: Fail): void {
  const { durable, finalized } = segment;
  // Skips segments written before the trace began, since their durable edits are unknown.
  if (!finalized || durable < first) return;

  const { host, last } = finalized;
  if (durable > last)
    fail(
      msg`[finalizes-segment-where] ${host} finalizes a segment at ${last}, where ${durable} was durable`,
    );
  else if (!extendsDurablePart(segment, finalized)) {
    fail(
      msg`[finalizes-segment-not] ${host} finalizes a segment at ${last} that is not what was durable up to ${durable}`,
    );
  }
}

const batchOf = (event: EventWith<'first' | 'last' | 'digest'>): Batch => ({
  last: event.data.last,
  digest: event.data.digest,
});

function finalize(state: State, event: EventWith<'first' | 'last' | 'digest'>, fail: Fail): void {
  const { first } = event.data;
  const segment = segmentOf(state, event, first);
  segment.finalized = { ...batchOf(event), host: event.host };
  checkFinalized(segment, first, fail);
}

export const durableSurvive = defineInvariant({
  summary: 'a finalized segment contains every edit that reached a majority',
  start: (): State => mapPerNamespace(),
  afterLoss: (state) => state.resetAll(),
  background: TRACK_WRITERS,
  on: {
    formatted: (state, event) => state.reset(event),
    'edits-sent': (state, event) => {
      const { batches, durable } = segmentOf(state, event, event.data.segment);
      const { first } = event.data;
      if (first <= durable) return;
      const batch = batchOf(event);
      const known = batches.get(first) ?? [];
      if (known.some(({ last, digest }) => last === batch.last && digest === batch.digest)) return;
      batches.set(first, [...known, batch]);
    },
    'edits-durable': (state, event, fail) => {
      const begin = event.data.segment;
      const segment = segmentOf(state, event, begin);
      if (event.data.first !== segment.durable + 1) {
        fail(
          msg`[edits-durable-after] edits ${describeTxRange(event)} are durable after those up to ${segment.durable}`,
        );
      }

      segment.durable = event.data.last;
      segment.digest = (segment.digest + event.data.digest) % MODULUS;

      for (const first of [...segment.batches.keys()]) {
        if (first <= segment.durable) segment.batches.delete(first);
      }
      checkFinalized(segment, begin, fail);
    },
    'segment-finalized': finalize,
    'segment-synced': finalize,
  },
});
