/**
 * The znodes of HDFS, YARN and HBase, with their readers and the effect of their deletion. This is the source of
 * docs/reference/znodes.md. test/real/znodes.long.test.ts demands that real runs delete each, and that clusters have no others.
 */

import { code, filledIn, table } from './markdown.ts';

export interface Znode {
  /** Includes everything below it that has no entry of its own. `*` stands for one name. */
  readonly path: string;
  readonly holds: string;
  /** The daemons that read it. For a znode that no daemon reads, the one that writes it. */
  readonly daemons: readonly string[];
  readonly read: string;
  /** What follows if it is deleted while these daemons run. */
  readonly running: string;
  /** What follows if it is deleted while they are down. */
  readonly down: string;
}

const ZKFC = ['DFSZKFailoverController'];
const RM = ['ResourceManager'];
const MASTER = ['HMaster'];
const SERVER = ['HRegionServer'];
const BOTH = [...MASTER, ...SERVER];

const WATCHED = 'watched';
const AT_TAKEOVER = 'when it becomes active';
const NOTHING = 'Nothing';
const MADE_AGAIN = 'It is created again';

const HDFS: readonly Znode[] = [
  {
    path: '/hadoop-ha/*',
    holds: 'the election of one nameservice',
    daemons: ZKFC,
    read: 'at the start, and in each election',
    running: 'The controllers end. The NameNodes keep their states, and nothing fails over',
    down: 'No controller starts until `hdfs zkfc -formatZK`',
  },
  {
    path: '/hadoop-ha/*/ActiveStandbyElectorLock',
    holds: 'the active NameNode; ephemeral',
    daemons: ZKFC,
    read: WATCHED,
    running: 'A new election, which either side may win',
    down: 'The next controller need not wait for the old session to expire',
  },
  {
    path: '/hadoop-ha/*/ActiveBreadCrumb',
    holds: 'the NameNode that was active last',
    daemons: ZKFC,
    read: AT_TAKEOVER,
    running:
      '**The next failover fences nobody.** Two NameNodes are active until the old one writes',
    down: 'The same',
  },
];

const STORE = '/rmstore/ZKRMStateRoot';

function storeRecord(name: string, holds: string, down = MADE_AGAIN): Znode {
  const running = 'The active one goes on';
  return { path: `${STORE}/${name}`, holds, daemons: RM, read: AT_TAKEOVER, running, down };
}

const YARN: readonly Znode[] = [
  {
    path: '/yarn-leader-election/*',
    holds: 'the election of one cluster',
    daemons: RM,
    read: 'in each election',
    running: '**All become standby**, until one is restarted',
    down: MADE_AGAIN,
  },
  {
    path: '/yarn-leader-election/*/ActiveStandbyElectorLock',
    holds: 'the active ResourceManager; ephemeral',
    daemons: RM,
    read: WATCHED,
    running: 'A new election, which either side may win',
    down: 'The next one need not wait for the old session to expire',
  },
  {
    path: '/yarn-leader-election/*/ActiveBreadCrumb',
    holds: 'the ResourceManager that was active last',
    daemons: RM,
    read: AT_TAKEOVER,
    running: 'Nothing, since the state store does the fencing',
    down: NOTHING,
  },
  {
    path: `${STORE}/RMAppRoot`,
    holds: 'applications and their attempts',
    daemons: RM,
    read: AT_TAKEOVER,
    running: 'The active one steps down at its next write. **All applications are lost**',
    down: '**All applications are lost**',
  },
  storeRecord('RMVersionNode', 'the version of the store'),
  storeRecord('EpochNode', 'the epoch in the ids of containers', 'The epochs begin again at 0'),
  storeRecord('RMDTSecretManagerRoot', 'delegation tokens and their keys', 'It is created empty'),
  storeRecord('AMRMTokenSecretManagerRoot', 'the key for ApplicationMasters', 'A new key is made'),
  storeRecord('ReservationSystemRoot', 'reservations', 'It is created empty'),
  storeRecord('ProxyCARoot', 'the certificate of the web proxy'),
];

function hbaseSwitch(name: string, of: string): Znode {
  return {
    path: `/hbase/${name}`,
    holds: `the switch of ${of}`,
    daemons: MASTER,
    read: WATCHED,
    running: '**The switch is on**',
    down: '**The switch is on**',
  };
}

function barrier(name: string, procedures: string): Znode {
  return {
    path: `/hbase/${name}`,
    holds: `${procedures} under way`,
    daemons: SERVER,
    read: 'watched from the start',
    running: `**All ${procedures} time out**, until the RegionServers are restarted`,
    down: MADE_AGAIN,
  };
}

