/**
 * The stages of HDFS with high availability, as shell commands: `formatted` formats the
 * storages and stops all daemons; `running` starts everything, JournalNodes before NameNodes.
 */

import type { ClusterPlan, FileTree, HostPlan } from '../../core/plugin/index.ts';
import { asAccount } from '../../core/plugin/internal.ts';
import {
  defaultConfFiles,
  EMPTY_SITE_XML,
  hostsOf,
  jarFile,
  runOnEach,
  type Steps,
  scriptFile,
  scriptFiles,
  usersProfile,
} from '../hadoop-common/api.ts';
import { ensembleStarted } from '../zookeeper/api.ts';
import { homeDirectorySteps, sharedDirectorySteps } from './account-directories.ts';
import { observersOf } from './observers.ts';
import { type PlannedNameservice, plannedNameservices, superuserOf } from './placement.ts';
import { asSuperuser, isSecured } from './planned-superuser.ts';
import { formerScripts } from './scripts/former-scripts.ts';
import { sbinScripts } from './scripts/sbin-scripts.ts';

const SCRIPTS = [
  ...['start-dfs.sh', 'stop-dfs.sh', 'start-all.sh', 'stop-all.sh'],
  ...Object.keys({ ...formerScripts, ...sbinScripts }),
];

export const FILES: FileTree = {
  ...scriptFiles('hdfs'),
  ...Object.fromEntries(SCRIPTS.map((name) => [`sbin/${name}`, scriptFile(name)])),
  'etc/hadoop/hdfs-site.xml': EMPTY_SITE_XML,
  [jarFile('hdfs/hadoop-hdfs')]: '',
  [jarFile('hdfs/hadoop-hdfs-client')]: '',
};

const DAEMONS = ['NAMENODE', 'DATANODE', 'SECONDARYNAMENODE', 'JOURNALNODE', 'ZKFC'];

export function configured(host: HostPlan, cluster: ClusterPlan): FileTree {
  const users = DAEMONS.map((daemon) => `HDFS_${daemon}_USER`);
  return {
    ...defaultConfFiles(host, cluster, 'DataNode', users),
    ...usersProfile(host, 'hdfs', users),
  };
}

/** The first NameNode of each is formatted and may be made active, so observers come last. */
function nameservicesToStart(cluster: ClusterPlan): PlannedNameservice[] {
  const observers = observersOf(cluster);
  const rank = (host: string) => Number(observers.includes(host));
  return plannedNameservices(cluster)
    .filter(({ nameNodes }) => nameNodes.length > 0)
    .map((service) => ({
      ...service,
      nameNodes: service.nameNodes.toSorted((a, b) => rank(a.host) - rank(b.host)),
    }));
}

/** Formats empty disks, so that all NameNodes have the same namespace. */
export function formatted(cluster: ClusterPlan): Steps {
  const services = nameservicesToStart(cluster);
  if (services.length === 0) return [];
  const servers = hostsOf(cluster, 'QuorumPeerMain');
  const journals = hostsOf(cluster, 'JournalNode');
  const isOnlyNameservice = services.length === 1;
  return [
    ...ensembleStarted(cluster),
    ...runOnEach(journals, 'hdfs --daemon start journalnode'),
    ...services.flatMap((service) => formatNameservice(service, isOnlyNameservice)),
    ...runOnEach(journals, 'hdfs --daemon stop journalnode'),
    ...runOnEach(servers, asAccount(cluster, 'zookeeper', 'zkServer.sh stop')),
  ];
}

/** Steps that format one nameservice. Federated nameservices get the same cluster id, as they share DataNodes. */
function formatNameservice(
  { isAutomatic, nameNodes }: PlannedNameservice,
  isOnlyNameservice: boolean,
) {
  const [first, ...others] = nameNodes;
  if (!first) return [];
  const clusterId = isOnlyNameservice ? '' : ' -clusterid CID-quorate';
  const standbys = others.map(({ host }) => host);
  return [
    ...(isAutomatic ? [{ host: first.host, run: 'hdfs zkfc -formatZK -nonInteractive' }] : []),
    { host: first.host, run: `hdfs namenode -format -nonInteractive${clusterId}` },
    ...(standbys.length === 0 ? [] : bootstrapSteps(first.host, standbys)),
  ];
}

/** Steps that bootstrap the standby NameNodes from the first NameNode. */
function bootstrapSteps(first: string, standbys: readonly string[]): Steps {
  return [
    { host: first, run: 'hdfs --daemon start namenode' },
    { expect: { role: 'NameNode', host: first, is: 'standby' }, within: '60s' },
    ...runOnEach(standbys, 'hdfs namenode -bootstrapStandby -nonInteractive'),
    { host: first, run: 'hdfs --daemon stop namenode' },
  ];
}

/** Steps that start a formatted cluster and wait until each nameservice has an active NameNode. */
export function running(cluster: ClusterPlan): Steps {
  const services = nameservicesToStart(cluster);
  if (services.length === 0) return [];

  const observers = observersOf(cluster);
  const nameNodes = services
    .flatMap(({ nameNodes: members }) => members.map(({ host }) => host))
    .filter((host) => !observers.includes(host));
  const dataNodes = hostsOf(cluster, 'DataNode');
  const isOnlyNameservice = services.length === 1;
  const inEachPool = isOnlyNameservice ? {} : { ready: true };

  return [
    ...runOnEach(dataNodes, 'hdfs --daemon start datanode'),
    ...runOnEach(nameNodes, 'hdfs --daemon start namenode'),
    ...runOnEach(observers, 'hdfs --daemon start namenode -observer'),
    ...runOnEach(hostsOf(cluster, 'DFSZKFailoverController'), 'hdfs --daemon start zkfc'),
    ...runOnEach(hostsOf(cluster, 'SecondaryNameNode'), 'hdfs --daemon start secondarynamenode'),
    ...services.flatMap((service) => activationSteps(cluster, service, isOnlyNameservice)),
    {
      expect: [
        { count: 'active NameNode', is: services.length },
        { count: 'standby NameNode', is: nameNodes.length - services.length },
        ...observers.map((host) => ({ role: 'NameNode', host, is: 'observer' })),
      ],
      within: '60s',
    },
    ...(dataNodes.length === 0
      ? []
      : [
          {
            expect: { role: 'DataNode', host: dataNodes, is: 'serving', ...inEachPool },
            within: '60s',
          },
        ]),
    ...sharedDirectorySteps(cluster, ['/tmp']),
    ...homeDirectorySteps(cluster, 'root'),
  ];
}

/** Steps that make one NameNode active by command, for an HA nameservice without automatic failover. */
function activationSteps(
  cluster: ClusterPlan,
  { id, isAutomatic, nameNodes }: PlannedNameservice,
  isOnlyNameservice: boolean,
): Steps {
  const [first, second] = nameNodes;
  if (!first || !second || isAutomatic) return [];

  const where = isOnlyNameservice ? '' : ` -ns ${id}`;
  const command = `hdfs haadmin${where} -transitionToActive ${first.id}`;
  const plan = cluster.hosts.find(({ name }) => name === first.host)!;
  const user = superuserOf(cluster);
  const named = user === 'root' ? command : `HADOOP_USER_NAME=${user} ${command}`;

  return [
    ...nameNodes.map(({ host }) => ({
      expect: {
        role: 'NameNode',
        host,
        is: observersOf(cluster).includes(host) ? 'observer' : 'standby',
      },
      within: '60s',
    })),
    { host: first.host, run: isSecured(cluster) ? asSuperuser(plan, [command]) : named },
  ];
}
