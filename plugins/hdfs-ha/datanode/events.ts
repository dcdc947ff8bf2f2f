/** Trace events of DataNodes: replica changes and the accepted active NameNode. */

import { t } from '../../../core/plugin/index.ts';
import { blockName } from '../protocols/block-names.ts';

const pool = t.text({ about: 'the block pool' });
const txid = t.int({ about: 'the transaction at which it claimed to be active' });

export const dataNodeEvents = {
  replica: t.event(
    {
      pool,
      block: t.int({ about: 'the ID of the block' }),
      stamp: t.int({ about: 'its generation stamp' }),
      bytes: t.int({ about: 'its length on the disk' }),
      state: t.text({ about: '`RBW`, `TEMPORARY`, `FINALIZED`, `RWR`, `RUR` or `DELETED`' }),
      digest: t.text({ about: 'CRC32C of the contents of a finalized one, else empty' }),
    },
    (data) =>
      `has ${blockName({ id: Number(data.block), stamp: Number(data.stamp) })} as ${data.state}, ${data.bytes} ${data.bytes === 1 ? 'byte' : 'bytes'}`,
    { importance: 'low' },
  ),
  'active-claim': t.event(
    {
      pool,
      nn: t.text({ about: 'the host of the NameNode' }),
      txid,
      outcome: t.text({ about: '`acknowledged`, `refused` or `relinquished`' }),
    },
    ({ nn, outcome, txid: at }) =>
      outcome === 'relinquished'
        ? `learns that ${nn} is no longer active`
        : `${outcome === 'refused' ? 'rejects' : 'accepts'} ${nn} as active, at transaction ${at}`,
    { importance: 'low' },
  ),
  'command-executed': t.event(
    {
      pool,
      from: t.text({ about: 'the host of the NameNode' }),
      action: t.text({ about: '`transfer`, `invalidate`, `recover`, `finalize` or `shutdown`' }),
      txid: t.int({ about: 'the transaction of the last accepted claim' }),
      accepted: t.bool({ about: 'whether the NameNode is considered active' }),
    },
    (data) =>
      `${data.accepted ? 'executes' : 'ignores'} the command ${data.action} of the NameNode on ${data.from}`,
    { importance: 'low' },
  ),
};
