/** The beans of a JournalNode at `/jmx`. */

import type { System } from '../../../core/plugin/index.ts';
import { json } from '../../../core/stdlib/java/index.ts';
import {
  type Bean,
  metricsBean,
  REVISION,
  type RpcServer,
  rpcActivity,
  VERSION,
} from '../../hadoop-common/api.ts';
import type { Journal } from './journal.ts';

const PREFIX = 'Hadoop:service=JournalNode,name=';
const JOURNAL = {
  name: 'JournalNode',
  counters: [
    'BatchesWritten',
    'BatchesWrittenWhileLagging',
    'BytesWritten',
    'NumEditLogsSynced',
    'TxnsWritten',
  ],
};

export function journalNodeBeans(
  sys: System,
  address: string,
  journals: readonly Journal[],
  dirs: ReadonlySet<string>,
  rpc: RpcServer,
): readonly Bean[] {
  const info: Bean = {
    name: `${PREFIX}JournalNodeInfo`,
    modelerType: 'org.apache.hadoop.hdfs.qjournal.server.JournalNode',
    attributes: () => ({
      Version: `${VERSION}, r${REVISION}`,
      JournalsStatus: json(journalsStatus(sys, journals, dirs)),
      HostAndPort: address,
      ClusterIds: journals.flatMap(({ storage }) => storage.identity?.clusterId ?? []),
    }),
  };
  const own = journals.map((journal) => journalBean(sys, journal));
  return [...own, info, rpcActivity('JournalNode', 'QJournalProtocolService', rpc)];
}

/** Each directory that has not been opened since the start counts as a formatted journal. */
function journalsStatus({ disk }: System, journals: readonly Journal[], dirs: ReadonlySet<string>) {
  const status = new Map<string, { Formatted: string }>();
  const isDirectory = (path: string) => disk.exists(path) && disk.stat(path).kind === 'directory';
  for (const dir of [...dirs].filter(isDirectory)) {
    for (const id of disk.list(dir)) {
      if (isDirectory(`${dir}/${id}`)) status.set(id, { Formatted: 'true' });
    }
  }
  for (const { id, storage } of journals) status.set(id, { Formatted: `${storage.isFormatted}` });
  return Object.fromEntries(status);
}

function journalBean(sys: System, journal: Journal): Bean {
  return metricsBean(`${PREFIX}Journal-${journal.id}`, JOURNAL, () => {
    const { counts, epochs, highestWrittenTxId, lastWriteMs } = journal;
    return {
      'tag.Context': 'dfs',
      'tag.Hostname': sys.host.name,
      BatchesWritten: counts.batches,
      BatchesWrittenWhileLagging: counts.laggingBatches,
      BytesWritten: counts.bytes,
      NumEditLogsSynced: counts.synced,
      TxnsWritten: counts.txns,
      LastWrittenTxId: highestWrittenTxId,
      LastPromisedEpoch: epochs.promised,
      LastWriterEpoch: epochs.lastWriter,
      LastJournalTimestamp: lastWriteMs,
      CurrentLagTxns: Math.max(0, epochs.committedTxId - highestWrittenTxId),
    };
  });
}
