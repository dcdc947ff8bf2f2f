/** The beans of a NodeManager: its containers. */

import { type Bean, metricsBean, type RpcServer, rpcActivity } from '../../../hadoop-common/api.ts';
import { type Resource, subtractResources, sumResources } from '../../records/resource.ts';
import type { ContainerManager } from '../container-manager.ts';

const GIGABYTE_MB = 1_024;

const NODE = {
  name: 'NodeManagerMetrics',
  counters: ['ContainersCompleted', 'ContainersFailed', 'ContainersKilled', 'ContainersLaunched'],
};

export interface Node {
  readonly hostName: string;
  readonly resource: Resource;
  readonly containers: ContainerManager;
  readonly server: RpcServer;
  readonly localizer: RpcServer;
}

export function nodeManagerBeans(node: Node): readonly Bean[] {
  const { containers, hostName, localizer, resource, server } = node;
  const own = metricsBean('Hadoop:service=NodeManager,name=NodeManagerMetrics', NODE, () => {
    const live = containers.live;
    const allocated = sumResources(live.map(({ container }) => container.resource));
    const available = subtractResources(resource, allocated);

    return {
      'tag.Context': 'yarn',
      'tag.Hostname': hostName,
      AllocatedContainers: live.length,
      AllocatedGB: Math.ceil(allocated.memoryMb / GIGABYTE_MB),
      AllocatedVCores: allocated.vcores,
      ApplicationsRunning: containers.runningApplications.length,
      AvailableGB: Math.floor(available.memoryMb / GIGABYTE_MB),
      AvailableVCores: available.vcores,
      ContainersCompleted: containers.counts.completed,
      ContainersFailed: containers.counts.failed,
      ContainersKilled: containers.counts.killed,
      ContainersLaunched: containers.counts.launched,
      ContainersRunning: live.filter(({ isRunning }) => isRunning).length,
    };
  });

  return [
    own,
    rpcActivity('NodeManager', 'ContainerManagementProtocolService', server),
    rpcActivity('NodeManager', 'LocalizationProtocolService', localizer),
  ];
}
