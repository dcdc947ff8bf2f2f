/**
 * A deposed active NameNode acknowledges no write that its successor lacks. It may
 * still answer reads, which the measure `stale-reads` counts.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';
import { Namespaces, TRACK_NAMENODES } from './namespaces.ts';

interface Activation {
  /** Host and epoch of the newest active NameNode, and its first transaction. */
  host: string;
  epoch: number;
  txid: number;
  /** Host -> epoch of each active NameNode. */
  readonly epochs: Map<string, number>;
}

const noActivation = (): Activation => ({ host: '', epoch: 0, txid: 0, epochs: new Map() });

export const staleWritesRefused = defineInvariant({
  summary: 'a replaced NameNode no longer acknowledges changes',
  start: () => new Namespaces<Activation>(noActivation),
  dataOf: 'NameNode',
  afterLoss: (namespaces, hosts) => namespaces.beginAgain(hosts),
  on: {
    ...TRACK_NAMENODES,
    'became-active': (namespaces, event) => {
      const newest = namespaces.ofNameNode(event);
      if (!newest) return;
      const { epoch } = event.data;
      newest.epochs.set(event.host, epoch);
      if (epoch < newest.epoch) return;
      Object.assign(newest, { host: event.host, epoch, txid: event.data.txid });
    },
    'mutation-acknowledged': (namespaces, event, fail) => {
      const newest = namespaces.ofNameNode(event);
      if (!newest || (newest.epochs.get(event.host) ?? 0) >= newest.epoch) return;
      const { txid } = event.data;
      if (txid < newest.txid) return;
      fail(
        msg`[acknowledges-writes-from] ${event.host} acknowledges ${txid}, and ${newest.host} writes from ${newest.txid} on`,
      );
    },
  },
});
