/** Changes acknowledged to a client are in the namespace of every later active NameNode. */

import { msg } from '../../../core/plugin/internal.ts';
import { onDeletion } from '../../zookeeper/api.ts';
import { defineInvariant } from '../trace.ts';
import { Namespaces, TRACK_NAMENODES } from './namespaces.ts';

interface LastAcknowledgement {
  txid: number;
  by: string;
  /** Set by `accept-loss`: what the next active NameNode starts with must survive from then on. */
  isLossAccepted?: boolean;
  /** Whether a command has deleted files on the host of a NameNode, as a restore does. */
  hasDeletion?: boolean;
}

export const acknowledgedSurvive = defineInvariant({
  summary: 'a new active NameNode has every acknowledged change',
  start: () => new Namespaces<LastAcknowledgement>(() => ({ txid: 0, by: '' })),
  dataOf: 'NameNode',
  afterLoss: (namespaces, hosts) =>
    namespaces.beginAgain(hosts, () => ({ txid: 0, by: '', isLossAccepted: true })),
  background: onDeletion((namespaces: Namespaces<LastAcknowledgement>, deletion) => {
    const last = namespaces.ofNameNode(deletion);
    if (last && deletion.paths.some(({ store }) => store === 'file')) last.hasDeletion = true;
  }),
  on: {
    ...TRACK_NAMENODES,
    'mutation-acknowledged': (namespaces, event) => {
      const last = namespaces.ofNameNode(event);
      const { txid } = event.data;
      if (!last || txid <= last.txid) return;
      last.txid = txid;
      last.by = event.host;
    },
    'became-active': (namespaces, event, fail) => {
      const last = namespaces.ofNameNode(event);
      const { txid } = event.data;

      if (last?.isLossAccepted) {
        last.isLossAccepted = false;
        last.txid = txid - 1;
        last.by = event.host;
      }

      if (last && txid <= last.txid) {
        fail(
          msg`[writes-from-acknowledged] ${event.host} writes from ${txid} on, and ${last.by} has acknowledged ${last.txid}`,
          last.hasDeletion
            ? msg`[restore-of-namenode] If you restored it from a backup on purpose, add the step \`accept-loss: NameNode\` while all NameNodes are stopped.`
            : undefined,
        );
      }
    },
  },
});
