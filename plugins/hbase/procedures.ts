/** How an operator restarts, adds and removes masters and RegionServers. */

import type { ClusterPlan, HostPlan, Procedure, Rollout } from '../../core/plugin/index.ts';
import {
  hostsWith,
  plannedKeys,
  refuseKeys,
  settingsReadBy,
  withTicket,
} from '../hadoop-common/api.ts';
import { isSecured } from '../hdfs-ha/api.ts';

const MASTER = 'HMaster';
const SERVER = 'HRegionServer';
const FILES = ['hbase-site.xml', 'hbase-env.sh'];
const LOGIN = ['hbase.master.keytab.file', 'hbase.master.kerberos.principal'] as const;

const master: Procedure = {
  stoppedWith: 'hbase-daemon.sh stop master',
  reads: settingsReadBy(MASTER, ...FILES),
  refuses: refuseKeys([
    /^(hbase\.(rootdir|wal\.dir)|zookeeper\.znode\.parent)$/,
    'the stored tables would have to move',
  ]),
  checks(host, cluster) {
    const others = hostsWith(MASTER, cluster).filter(
      (other) => other.name !== host.name && clusterOf(other) === clusterOf(host),
    );
    return shellPrints('status', `1 active master, ${others.length} backup`, host, cluster);
  },
  group: clusterOf,
  add: (host, rollout) => start(host, MASTER, rollout),
  remove: ({ name }, rollout) =>
    rollout.step(`Stop ${MASTER} on ${name}`, [rollout.stop(name, MASTER)]),
};

const server: Procedure = {
  stoppedWith: 'hbase-daemon.sh stop regionserver',
  reads: settingsReadBy(SERVER, ...FILES),
  checks: (host, cluster) => shellPrints("status 'simple'", `^ *${host.name}:`, host, cluster),
  group: clusterOf,
  restart(host, rollout) {
    const { name } = host;
    const commands =
      hostsWith(SERVER, rollout.cluster).length > 1
        ? [gracefully('restart', host, rollout)]
        : [rollout.stop(name, SERVER), rollout.start(name, SERVER)];
    rollout.step(`Restart ${SERVER} on ${name}`, [...commands, ...rollout.checks(name, SERVER)]);
  },
  add: (host, rollout) => start(host, SERVER, rollout),
  remove: (host, rollout) =>
    rollout.step(`Stop ${SERVER} on ${host.name}`, [gracefully('stop', host, rollout)]),
};

export const procedures = { [MASTER]: master, [SERVER]: server };

/** Returns the `graceful_stop.sh` step, which unloads a RegionServer's regions and reloads them after a restart. */
function gracefully(is: 'restart' | 'stop', host: HostPlan, { cluster }: Rollout) {
  const line = `graceful_stop.sh ${is === 'restart' ? '--restart --reload ' : ''}${host.name}`;
  return { host: host.name, run: asAdmin(line, host, cluster), effect: { role: SERVER, is } };
}

function start({ name }: HostPlan, role: string, rollout: Rollout): void {
  const commands = [rollout.start(name, role), ...rollout.checks(name, role)];
  rollout.step(`Start ${role} on ${name}`, commands);
}

function shellPrints(command: string, pattern: string, host: HostPlan, cluster: ClusterPlan) {
  const line = `echo "${command}" | hbase shell -n | grep -q '${pattern}'`;
  return [{ host: host.name, run: asAdmin(line, host, cluster) }];
}

function clusterOf(host: HostPlan): string | undefined {
  return plannedKeys(host).get('zookeeper.znode.parent');
}

function asAdmin(line: string, host: HostPlan, cluster: ClusterPlan): string {
  return isSecured(cluster) ? withTicket(host, LOGIN, line) : line;
}
