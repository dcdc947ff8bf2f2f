/**
 * A deposed active NameNode acknowledges no write that its successor lacks. It may
 * still answer reads, which the measure `stale-reads` counts.
 */

import { defineInvariant } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { Namespaces, numberOf, TRACK_NAMENODES } from './namespaces.ts';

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
      const epoch = numberOf(event, 'epoch');
      newest.epochs.set(event.host, epoch);
      if (epoch < newest.epoch) return;
      Object.assign(newest, { host: event.host, epoch, txid: numberOf(event, 'txid') });
    },
    'mutation-acknowledged': (namespaces, event, fail) => {
      const newest = namespaces.ofNameNode(event);
      if (!newest || (newest.epochs.get(event.host) ?? 0) >= newest.epoch) return;
      const txid = numberOf(event, 'txid');
      if (txid < newest.txid) return;
      fail(
        msg`[acknowledges-writes-from] ${event.host} acknowledges ${txid}, and ${newest.host} writes from ${newest.txid} on`,
      );
    },
  },
});
