/** A checkpoint must match the NameNode's namespace. It replaces the edits, so a wrong checkpoint loses changes. */

import { defineInvariant, type TraceEvent } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { numberOf } from './namespaces.ts';

/** Namespace and transaction id -> the trace event with the NameNode's namespace digest at that point. */
type Listings = Map<string, TraceEvent>;

export const checkpointsMatch = defineInvariant({
  summary: 'a checkpoint contains exactly the files that the NameNode had at that transaction',
  start: (): Listings => new Map(),
  on: {
    'files-listed': (listings, event, fail) => {
      const txid = numberOf(event, 'txid');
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
