/** The beans of a NameNode at `/jmx`. */

import { type Bean, metricsBean, rpcActivity } from '../../../hadoop-common/api.ts';
import type { NameNodeParts } from '../server/parts.ts';
import { activityBean, journalChannels } from './activity-beans.ts';
import { nameNodeInfo } from './name-node-info.ts';
import { blockGroupsState, namesystemMetrics, namesystemState } from './namesystem-beans.ts';

/** The name of the RPC server in its bean. */
const RPC_NAME = 'ClientNamenodeProtocol';
const PREFIX = 'Hadoop:service=NameNode,name=';
const FSNAMESYSTEM = 'org.apache.hadoop.hdfs.server.namenode.FSNamesystem';
const NAMESYSTEM = { name: 'FSNamesystem', counters: ['ExpiredHeartbeats'] };

/** Returns no beans until the image is loaded. */
export function nameNodeBeans(parts: NameNodeParts): readonly Bean[] {
  if (parts.context.state === 'initializing') return [];

  const bean = (name: string, modelerType: string, attributes: Bean['attributes']): Bean => ({
    name: `${PREFIX}${name}`,
    modelerType,
    attributes,
  });

  return [
    metricsBean(`${PREFIX}FSNamesystem`, NAMESYSTEM, () => namesystemMetrics(parts)),
    bean('NameNodeStatus', 'org.apache.hadoop.hdfs.server.namenode.NameNode', () => status(parts)),
    bean('NameNodeInfo', FSNAMESYSTEM, () => nameNodeInfo(parts)),
    bean('FSNamesystemState', FSNAMESYSTEM, () => namesystemState(parts)),
    bean('ECBlockGroupsState', FSNAMESYSTEM, () => blockGroupsState(parts)),
    activityBean(parts),
    ...parts.rpcServers.map((server) => rpcActivity('NameNode', RPC_NAME, server)),
    ...journalChannels(parts),
  ];
}

function status({ core, context }: NameNodeParts) {
  const { host, port } = core.node.rpc;
  return {
    State: context.state,
    NNRole: 'NameNode',
    HostAndPort: `${host}:${port}`,
    SecurityEnabled: false,
    LastHATransitionTime: context.lastTransitionMs,
    BytesWithFutureGenerationStamps: core.namesystem.blocks.safeMode.bytesInFuture,
    SlowPeersReport: null,
    SlowDisksReport: null,
  };
}
