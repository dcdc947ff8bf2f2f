/** `bin/hdfs` and the table of its subcommands. */

import {
  COMMON_SUBCOMMANDS,
  hadoopScript,
  type Subcommands,
  subcommand,
} from '../../hadoop-common/api.ts';

const { admin, client, daemon } = subcommand;
const HDFS = 'org.apache.hadoop.hdfs';
const TOOLS = `${HDFS}.tools`;

export const SUBCOMMANDS: Subcommands = {
  ...COMMON_SUBCOMMANDS,
  balancer: daemon(
    `${HDFS}.server.balancer.Balancer`,
    'move blocks until the DataNodes are equally full',
  ),
  cacheadmin: admin(`${TOOLS}.CacheAdmin`),
  crypto: admin(`${TOOLS}.CryptoAdmin`),
  datanode: daemon(`${HDFS}.server.datanode.DataNode`, 'store blocks'),
  debug: admin(`${TOOLS}.DebugAdmin`, 'recover leases, check replicas'),
  dfs: client('org.apache.hadoop.fs.FsShell', 'work with files'),
  dfsadmin: admin(`${TOOLS}.DFSAdmin`, 'administer HDFS'),
  dfsrouter: daemon(`${HDFS}.server.federation.router.DFSRouter`),
  dfsrouteradmin: admin(`${TOOLS}.federation.RouterAdmin`),
  diskbalancer: daemon(`${TOOLS}.DiskBalancerCLI`),
  ec: admin(`${TOOLS}.ECAdmin`, 'set up erasure coding'),
  fetchdt: client(`${TOOLS}.DelegationTokenFetcher`, 'get, renew or cancel a token'),
  fsck: admin(`${TOOLS}.DFSck`, 'look for missing and corrupt blocks'),
  getconf: client(`${TOOLS}.GetConf`, 'show addresses and keys'),
  groups: client(`${TOOLS}.GetGroups`, 'show the groups of users'),
  haadmin: admin(`${TOOLS}.DFSHAAdmin`, 'show and change which NameNode is active'),
  httpfs: daemon('org.apache.hadoop.fs.http.server.HttpFSServerWebServer'),
  jmxget: admin(`${TOOLS}.JMXGet`),
  journalnode: daemon(`${HDFS}.qjournal.server.JournalNode`, 'keep the shared edits'),
  lsSnapshottableDir: client(
    `${TOOLS}.snapshot.LsSnapshottableDir`,
    'list where snapshots are allowed',
  ),
  mover: daemon(
    `${HDFS}.server.mover.Mover`,
    'move blocks to where their storage policy wants them',
  ),
  namenode: daemon(`${HDFS}.server.namenode.NameNode`, 'keep the namespace'),
  nfs3: daemon(`${HDFS}.nfs.nfs3.Nfs3`),
  oev: admin(`${TOOLS}.offlineEditsViewer.OfflineEditsViewer`, 'show a file of edits'),
  oiv: admin(`${TOOLS}.offlineImageViewer.OfflineImageViewerPB`, 'show an image'),
  oiv_legacy: admin(`${TOOLS}.offlineImageViewer.OfflineImageViewer`),
  portmap: daemon('org.apache.hadoop.portmap.Portmap'),
  secondarynamenode: daemon(
    `${HDFS}.server.namenode.SecondaryNameNode`,
    'write checkpoints for a single NameNode',
  ),
  snapshotDiff: client(`${TOOLS}.snapshot.SnapshotDiff`, 'compare snapshots'),
  sps: daemon(`${HDFS}.server.sps.ExternalStoragePolicySatisfier`),
  storagepolicies: admin(`${TOOLS}.StoragePolicyAdmin`, 'show and set storage policies'),
  zkfc: daemon(`${TOOLS}.DFSZKFailoverController`, 'fail over a NameNode automatically'),
};

export const hdfs = hadoopScript({
  name: 'hdfs',
  summary: 'Runs HDFS daemons and tools',
  subcommands: SUBCOMMANDS,
  hasDaemons: true,
  variables: ({ home }) => ({
    HADOOP_HDFS_HOME: home,
    HDFS_DIR: 'share/hadoop/hdfs',
    HDFS_LIB_JARS_DIR: 'share/hadoop/hdfs/lib',
  }),
});
