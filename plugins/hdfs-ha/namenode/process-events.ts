/** Trace events of NameNodes: state changes, edits and images. */

import { t } from '../../../core/plugin/index.ts';

const nn = t.text({ about: 'the ID of the NameNode' });
const txid = t.int({ about: 'the transaction' });
const digest = t.text({ about: 'a digest of the contents' });

export const nameNodeEvents = {
  'became-active': t.event(
    { nn, txid, epoch: t.int({ about: 'its epoch as a writer of the journals' }) },
    (data) => `NameNode ${data.nn} is active, writing from transaction ${data.txid}`,
  ),
  'became-standby': t.event(
    { nn, txid, state: t.text({ about: '`standby` or `observer`' }) },
    (data) => `NameNode ${data.nn} is ${data.state} at transaction ${data.txid}`,
  ),
  'edits-applied': t.event(
    {
      first: t.int({ about: 'the first transaction' }),
      last: t.int({ about: 'the last transaction' }),
      digest: t.int({ about: 'a digest of the edits' }),
      namespaceId: t.int({ about: 'the namespace' }),
    },
    (data) => `applies edits ${data.first} to ${data.last}`,
    { importance: 'low' },
  ),
  checkpoint: t.event(
    { txid, digest, from: t.text({ about: 'who made it' }) },
    (data) => `has an image of transaction ${data.txid}`,
    { importance: 'low' },
  ),
  'files-listed': t.event(
    { namespaceId: t.int({ about: 'the namespace' }), txid, digest },
    (data) => `lists its files at transaction ${data.txid}`,
    { importance: 'low' },
  ),
  'exclusions-read': t.event(
    { nodes: t.text({ about: 'the hosts that its lists exclude, with commas' }) },
    (data) => `excludes the DataNodes [${data.nodes}]`,
    { importance: 'low' },
  ),
  decommissioned: t.event(
    { node: t.text({ about: 'the host of the DataNode' }) },
    (data) => `has decommissioned the DataNode on ${data.node}`,
  ),
  maintenance: t.event(
    {
      node: t.text({ about: 'the host of the DataNode' }),
      state: t.text({ about: '`Entering maintenance`, `In maintenance`, or `Normal` at its end' }),
    },
    (data) => `sets the DataNode on ${data.node} to "${data.state}"`,
  ),
  aborted: t.event({ why: t.text({ about: 'the reason' }) }, (data) => `exits: ${data.why}`, {
    importance: 'high',
  }),
  'storage-ids': t.event(
    {
      namespaceId: t.int({ about: 'the namespace' }),
      clusterId: t.text({ about: 'the cluster' }),
      poolId: t.text({ about: 'the block pool' }),
    },
    (data) => `stores ${data.poolId} of ${data.clusterId}`,
    { importance: 'low' },
  ),
};
