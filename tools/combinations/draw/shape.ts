/** Draws the systems of a cluster, their releases, and the number of daemons of each role. */

import type { Dice } from './dice.ts';
import { hadoopIsAtLeast, type Kind, type Shape } from './model.ts';

export function drawShape(dice: Dice): Shape {
  const kind = drawKind(dice);
  const hasHdfs = kind !== 'zookeeper';
  const hasYarn = kind === 'yarn' || kind === 'full';
  const hasHBase = kind === 'hbase' || kind === 'full';
  const software = drawSoftware(dice, hasHdfs, hasHBase);
  const isHadoop3 = hadoopIsAtLeast({ software }, '3');

  const isFederated = hasHdfs && dice.chance(20);
  const ownName = hasHdfs ? dice.pick([['prod'], ['my-cluster'], []]) : [];
  const nameNodesPerService = hasHdfs ? dice.pick([1, 2, 2, 2, isHadoop3 && !isFederated && 3]) : 0;
  const isHa = nameNodesPerService > 1;
  const hasControllers = isHa && (kind !== 'hdfs' || isFederated || dice.chance(88));

  const managers = hasYarn ? dice.pick([1, 2, 2, 3]) : 0;
  const hasZooKeeper = !hasHdfs || hasControllers || hasHBase || managers > 1;
  const servers = hasHdfs ? dice.pick([1, 3, 3, 3, 4, 5]) : dice.int(1, 7);
  if (hasZooKeeper && dice.chance(25)) software.zookeeper = '3.9.5';
  const hasKerberos = hasHdfs && dice.chance(18);

  const features = {
    kind,
    hasZooKeeper,
    hasHdfs,
    hasYarn,
    hasHBase,
    hasKerberos,
    hasSystemd: dice.chance(30),
    hasServiceUsers: hasHdfs && isHadoop3 && !hasKerberos && dice.chance(25),
    // Real: HBase and jobs lose the files that they closed just before a power cut.
    syncsOnClose: kind !== 'hdfs' || dice.chance(50),
    software,
    nameservices: isFederated ? ['sales', 'logs'] : ownName,
    isFederated,
    nameNodesPerService,
    isHa,
    hasControllers,
    observers: hasZooKeeper && servers > 3 && dice.chance(60) ? dice.int(1, servers - 3) : 0,
  };

  return { ...features, counts: drawCounts(dice, features, servers, managers) };
}

function drawCounts(
  dice: Dice,
  features: Omit<Shape, 'counts'>,
  servers: number,
  managers: number,
): Shape['counts'] {
  const { hasZooKeeper, hasHdfs, hasYarn, hasHBase, hasKerberos, isHa } = features;
  const nameNodes = features.nameNodesPerService * (features.isFederated ? 2 : 1);

  return {
    QuorumPeerMain: hasZooKeeper ? servers : 0,
    NameNode: nameNodes,
    DFSZKFailoverController: 0,
    JournalNode: isHa ? dice.pick([3, 3, 3, 3, 5, 1]) : 0,
    SecondaryNameNode: hasHdfs && !isHa && dice.chance(50) ? nameNodes : 0,
    DataNode: hasHdfs ? dice.int(hasHBase ? 4 : 1, 5) : 0,
    ResourceManager: managers,
    NodeManager: hasYarn ? dice.int(1, 3) : 0,
    JobHistoryServer: hasYarn ? dice.int(0, 1) : 0,
    HMaster: hasHBase ? dice.pick([1, 2, 2, 3]) : 0,
    HRegionServer: hasHBase ? dice.int(1, 3) : 0,
    KDC: hasKerberos ? 1 : 0,
    Scheduler: !hasHdfs && dice.chance(20) ? dice.int(1, 3) : 0,
  };
}

/** The cheaper kinds come more often. */
function drawKind(dice: Dice): Kind {
  const roll = dice.int(1, 100);
  if (roll <= 30) return 'zookeeper';
  if (roll <= 70) return 'hdfs';
  if (roll <= 84) return 'yarn';
  return roll <= 98 ? 'hbase' : 'full';
}

function drawSoftware(dice: Dice, hasHdfs: boolean, hasHBase: boolean): Shape['software'] {
  const software: Shape['software'] = {};
  const hadoop2 = hasHBase ? [] : ['2.7.7', '2.10.2'];
  if (hasHdfs && dice.chance(40))
    software.hadoop = dice.pick([...hadoop2, '3.1.4', '3.4.3', '3.5.0']);
  if (hasHBase && dice.chance(30)) software.hbase = '2.6.4-hadoop3';
  return software;
}
