/** A checkpoint must match the NameNode's files: it replaces the edits, so a wrong one loses changes. */

import { defineInvariant, type TraceEvent } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { numberOf } from './namespaces.ts';

/** By namespace and transaction id: the NameNode's event with the digest of its files. */
type Listings = Map<string, TraceEvent>;

export const checkpointsMatch = defineInvariant({
  summary: 'a checkpoint has the files that the NameNode had at its transaction',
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
