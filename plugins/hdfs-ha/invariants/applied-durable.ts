/**
 * A NameNode applies only durable edits: those in a finalized segment, or on a majority of JournalNodes
 * (according to the writer's acknowledgements or to the JournalNodes' edit logs).
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import { Namespaces, TRACK_NAMENODES, TRACK_REPLAYS } from './namespaces.ts';

interface DurableEdits {
  /** The last transaction known to be durable. */
  last: number;
  /** Host of a JournalNode -> the last transaction in its edit log. */
  readonly logs: Map<number, number>;
}

function lastTxIdOnMajority({ logs }: DurableEdits): number {
  const ends = [...logs.values()].sort((a, b) => b - a);
  return ends[Math.floor(ends.length / 2)] ?? 0;
}

function recordDurable(
  namespaces: Namespaces<DurableEdits>,
  event: EventWith<'journal' | 'last'>,
): void {
  const durable = namespaces.ofJournal(event);
  if (durable) durable.last = Math.max(durable.last, event.data.last);
}

function recordLogged(
  namespaces: Namespaces<DurableEdits>,
  event: EventWith<'journal' | 'last'>,
): void {
  namespaces.ofJournal(event)?.logs.set(event.hostIndex, event.data.last);
}

export const appliedDurable = defineInvariant({
  summary: 'a NameNode applies only edits that are on a majority of JournalNodes',
  start: () => new Namespaces<DurableEdits>(() => ({ last: 0, logs: new Map() })),
  // The JournalNodes keep their edits, unless they are formatted.
  afterLoss: () => {},
  background: {
    ...TRACK_REPLAYS,
    'journalnode/writer-epoch': (namespaces, event) => namespaces.recordJournal(event),
  },
  on: {
    ...TRACK_NAMENODES,
    'journalnode/formatted': (namespaces, event) => {
      namespaces.recordJournal(event);
      namespaces.ofJournal(event)?.logs.set(event.hostIndex, 0);
    },
    'journalnode/edit-accepted': recordLogged,
    'journalnode/recovery-accepted': recordLogged,
    'journalnode/segment-finalized': recordDurable,
    'journalnode/edits-durable': recordDurable,
    'edits-applied': (namespaces, event, fail) => {
      const durable = namespaces.ofNameNode(event);
      // Skips a NameNode without JournalNodes, which reads its local edit log.
      if (!durable || durable.logs.size === 0) return;
      const end = Math.max(durable.last, lastTxIdOnMajority(durable));
      const { last } = event.data;
      if (last > end)
        fail(
          msg`[applied-edits-up] ${event.host} has applied edits up to ${last}, and ${end} is durable`,
        );
    },
  },
});
