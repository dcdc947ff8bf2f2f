/** The beans of a DataNode at `/jmx`: its disks, and the state of its link to each NameNode. */

import { json } from '../../../core/stdlib/java/index.ts';
import { type Bean, metricsBean, REVISION, VERSION } from '../../hadoop-common/api.ts';
import type { DataNode } from './datanode.ts';

const PREFIX = 'Hadoop:service=DataNode,name=';
const DATASET_CLASS = 'org.apache.hadoop.hdfs.server.datanode.fsdataset.impl.FsDatasetImpl';

/** @param startedMs wall-clock time */
export function dataNodeBeans(datanode: DataNode, startedMs: number): readonly Bean[] {
  const { storage } = datanode;
  const { port } = datanode.settings.xfer;
  const own = `${PREFIX}DataNodeActivity-${datanode.hostName}-${port}`;
  const counters = Object.keys(datanode.counts);
  const work = metricsBean(own, { name: 'datanode', counters }, () => activity(datanode));
  const dataset = metricsBean(`${PREFIX}FSDatasetState`, { name: DATASET_CLASS }, () =>
    datasetState(datanode, startedMs),
  );

  const info: Bean = {
    name: `${PREFIX}DataNodeInfo`,
    modelerType: 'org.apache.hadoop.hdfs.server.datanode.DataNode',
    attributes: () => dataNodeInfo(datanode, startedMs),
  };
  return storage.volumes.length === 0 ? [work, info] : [work, dataset, info];
}

function activity({ counts, sys, xceiverCount }: DataNode) {
  const { HeartbeatsNumOps, ...others } = counts;
  return {
    'tag.SessionId': null,
    'tag.Context': 'dfs',
    'tag.Hostname': sys.host.name,
    ...others,
    DataNodeActiveXceiversCount: xceiverCount,
    HeartbeatsNumOps,
  };
}

function datasetState({ dataset, storage, sys }: DataNode, startedMs: number) {
  const dirs = storage.volumes.map(({ dir }) => dir);
  const reports = dataset.storageReports('');
  const sum = (of: (report: (typeof reports)[number]) => number) =>
    reports.reduce((total, report) => total + of(report), 0);

  return {
    'tag.Context': 'FSDatasetState',
    'tag.StorageInfo': `FSDataset{dirpath='[${dirs.join(', ')}]'}`,
    'tag.Hostname': sys.host.name,
    Capacity: sum(({ capacity }) => capacity),
    DfsUsed: sum(({ dfsUsed }) => dfsUsed),
    Remaining: sum(({ remaining }) => remaining),
    NumFailedVolumes: storage.failedVolumes,
    LastVolumeFailureDate: storage.failedVolumes > 0 ? startedMs : 0,
    EstimatedCapacityLostTotal: 0,
    CacheUsed: 0,
    CacheCapacity: 0,
    NumBlocksCached: 0,
    NumBlocksFailedToCache: 0,
    NumBlocksFailedToUnCache: 0,
  };
}

function dataNodeInfo(datanode: DataNode, startedMs: number) {
  const { settings, storage, pools } = datanode;
  const actors = pools.flatMap(({ info, links }) =>
    links.map((actor) => ({ ...actor.info, BlockPoolID: info?.blockPoolId ?? '' })),
  );
  const addresses = pools.flatMap(({ info, links }) =>
    links.map(({ address }) => [address.host, info?.blockPoolId ?? ''] as const),
  );

  return {
    Version: `${VERSION}, r${REVISION}`,
    XceiverCount: datanode.xceiverCount,
    SoftwareVersion: VERSION,
    RpcPort: `${settings.ipc.port}`,
    DataPort: `${settings.xfer.port}`,
    HttpPort: `${settings.http.port}`,
    DNStartedTimeInMillis: startedMs,
    NamenodeAddresses: json(Object.fromEntries(addresses)),
    DatanodeHostname: datanode.hostName,
    BPServiceActorInfo: json(actors),
    VolumeInfo: json(volumes(datanode)),
    ClusterId: storage.clusterId ?? null,
    SecurityEnabled: false,
    SendPacketDownstreamAvgInfo: null,
    SlowDisks: null,
  };
}

function volumes({ dataset, pools, settings, storage }: DataNode): object {
  const blocks = pools.flatMap(({ info }) => (info ? dataset.report(info.blockPoolId) : []));
  const reports = dataset.storageReports('');
  const described = storage.volumes.map(({ dir, storageId }) => {
    const own = blocks.filter((report) => report.storageId === storageId);
    const space = reports.find((report) => report.storageId === storageId);
    const state = {
      numBlocks: own.reduce((sum, report) => sum + report.blocks.length, 0),
      usedSpace: space?.dfsUsed,
      freeSpace: space?.remaining,
      reservedSpace: settings.reservedBytes,
      storageType: 'DISK',
    };
    return [dir, state] as const;
  });
  return Object.fromEntries(described);
}