const HBASE: readonly Znode[] = [
  {
    path: '/hbase/master',
    holds: 'the active master; ephemeral',
    daemons: BOTH,
    read: 'watched; clients read it too',
    running: 'A backup master takes over, and the old one aborts',
    down: 'The next master need not wait for the old session to expire',
  },
  {
    path: '/hbase/backup-masters',
    holds: 'the other masters; ephemeral',
    daemons: MASTER,
    read: 'for `status`',
    running: 'They are not listed, but still take over',
    down: MADE_AGAIN,
  },
  {
    path: '/hbase/rs/*',
    holds: 'a live RegionServer; ephemeral',
    daemons: MASTER,
    read: WATCHED,
    running: 'The server is declared dead, and aborts at its next report',
    down: 'The next master declares the server dead',
  },
  {
    path: '/hbase/running',
    holds: 'that the cluster is up',
    daemons: BOTH,
    read: WATCHED,
    running: '**RegionServers and backup masters stop**',
    down: MADE_AGAIN,
  },
  {
    path: '/hbase/hbaseid',
    holds: 'the id of the cluster',
    daemons: BOTH,
    read: 'at the start',
    running: 'They go on',
    down: '**Each server that starts aborts**, unless `running` is deleted too, or a backup master takes over',
  },
  {
    path: '/hbase/meta-region-server',
    holds: 'the server of `hbase:meta`',
    daemons: MASTER,
    read: 'only if its own store is new; clients read it',
    running: '**New clients find no table**, until `hbase:meta` moves or a master starts',
    down: MADE_AGAIN,
  },
  {
    path: '/hbase/namespace',
    holds: 'a copy of each namespace',
    daemons: MASTER,
    read: WATCHED,
    running: 'The namespace is listed, but **takes no new table** until a master starts',
    down: MADE_AGAIN,
  },
  {
    path: '/hbase/draining',
    holds: 'servers that get no regions',
    daemons: MASTER,
    read: WATCHED,
    running: '**They get regions again.** No server can be decommissioned until a master starts',
    down: '**They get regions again**',
  },
  hbaseSwitch('balancer', 'the balancer'),
  hbaseSwitch('normalizer', 'the normalizer'),
  hbaseSwitch('switch', 'splits and of merges'),
  hbaseSwitch('snapshot-cleanup', 'the cleanup of snapshots'),
  {
    path: '/hbase/rpc-throttle',
    holds: 'the switch of quotas',
    daemons: BOTH,
    read: 'by a master when asked, by a RegionServer at its start and when told',
    running: 'The master says that it is on. RegionServers keep the old value',
    down: '**The switch is on**',
  },
  {
    path: '/hbase/replication/peers',
    holds: 'the only copy of the peers',
    daemons: BOTH,
    read: 'at the start, and when the master reports a change',
    running: 'The peers are still listed. **Each RegionServer that restarts stops replicating**',
    down: '**Replication ends.** A peer that lacks only `peer-state` is disabled',
  },
  {
    path: '/hbase/replication/rs',
    holds: 'the logs that each server has yet to send',
    daemons: SERVER,
    read: 'when a server has died',
    running: '**The server aborts** when it has sent its next edit',
    down: '**Edits that were not sent never reach the peer**',
  },
  barrier('online-snapshot', 'snapshots of enabled tables'),
  barrier('flush-table-proc', 'flushes of tables'),
  {
    path: '/hbase/splitWAL',
    holds: 'logs to be split',
    daemons: BOTH,
    read: 'only with `hbase.split.wal.zk.coordinated`',
    running: 'Nothing, without that key',
    down: MADE_AGAIN,
  },
  {
    path: '/hbase/table',
    holds: 'a copy of the states of tables',
    daemons: MASTER,
    read: 'only written, for clients of HBase 1',
    running: 'The master warns at each change of a state',
    down: MADE_AGAIN,
  },
  {
    path: '/hbase/master-maintenance',
    holds: 'nothing',
    daemons: MASTER,
    read: 'only created',
    running: NOTHING,
    down: MADE_AGAIN,
  },
];

export const ZNODES: readonly Znode[] = [...HDFS, ...YARN, ...HBASE];

function tableOf(znodes: readonly Znode[]): string {
  const rows = znodes.map(({ path, holds, daemons, read, running, down }) => [
    code(path),
    holds,
    `${daemons.join(', ')}: ${read}`,
    running,
    down,
  ]);
  return table(['Znode', 'Holds', 'Reader', 'Deleted while it runs', 'While it is down'], rows);
}

export function znodesPage(): string {
  return filledIn('docs/reference/znodes.md', {
    hdfs: tableOf(HDFS),
    yarn: tableOf(YARN),
    hbase: tableOf(HBASE),
  });
}
