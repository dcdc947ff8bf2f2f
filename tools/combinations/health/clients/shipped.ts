/** The clusters that Quorate ships, and the commands with which a user finds out whether they work. */

import { hbaseShell } from '../../draw/commands.ts';
import { when } from '../../draw/dice.ts';
import type { Role, YamlMap } from '../../draw/model.ts';

export interface ShippedCluster {
  readonly name: string;
  readonly hostsByRole: Partial<Record<Role, readonly string[]>>;
}

const TWO = ['m1', 'm2'];
const THREE = [...TWO, 'm3'];
const FOUR = [...THREE, 'm4'];

const ZOOKEEPER = { QuorumPeerMain: THREE };
const HDFS = {
  ...ZOOKEEPER,
  JournalNode: THREE,
  NameNode: TWO,
  DFSZKFailoverController: TWO,
  DataNode: FOUR,
};
const YARN = { ResourceManager: TWO, NodeManager: FOUR };
const HBASE = { HMaster: TWO, HRegionServer: FOUR };

export const SHIPPED: readonly ShippedCluster[] = [
  { name: 'zookeeper', hostsByRole: ZOOKEEPER },
  { name: 'hdfs-ha', hostsByRole: HDFS },
  { name: 'yarn-ha', hostsByRole: { ...HDFS, ...YARN } },
  { name: 'hbase', hostsByRole: { ...HDFS, ...HBASE } },
  { name: 'full-stack', hostsByRole: { ...HDFS, ...YARN, ...HBASE } },
];

export const ZK_CLI = 'zkCli.sh -server m1,m2,m3';
/** The superuser owns the root directory. */
export const HDFS_ADMIN = 'HADOOP_USER_NAME=$(hdfs dfs -stat %u /) hdfs';
const JOB = 'yarn jar $HADOOP_HOME/share/hadoop/mapreduce/*-examples-*.jar pi 1 1';

/** Leaves data in each system. HBase gets one row in a store file, and one only in its log. */
export function storeData({ hostsByRole: { NameNode, HMaster } }: ShippedCluster): YamlMap[] {
  const table = [
    "create 't', 'f'",
    "put 't', 'a', 'f:q', 'old'",
    "flush 't'",
    "put 't', 'b', 'f:q', 'old'",
  ];
  return [
    `${ZK_CLI} create /old old`,
    ...when(
      !!NameNode,
      `seq 2000 | ${HDFS_ADMIN} dfs -put - /old`,
      `${HDFS_ADMIN} dfsadmin -rollEdits`,
    ),
    ...when(!!HMaster, hbaseShell(...table)),
  ].map((run) => ({ host: 'c1', run }));
}

/** Writes to each system, reads that back, and runs a job. */
export function useCluster({
  hostsByRole: { NameNode, HMaster, NodeManager },
}: ShippedCluster): YamlMap[] {
  return [
    untilItWorks(`${ZK_CLI} create -s /new new`),
    ...when(
      !!NameNode,
      untilItWorks(`echo new | ${HDFS_ADMIN} dfs -put -f - /new && hdfs dfs -cat /new`, 'new'),
    ),
    ...when(
      !!HMaster,
      untilItWorks(hbaseShell("put 't', 'c', 'f:q', 'new'", "get 't', 'c'"), 'new'),
    ),
    ...when(!!NodeManager, untilItWorks(JOB)),
  ];
}

export function readStoredData({ hostsByRole: { NameNode, HMaster } }: ShippedCluster): YamlMap[] {
  return [
    untilItWorks(`${ZK_CLI} get /old`, 'old'),
    ...when(!!NameNode, untilItWorks('hdfs dfs -cat /old | wc -l', '2000')),
    ...when(!!HMaster, untilItWorks(hbaseShell("scan 't'").concat(' | grep -c value=old'), '2')),
  ];
}

/** Real: `zkCli.sh` does not retry, and a failover takes up to a session timeout. */
function untilItWorks(run: string, contains?: string): YamlMap {
  const expected = contains === undefined ? {} : { expect: { output: { contains } } };
  return { name: 'a client works', host: 'c1', run, ...expected, within: '5m', every: '30s' };
}
