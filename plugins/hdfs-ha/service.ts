/** HDFS as `quorate assess` tries it. */

import type { ClusterPlan, Cure, HandOver, ServiceDefinition } from '../../core/plugin/index.ts';
import { Changes, commonKeys, hostsOf, rpcCures } from '../hadoop-common/door.ts';
import { hdfsKeys } from './keys/index.ts';
import { plannedNameservices } from './placement.ts';
import { asSuperuser, isSecured } from './planned-superuser.ts';

/** The chance that a lost DataNode has no replica of the clients' files. */
const CHANCE_TO_MISS = 0.005;

export const service: ServiceDefinition = {
  name: 'HDFS',
  sessionKey: 'ha.zookeeper.session-timeout.ms',
  masters: { NameNode: 'one', DFSZKFailoverController: 'one', JournalNode: 'majority' },
  workload(cluster) {
    if (hostsOf(cluster, 'NameNode').length === 0) return undefined;
    const wanted = new Changes(cluster).valueOf(hdfsKeys['dfs.replication']) ?? 1;
    const nodes = Math.max(1, hostsOf(cluster, 'DataNode').length);
    const files =
      wanted < nodes ? Math.ceil(Math.log(CHANCE_TO_MISS) / Math.log(1 - wanted / nodes)) : 1;
    // HDFS stores a file with fewer DataNodes than replicas, but refuses to append to it.
    const replicas = wanted > nodes ? nodes : undefined;
    return {
      workload: 'hdfs-ha/append',
      path: '/assess.log',
      files,
      replicas,
      every: `${2 * files}s`,
    };
  },
  handOver,
  cures,
};

/** With failover controllers, it is enough to stop the active NameNode. */
function handOver(
  { role, from, to }: HandOver,
  cluster: ClusterPlan,
): readonly unknown[] | undefined {
  // A controller leads where its NameNode does.
  if (role !== 'NameNode') return [];
  const nameservice = plannedNameservices(cluster).find(({ nameNodes }) =>
    nameNodes.some(({ host }) => host === to.name),
  );
  if (!nameservice || nameservice.isAutomatic) return undefined;
  const command = (verb: string, name: string) =>
    `hdfs haadmin -ns ${nameservice.id} ${verb} ${nameservice.nameNodes.find(({ host }) => host === name)?.id}`;
  const commands = [
    command('-transitionToStandby', from.name),
    command('-transitionToActive', to.name),
  ];
  return [
    { host: to.name, run: isSecured(cluster) ? asSuperuser(to, commands) : commands.join('\n') },
  ];
}

function cures(cluster: ClusterPlan): readonly Cure[] {
  const changes = new Changes(cluster);
  const has = (role: string) => hostsOf(cluster, role).length;
  const fencing = changes.valueOf(hdfsKeys['dfs.ha.fencing.methods']) ?? '';
  const replicas = Math.min(3, has('DataNode'));
  const servers = hostsOf(cluster, 'QuorumPeerMain');
  const isManual = has('NameNode') > 1 && has('DFSZKFailoverController') === 0;
  const quorum = commonKeys['ha.zookeeper.quorum'];
  return [
    ...rpcCures(changes),
    {
      when: /^HDFS: no recovery/,
      set:
        has('JournalNode') > 0 && !isManual && fencing !== '' && !/shell\(\S*true\)/.test(fencing)
          ? changes.to(hdfsKeys['dfs.ha.fencing.methods'], `${fencing}\nshell(/bin/true)`)
          : [],
      price:
        'The standby takes over although the old NameNode may still run. The JournalNodes reject its writes, but it may answer reads with old data.',
    },
    {
      when: /^HDFS: no recovery/,
      set:
        isManual && servers.length > 0
          ? [
              ...changes.to(hdfsKeys['dfs.ha.automatic-failover.enabled'], 'true'),
              ...(changes.valueOf(quorum) ? [] : changes.to(quorum, servers.join(','))),
            ]
          : [],
      price: 'Each NameNode needs a failover controller beside it, and `hdfs zkfc -formatZK` once.',
    },
    {
      when: /dfs\.ha\.fencing\.ssh\.connect-timeout/,
      set: changes.atMost(commonKeys['dfs.ha.fencing.ssh.connect-timeout'], 5_000),
      price: '`sshfence` gives up on a host that is slow to answer.',
    },
    {
      when: /ha\.zookeeper\.session-timeout\.ms/,
      set: changes.atMost(commonKeys['ha.zookeeper.session-timeout.ms'], 10_000),
      price: 'HDFS fails over if the failover controller pauses for 10 s.',
    },
    {
      when: /ha\.health-monitor\.rpc-timeout\.ms/,
      set: changes.atMost(commonKeys['ha.health-monitor.rpc-timeout.ms'], 20_000),
      price: 'HDFS fails over if the NameNode pauses for 20 s, as in a long garbage collection.',
    },
    {
      when: /dfs\.client\.socket-timeout/,
      set: [
        ...changes.atMost(hdfsKeys['dfs.client.socket-timeout'], 10_000),
        ...changes.to(hdfsKeys['dfs.namenode.avoid.read.stale.datanode'], 'true'),
        ...changes.to(hdfsKeys['dfs.namenode.avoid.write.stale.datanode'], 'true'),
      ],
      price:
        'Readers and writers leave a DataNode that is silent for 10 s, also if it is only busy.',
    },
    {
      when: /Failed to replace a bad datanode/,
      set: changes.to(
        hdfsKeys['dfs.client.block.write.replace-datanode-on-failure.best-effort'],
        'true',
      ),
      price: 'A writer goes on with fewer replicas if no other DataNode is left.',
    },
    {
      when: /^HDFS: (no recovery|data lost)/,
      set:
        changes.valueOf(hdfsKeys['dfs.replication']) === 1 && replicas > 1
          ? changes.to(hdfsKeys['dfs.replication'], String(replicas))
          : [],
      price: `New files take ${replicas} times the space. Old ones need \`hdfs dfs -setrep\`.`,
    },
    {
      when: /data lost/,
      set: changes.to(hdfsKeys['dfs.datanode.synconclose'], 'true'),
      price: 'Closing a file waits for the disks.',
    },
  ];
}
