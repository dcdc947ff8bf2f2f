/** The JMX beans of a ResourceManager. A standby exposes them too, with all metrics at 0. */

import { json } from '../../../../core/stdlib/java/index.ts';
import {
  type Bean,
  type DaemonProcess,
  DEFAULT_RACK,
  metricsBean,
  VERSION,
} from '../../../hadoop-common/api.ts';
import { addressOfRM } from '../../client/rm-addresses.ts';
import type { NodeReport } from '../../records/node.ts';
import { NO_RESOURCES } from '../../records/resource.ts';
import { isNodeLive } from '../nodes.ts';
import type { ClusterView } from './cluster-view.ts';

import { queueBeans } from './queue-beans.ts';

const PREFIX = 'Hadoop:service=ResourceManager,name=';
const CLASSES = 'org.apache.hadoop.yarn.server.resourcemanager.';

export function resourceManagerBeans(process: DaemonProcess, view: ClusterView): readonly Bean[] {
  const { sys } = process;
  const scheduler = view.active?.context.scheduler;

  const info = (name: string, attributes: Bean['attributes']): Bean => ({
    name: `${PREFIX}${name}`,
    modelerType: `${CLASSES}${name}`,
    attributes,
  });

  return [
    metricsBean(`${PREFIX}ClusterMetrics`, { name: 'ClusterMetrics' }, () =>
      clusterMetrics(sys.host.name, view),
    ),
    ...queueBeans(sys.host.name, view.settings.queues, scheduler),
    info('RMNMInfo', () => {
      const live = nodesOf(view).filter(isNodeLive);
      return { LiveNodeManagers: json(live.map(liveNode)) };
    }),
    info('RMInfo', () => {
      const { host, port } = addressOfRM(process.conf, 'yarn.resourcemanager.address', view.id);
      return { State: view.state, SecurityEnabled: false, HostAndPort: `${host}:${port}` };
    }),
    ...view.rpcActivity,
  ];
}

const nodesOf = ({ active }: ClusterView) => active?.context.nodes.reports() ?? [];

function clusterMetrics(hostName: string, view: ClusterView) {
  const nodes = nodesOf(view);
  const count = (state: string) => nodes.filter((node) => node.state === state).length;
  const { memoryMb, vcores } = view.active?.context.scheduler.clusterResource ?? NO_RESOURCES;

  return {
    'tag.ClusterMetrics': 'ResourceManager',
    'tag.Context': 'yarn',
    'tag.Hostname': hostName,
    CapabilityMB: memoryMb,
    CapabilityVirtualCores: vcores,
    NumActiveNMs: count('RUNNING'),
    NumDecommissionedNMs: count('DECOMMISSIONED'),
    NumDecommissioningNMs: count('DECOMMISSIONING'),
    NumLostNMs: count('LOST'),
    NumRebootedNMs: count('REBOOTED'),
    NumShutdownNMs: count('SHUTDOWN'),
    NumUnhealthyNMs: count('UNHEALTHY'),
  };
}

function liveNode(node: NodeReport): object {
  const { capability, nodeId, used } = node;
  return {
    HostName: nodeId.slice(0, nodeId.indexOf(':')),
    Rack: node.rack ?? DEFAULT_RACK,
    State: node.state,
    NodeId: nodeId,
    NodeHTTPAddress: node.httpAddress,
    LastHealthUpdate: node.lastHealthUpdate,
    HealthReport: node.healthReport,
    NodeManagerVersion: VERSION,
    NumContainers: node.containers,
    UsedMemoryMB: used.memoryMb,
    AvailableMemoryMB: capability.memoryMb - used.memoryMb,
  };
}
