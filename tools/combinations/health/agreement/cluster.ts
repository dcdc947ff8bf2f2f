/** Draws a small cluster with short timeouts, so that a fault shows within the minute or two that a case lasts. */

import { type Dice, when } from '../../draw/dice.ts';
import { drawLayout, hostsSection } from '../../draw/hosts.ts';
import { type Cluster, hostsOf, type Kind, type Shape, type YamlMap } from '../../draw/model.ts';
import { drawShape } from '../../draw/shape.ts';

export const HOST_LISTS = {
  DataNode: { include: '/root/dfs.include', exclude: '/root/dfs.exclude' },
  NodeManager: { include: '/root/yarn.include', exclude: '/root/yarn.exclude' },
} as const;

export const ZOOKEEPER_DATA = '/data/zookeeper';

export interface SmallCluster extends Cluster {
  /** The exclude file of HDFS is then unused, and `dfs.hosts` is the JSON file that knows maintenance. */
  readonly hasJsonHostList: boolean;
}

export function drawSmallCluster(dice: Dice): SmallCluster {
  const shape = shrunk(drawCheapShape(dice));
  const layout = drawLayout(dice.part('layout'), shape, false);
  const hasJsonHostList = shape.hasHdfs && dice.chance(25);
  return { ...shape, ...layout, hasJsonHostList, conf: confOf(shape, hasJsonHostList) };
}

/** How many of 100 drawn shapes are kept. HBase costs ten times as much as ZooKeeper, and HA doubles that of HDFS. */
const KEPT_PERCENT: Readonly<Record<Kind, number>> = {
  zookeeper: 100,
  hdfs: 75,
  yarn: 80,
  hbase: 60,
  full: 20,
};

function drawCheapShape(dice: Dice): Shape {
  for (;;) {
    const shape = drawShape(dice);
    const isCostly = shape.isHa && dice.chance(shape.kind === 'hdfs' ? 40 : 70);
    if (!isCostly && dice.chance(KEPT_PERCENT[shape.kind])) return shape;
  }
}

/** Leaves out what costs time, or needs other commands: federation, Kerberos, Hadoop 2 and custom roles. */
function shrunk(shape: Shape): Shape {
  const { counts, software, isHa, hasHdfs } = shape;
  const nameNodes = Math.min(shape.nameNodesPerService, 2);
  const servers = Math.min(counts.QuorumPeerMain, hasHdfs ? 3 : 4);
  const { hadoop, ...otherSoftware } = software;

  return {
    ...shape,
    software: hadoop?.startsWith('3') ? software : otherSoftware,
    hasKerberos: false,
    hasServiceUsers: false,
    isFederated: false,
    nameservices: [],
    nameNodesPerService: nameNodes,
    hasControllers: isHa,
    hasZooKeeper: shape.hasZooKeeper || isHa,
    observers: Math.min(shape.observers, Math.max(0, servers - 3)),
    counts: {
      ...counts,
      QuorumPeerMain: Math.max(servers, Number(isHa)),
      NameNode: nameNodes,
      JournalNode: Math.min(counts.JournalNode, 3),
      SecondaryNameNode: 0,
      DataNode: Math.min(counts.DataNode, 3),
      ResourceManager: Math.min(counts.ResourceManager, 2),
      JobHistoryServer: 0,
      HMaster: Math.min(counts.HMaster, 2),
      KDC: 0,
      Scheduler: 0,
    },
  };
}

export function replicationOf({ counts }: Shape): number {
  return Math.min(counts.DataNode, 2);
}

function confOf(shape: Shape, hasJsonHostList: boolean): Cluster['conf'] {
  const zooCfg = { dataDir: ZOOKEEPER_DATA, '4lw.commands.whitelist': '*' };
  const hdfsSite = {
    'dfs.replication': replicationOf(shape),
    'dfs.heartbeat.interval': 2,
    'dfs.namenode.heartbeat.recheck-interval': 1_000,
    'dfs.namenode.decommission.interval': 5,
    'dfs.namenode.safemode.extension': 3_000,
    'dfs.datanode.synconclose': true,
    'dfs.hosts': HOST_LISTS.DataNode.include,
    'dfs.hosts.exclude': HOST_LISTS.DataNode.exclude,
    ...(hasJsonHostList && {
      'dfs.namenode.hosts.provider.classname':
        'org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager',
    }),
  };
  const yarnSite = {
    'yarn.nm.liveness-monitor.expiry-interval-ms': 15_000,
    'yarn.resourcemanager.connect.retry-interval.ms': 2_000,
    'yarn.resourcemanager.nodes.include-path': HOST_LISTS.NodeManager.include,
    'yarn.resourcemanager.nodes.exclude-path': HOST_LISTS.NodeManager.exclude,
  };

  return {
    ...(shape.hasZooKeeper && { 'zoo.cfg': zooCfg }),
    ...(shape.hasHdfs && { 'hdfs-site.xml': hdfsSite }),
    ...(shape.hasYarn && { 'yarn-site.xml': yarnSite }),
    ...(shape.hasHBase && { 'hbase-site.xml': { 'zookeeper.session.timeout': 12_000 } }),
  };
}

export function clusterSection(cluster: SmallCluster): YamlMap {
  const lists = [
    ...when(cluster.hasHdfs, ...Object.values(HOST_LISTS.DataNode)),
    ...when<string>(cluster.hasYarn, ...Object.values(HOST_LISTS.NodeManager)),
  ];
  const files = Object.fromEntries(lists.map((path) => [path, '']));
  if (cluster.hasJsonHostList) files[HOST_LISTS.DataNode.include] = jsonHostList(cluster, {});

  return {
    ...(Object.keys(cluster.software).length > 0 && { software: cluster.software }),
    hosts: hostsSection(cluster, false),
    conf: { ...cluster.conf, ...files },
    ...(cluster.hasSystemd && { systemd: {} }),
  };
}

/** @param adminStates by host; the others are in service */
export function jsonHostList(cluster: Cluster, adminStates: Record<string, string>): string {
  const entries = hostsOf(cluster, 'DataNode').map((hostName) => ({
    hostName,
    adminState: adminStates[hostName] ?? 'NORMAL',
  }));
  return `${JSON.stringify(entries)}\n`;
}
