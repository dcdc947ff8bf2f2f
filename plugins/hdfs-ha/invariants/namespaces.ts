/** Keeps an invariant's state for each namespace. A reformatted namespace has a new id and new state. */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import type { Text } from '../../../core/plugin/internal.ts';
import type { EventWith } from '../trace.ts';

export type Fail = (why: Text) => void;

export class Namespaces<S> {
  private readonly states = new Map<number, S>();
  /** Host -> the namespace id of its NameNode. */
  private readonly ofNameNodes = new Map<string, number>();
  private readonly ofJournals = new Map<string, number>();

  constructor(private readonly fresh: () => S) {}

  recordNameNode(event: EventWith<'namespaceId'>): void {
    if (event.process !== 'NameNode') return;
    this.ofNameNodes.set(event.host, event.data.namespaceId);
  }

  recordJournal(event: EventWith<'journal' | 'namespaceId'>): void {
    this.ofJournals.set(event.data.journal, event.data.namespaceId);
  }

  ofNameNode(event: Pick<TraceEvent, 'host'>): S | undefined {
    return this.state(this.ofNameNodes.get(event.host));
  }

  ofJournal(event: EventWith<'journal'>): S | undefined {
    return this.state(this.ofJournals.get(event.data.journal));
  }

  /** Gives the namespaces of the NameNodes on these hosts a new state. */
  beginAgain(hosts: readonly string[], fresh: () => S = this.fresh): void {
    for (const [host, id] of this.ofNameNodes)
      if (hosts.includes(host)) this.states.set(id, fresh());
  }

  private state(id: number | undefined): S | undefined {
    if (id === undefined) return undefined;
    const known = this.states.get(id) ?? this.fresh();
    this.states.set(id, known);
    return known;
  }
}

export const TRACK_NAMENODES = {
  'storage-ids': (namespaces: Namespaces<unknown>, event: EventWith<'namespaceId'>) =>
    namespaces.recordNameNode(event),
};

/** A starting NameNode replays edits before it reports its storage, which may have been swapped. */
export const TRACK_REPLAYS = { 'edits-applied': TRACK_NAMENODES['storage-ids'] };
