/** A checkpoint must match the NameNode's namespace. It replaces the edits, so a wrong checkpoint loses changes. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';

/** Namespace and transaction id -> the trace event with the NameNode's namespace digest at that point. */
type Listings = Map<string, EventWith<'digest'>>;

export const checkpointsMatch = defineInvariant({
  summary: 'a checkpoint contains exactly the files that the NameNode had at that transaction',
  start: (): Listings => new Map(),
  on: {
    'files-listed': (listings, event, fail) => {
      const { txid } = event.data;
      const key = `${event.data.namespaceId} ${txid}`;
      if (event.process === 'NameNode') listings.set(key, event);
      const original = listings.get(key);
      if (!original || original.data.digest === event.data.digest) return;
      fail(
        msg`[checkpoint-transaction-other] the checkpoint of transaction ${txid} on ${event.host} has other files than ${original.host} had then`,
      );
    },
  },
});
