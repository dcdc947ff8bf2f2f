/** `zookeeper`: `QuorumPeerMain`, `zkServer.sh`, `zkCli.sh`, checks, faults and invariants. */

import { definePlugin } from '../../core/plugin/index.ts';
import { withQueries } from '../../core/plugin/internal.ts';
import { CONTENTS_HOOK, ZOOKEEPER_METHODS } from '../../core/plugin/zookeeper-engine.ts';
import { JVM_EXIT_DELAY } from '../../core/stdlib/java/index.ts';
import { advice } from './advice.ts';
import { ARCHIVE_NAME, archiveTree } from './archive.ts';
import { ensembleOf } from './ensembles.ts';
import { events } from './events.ts';
import { znode } from './expectations/znode.ts';
import { failureModes } from './failure-modes.ts';
import { expireSession } from './faults/expire-session.ts';
import { tellContents } from './faults/tell-contents.ts';
import { importing, missingConf, namedHosts } from './importing.ts';
import { installedFiles, startEnsembleSteps, systemTools } from './install.ts';
import { invariants } from './invariants/index.ts';
import { withoutLeader } from './measures/without-leader.ts';
import { membership } from './membership.ts';
import { procedures } from './procedures.ts';
import { ZOOKEEPER_COMMANDS } from './programs.ts';
import { QUERIES } from './queries.ts';
import { votersInReach } from './quorum.ts';
import { quorumPeerMain } from './quorum-peer-main.ts';
import { redundancy } from './redundancy.ts';
import { releases } from './releases.ts';
import { service } from './service.ts';
import { serving } from './serving.ts';
import { storms } from './storms.ts';
import { tlsSettings } from './tls-settings.ts';
import { unlistedServer } from './unlisted-server.ts';
import { defaultZooCfg, wiring } from './wiring.ts';
import { counters } from './workloads/counters.ts';
import { idle } from './workloads/idle.ts';
import { sessions } from './workloads/sessions.ts';
import { attempt, target } from './write-attempt.ts';
import { writes } from './writes.ts';
import {
  adminPort,
  clientPort,
  ensembleKey,
  environmentFiles,
  runsServer,
  serverId,
  serverPorts,
  zooCfg,
} from './zoo-cfg.ts';

export default definePlugin({
  name: 'zookeeper',
  summary: 'ZooKeeper servers and their command-line tools',
  calls: { zookeeper: ZOOKEEPER_METHODS },
  version: '1.0.0',
  releases,
  configuration: { 'zoo.cfg': zooCfg, ...environmentFiles },
  namedHosts,
  missingConf,
  importing,
  events,
  roles: {
    QuorumPeerMain: {
      summary: quorumPeerMain.summary,
      aliases: ['zookeeper'],
      initScript: 'zookeeper-server',
      isServed: true,
      serving,
      startedWith: 'zkServer.sh start',
      account: 'zookeeper',
      states: ['looking', 'read-only', 'leader', 'follower', 'observer', 'standalone'],
      next: {
        looking: ['read-only', 'leader', 'follower', 'observer'],
        'read-only': ['leader', 'follower', 'observer'],
        leader: ['looking'],
        follower: ['looking'],
        observer: ['looking'],
      },
      standing: { looking: 'seeks', 'read-only': 'seeks', leader: 'leads', standalone: 'leads' },
      electorate: ensembleKey,
      group: ensembleOf,
      quorum: votersInReach,
      membership,
      joins: { master: 'QuorumPeerMain', by: 'rank' },
      rankIs: 'epoch',
      jvm: true,
      startup: quorumPeerMain.startup,
      exitDelay: JVM_EXIT_DELAY,
      hooks: { [CONTENTS_HOOK]: 'records the changes that each transaction makes' },
      runsOn: runsServer,
      decidedBy: 'entries such as `server.1: m1:2888:3888` in `zoo.cfg`',
      port: clientPort,
      ports: serverPorts,
      webPort: adminPort,
      tls: tlsSettings,
      id: (host) => serverId(host)?.toString(),
      main: quorumPeerMain.main,
    },
  },
  commands: withQueries(
    QUERIES,
    Object.fromEntries(ZOOKEEPER_COMMANDS.map((command) => [command.name, command])),
  ),
  faults: { 'expire-session': expireSession, 'tell-contents': tellContents },
  expectations: { znode },
  invariants,
  advice: { ...advice, 'unlisted-server': unlistedServer },
  service,
  writes: { ...writes, attempt, target },
  redundancy,
  storms,
  procedures,
  failureModes,
  workloads: { counters, sessions, idle },
  measures: { 'without-leader': withoutLeader },
  archives: { [ARCHIVE_NAME]: archiveTree() },
  image: { bare: systemTools, configured: installedFiles },
  running: startEnsembleSteps,
  conf: defaultZooCfg,
  wiring,
  routineErrors: ['only one server specified', 'running in standalone mode', 'Suggested leader: '],
});
