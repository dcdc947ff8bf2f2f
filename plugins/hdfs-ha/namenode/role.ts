/** The role `NameNode`: which hosts run one, and its address for clients. */

import type { HostPlan } from '../../../core/plugin/index.ts';
import { memoize } from '../../../core/plugin/internal.ts';
import { daemon, JavaException, plannedKeys } from '../../hadoop-common/api.ts';
import { journalsInReach } from '../../journalnode/api.ts';
import { HDFS_FILES } from '../keys/index.ts';
import { MUTANTS } from '../mutants.ts';
import {
  hasOwnNameNode,
  httpBindAddress,
  NAMENODE_RPC_PORT,
  nameNodeAddress,
  ownNameNodeId,
  ownNameserviceId,
  plannedHostMatcher,
} from '../nameservices.ts';
import { NAMENODE_LOGGER } from './server/assemble.ts';
import { nameNodeLogin } from './startup/kerberos-login.ts';
import { printHelpIfRequested, runNameNode } from './startup/main.ts';

type Host = Omit<HostPlan, 'roles'>;

export const nameNode = daemon({
  name: 'NameNode',
  command: 'hdfs namenode',
  logger: NAMENODE_LOGGER,
  sites: HDFS_FILES,
  logsPauses: true,
  summary:
    'stores the HDFS namespace; one NameNode is active, and the others are standbys or observers',
  states: ['initializing', 'standby', 'active', 'observer'],
  next: {
    initializing: ['standby', 'active', 'observer'],
    standby: ['active', 'observer'],
    active: ['standby'],
    observer: ['standby'],
  },
  standing: { initializing: 'seeks', active: 'leads' },
  group: (host) => nameserviceOf(host),
  quorum: journalsInReach,
  rankIs: 'epoch',
  startup: { minMs: 900, maxMs: 1_400 },
  hooks: Object.fromEntries(
    Object.entries(MUTANTS).map(([name, about]) => [`mutant:${name}`, about]),
  ),
  runsOn: (host) => hasOwnNameNode(plannedKeys(host, HDFS_FILES), plannedHostMatcher(host)),
  decidedBy:
    '`fs.defaultFS: hdfs://m1:8020` in `core-site.xml`, or `dfs.namenode.rpc-address` in `hdfs-site.xml`',
  port: (host) =>
    known(() => {
      const { nameserviceId, id } = ownIds(host);
      return nameNodeAddress(plannedKeys(host, HDFS_FILES), nameserviceId, id)?.port;
    }) ?? NAMENODE_RPC_PORT,
  webPort: (host) =>
    known(() => {
      const { nameserviceId, id } = ownIds(host);
      return httpBindAddress(plannedKeys(host, HDFS_FILES), nameserviceId, id).port;
    }),
  id: (host) => known(() => ownIds(host).id),
  answer: printHelpIfRequested,
  login: nameNodeLogin,
  start: runNameNode,
  failed: ({ log }, why) => log.error(NAMENODE_LOGGER, 'Failed to start namenode.', why),
});

export const nameserviceOf = memoize((host: HostPlan) => known(() => ownIds(host).nameserviceId));

function ownIds(host: Host) {
  const conf = plannedKeys(host, HDFS_FILES);
  const nameserviceId = ownNameserviceId(conf, plannedHostMatcher(host));
  const id = nameserviceId && ownNameNodeId(conf, nameserviceId, plannedHostMatcher(host));
  return { nameserviceId, id };
}

/** Runs `read`, and returns undefined if the configuration is ambiguous. The NameNode reports that at startup. */
function known<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof JavaException) return undefined;
    throw error;
  }
}
