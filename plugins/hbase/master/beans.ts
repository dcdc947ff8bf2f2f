/** The master's JMX beans, which report live and dead RegionServers and regions in transition. */

import { javaDouble } from '../../../core/stdlib/java/index.ts';
import type { Bean } from '../../hadoop-common/api.ts';
import { quorumOf } from '../zookeeper/zk-watcher.ts';
import type { HMaster } from './master.ts';

/** `hbase.metrics.rit.stuck.warning.threshold` */
const STUCK_MS = 60_000;

export function masterBeans(master: HMaster): readonly Bean[] {
  const bean = (sub: string, attributes: Bean['attributes']): Bean => ({
    name: `Hadoop:service=HBase,name=Master,sub=${sub}`,
    modelerType: `Master,sub=${sub}`,
    attributes,
  });
  return [
    bean('Server', () => serverAttributes(master)),
    bean('AssignmentManager', () => assignmentAttributes(master)),
  ];
}

function serverAttributes({ server, servers, assignment, clusterId, times }: HMaster) {
  const { conf, serverName, sys } = server;
  const online = servers.online();
  const regions = assignment.states.all().filter(({ state }) => state === 'OPEN').length;

  return {
    'tag.liveRegionServers': online.join(';'),
    'tag.deadRegionServers': servers.dead.join(';'),
    'tag.drainingRegionServers': servers.draining.list().join(';'),
    'tag.zookeeperQuorum': quorumOf(conf),
    'tag.serverName': serverName,
    'tag.clusterId': clusterId || undefined,
    'tag.isActiveMaster': `${times.active > 0}`,
    'tag.Context': 'master',
    'tag.Hostname': sys.host.name,
    masterActiveTime: times.active,
    masterStartTime: Number(serverName.split(',')[2]),
    masterFinishedInitializationTime: times.initialized,
    averageLoad: online.length === 0 ? undefined : javaDouble(regions / online.length),
    numRegionServers: online.length,
    numDeadRegionServers: servers.dead.length,
    numDrainingRegionServers: servers.draining.list().length,
  };
}

function assignmentAttributes({ server, assignment }: HMaster) {
  const { sys } = server;
  const ages = assignment.states.inTransition().map(({ sinceMs }) => sys.clock.wall() - sinceMs);
  return {
    'tag.Context': 'master',
    'tag.Hostname': sys.host.name,
    ritOldestAge: Math.max(0, ...ages),
    ritCountOverThreshold: ages.filter((age) => age > STUCK_MS).length,
    ritCount: ages.length,
  };
}
