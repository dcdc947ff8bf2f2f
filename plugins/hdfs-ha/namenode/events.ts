/** Trace events of the namesystem. The digest of a mutation is the concatenation of its edits' digests. */

import { t } from '../../../core/plugin/index.ts';

const method = t.text({ about: 'the method of the protocol' });
const state = t.text({ about: 'the state of the NameNode' });

export const namesystemEvents = {
  'mutation-acknowledged': t.event(
    {
      method,
      state,
      txid: t.int({ about: 'the last transaction of its edits' }),
      digest: t.text({ about: 'a digest of the edits' }),
    },
    ({ method: what, txid }) => `acknowledges ${what}, logged up to transaction ${txid}`,
    { importance: 'low' },
  ),
  'read-served': t.event(
    {
      method,
      state,
      allowed: t.bool({ about: 'whether this state allows it' }),
      aligned: t.bool({
        about: 'true if an observer has gone by the state ID of the client',
        optional: true,
      }),
    },
    ({ method: what, state: now }) => `answers ${what} in state ${now}`,
    { importance: 'low' },
  ),
  'observer-read': t.event(
    {
      method,
      client: t.text({ about: 'the address of a client with the `ObserverReadProxyProvider`' }),
      txid: t.int({ about: 'the last transaction that the observer has applied' }),
      written: t.int({
        about: 'the last transaction when that client last changed something, or 0',
      }),
    },
    ({ method: what, client, txid }) => `answers ${what} of ${client} as of transaction ${txid}`,
    { importance: 'low' },
  ),
  'block-removed': t.event(
    {
      pool: t.text({ about: 'the block pool' }),
      block: t.int({ about: 'the ID of the block' }),
    },
    ({ block }) => `no longer has a file with block ${block}`,
    { importance: 'low' },
  ),
  'safe-mode': t.event(
    { on: t.bool({ about: 'whether it is on now' }) },
    ({ on }) => (on ? 'is in safe mode' : 'leaves safe mode'),
    { importance: 'high' },
  ),
  'replica-corrupt': t.event(
    {
      block: t.int({ about: 'the ID of the block' }),
      stamp: t.int({ about: 'its generation stamp, as the NameNode knows it' }),
      datanode: t.text({ about: 'the host of the replica' }),
      why: t.text({ about: 'what does not fit' }),
    },
    ({ block, datanode, why }) =>
      `marks the replica of block ${block} on ${datanode} as corrupt: ${why}`,
    { isDamage: true },
  ),
};
