/**
 * The activity beans of a NameNode: `NameNodeActivity`, and an `IPCLoggerChannel` for each
 * JournalNode that it writes to.
 */

import { type Bean, metricsBean } from '../../../hadoop-common/api.ts';
import type { NameNodeParts } from '../server/parts.ts';

export function activityBean({ core, namesystem }: NameNodeParts): Bean {
  const { blocks, counts } = namesystem;
  const { totals } = core.image.editLog;
  const replicas = blocks.redundancy.pending.counts;
  const operations = Object.entries({
    ...counts.operations,
    BlockReceivedAndDeletedOps: counts.blockReceivedAndDeleted,
    FilesCreated: counts.created,
    FilesDeleted: counts.deleted,
    FilesInGetListingOps: counts.listed,
  });

  const counters = {
    ...Object.fromEntries(operations.sort(([a], [b]) => (a < b ? -1 : 1))),
    SuccessfulReReplications: replicas.arrived,
    SyncsNumOps: totals.syncs,
    TimeoutReReplications: replicas.timedOut,
    TransactionsNumOps: totals.transactions,
    TransactionsBatchedInSync: totals.batched,
  };
  const record = { name: 'namenode', counters: Object.keys(counters) };

  return metricsBean('Hadoop:service=NameNode,name=NameNodeActivity', record, () => ({
    'tag.ProcessName': 'NameNode',
    'tag.SessionId': null,
    'tag.Context': 'dfs',
    'tag.Hostname': core.sys.host.name,
    ...counters,
    TotalFileOps: Object.values(counts.operations).reduce((sum, count) => sum + count, 0),
  }));
}

export function journalChannels({ core }: NameNodeParts): readonly Bean[] {
  return (core.image.editLog.quorum?.links ?? []).map((channel) => {
    const source = `IPCLoggerChannel-${`${channel}`.replace(':', '-')}`;
    return metricsBean(`Hadoop:service=NameNode,name=${source}`, { name: 'NameNode' }, () => {
      const { outOfSync, progress, backlogBytes } = channel;
      return {
        'tag.Context': 'dfs',
        'tag.IsOutOfSync': `${outOfSync !== undefined}`,
        'tag.Hostname': core.sys.host.name,
        QueuedEditsSize: backlogBytes,
        LagTimeMillis: progress.lagMs,
        CurrentLagTxns: progress.lagTxns,
      };
    });
  });
}
