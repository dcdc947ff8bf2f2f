/** What the running daemons of HBase publish about themselves and each other. Masters are listed only in ZooKeeper. */

import type {
  Assumption,
  DaemonFacts,
  Member,
  PublishedHints,
  PublishedKey,
  WebDaemon,
} from '../../core/plugin/internal.ts';
import {
  optionsLine,
  systemProperty,
  textOf,
  writtenKeys,
  zooKeeperMembers,
} from '../hadoop-common/api.ts';
import { OWN_BUILD } from './releases.ts';
import { assume } from './wordings.ts';

const MASTER = 'name=Master,sub=Server';
const REGION_SERVER = 'name=RegionServer,sub=Server';
/** `m1,16020,1700000000000` */
const SERVER_NAME = /([\w.-]+),(\d+),\d+/g;
/** The web port of a daemon is this far above its RPC port by default. */
const INFO_OFFSET = 10;
const RETRIES = 'hbase.client.retries.number';
const DEFAULT_RETRIES = 15;
const DEFAULT_MULTIPLIER = 3;

export const masterPages: PublishedHints = {
  beans: [`Hadoop:service=HBase,${MASTER}`],
  async read(daemon) {
    const server = daemon.bean(MASTER);

    const workers = (list: string, state: Member['state']) =>
      [...textOf(server, list).matchAll(SERVER_NAME)].map(([, host = '', port]): Member => {
        // A master overwrites `hbase.regionserver.info.port` with its own port.
        const at = { scheme: daemon.address.scheme, port: Number(port) + INFO_OFFSET };
        return { role: 'HRegionServer', host, state, at };
      });

    const { members, assumptions } = await masters(daemon);
    const all = [
      ...workers('tag.liveRegionServers', 'alive'),
      ...workers('tag.deadRegionServers', 'dead'),
      ...members,
    ];
    return { ...ownFacts(daemon, MASTER, 'HBASE_MASTER_OPTS'), members: all, assumptions };
  },
};

export const regionServerPages: PublishedHints = {
  beans: [`Hadoop:service=HBase,${REGION_SERVER}`],
  read: async (daemon) => ({
    ...ownFacts(daemon, REGION_SERVER, 'HBASE_REGIONSERVER_OPTS'),
    ...(await masters(daemon)),
  }),
};

function ownFacts(daemon: WebDaemon, bean: string, variable: string): DaemonFacts {
  const version = writtenKeys(daemon.plan).get('hbase.defaults.for.version');
  // A plain version is Apache's build for Hadoop 2, unless somebody has built it with a newer client.
  const hasHadoop3 = /hadoop-common-3\./.test(systemProperty(daemon, 'java.class.path') ?? '');
  return {
    host: textOf(daemon.bean(bean), 'tag.serverName').split(',')[0],
    version: hasHadoop3 && /^\d+\.\d+\.\d+$/.test(version ?? '') ? version + OWN_BUILD : version,
    scripts: { 'hbase-env.sh': optionsLine(daemon, variable) },
  };
}

async function masters({
  plan,
  ask,
  address,
}: WebDaemon): Promise<{ members: Member[]; assumptions: Assumption[] }> {
  const keys = writtenKeys(plan);
  const parent = keys.get('zookeeper.znode.parent') ?? '/hbase';
  const port = Number(
    keys.get('hbase.master.info.port.orig') ?? keys.get('hbase.master.info.port') ?? 16_010,
  );

  for (const { host, at } of zooKeeperMembers(plan)) {
    const server = { ...at!, host: host === 'localhost' ? address.host : host };
    const backups = await ask(server, { kind: 'children', text: `${parent}/backup-masters` });
    if (typeof backups !== 'string') continue;

    const active = await ask(server, { kind: 'data', text: `${parent}/master` });
    const names = [
      ...activeMaster(typeof active === 'string' ? active : ''),
      ...[...backups.matchAll(SERVER_NAME)].map(([, name = '']) => name),
    ];

    return {
      members: names.map((name) => ({
        role: 'HMaster',
        host: name,
        at: { scheme: address.scheme, port },
      })),
      assumptions: [],
    };
  }

  const statement = assume('unknown-backup-masters', { parent });
  return {
    members: [],
    assumptions: [
      {
        ...statement,
        affects: { verdicts: 'losses', roles: ['HMaster'] },
        supply: 'a way to ZooKeeper, or the configuration files',
      },
    ],
  };
}

/** The znode ends with a protobuf message that starts with the host's name, after its length. */
function activeMaster(data: string): string[] {
  const [, length = '', rest = ''] = /PBUF\n.\n(.)(.*)/s.exec(data) ?? [];
  return rest === '' ? [] : [rest.slice(0, length.charCodeAt(0))];
}

/** A server multiplies the retries of its own client, and publishes the product. */
export function keysBeforeStart(
  keys: ReadonlyMap<string, string>,
  setByProgram: readonly string[],
): PublishedKey[] {
  const multiplier = Number(
    keys.get('hbase.client.serverside.retries.multiplier') ?? DEFAULT_MULTIPLIER,
  );
  const retries = Number(keys.get(RETRIES)) / multiplier;
  const isChanged =
    setByProgram.includes(RETRIES) && Number.isInteger(retries) && retries !== DEFAULT_RETRIES;
  return isChanged ? [{ key: RETRIES, value: `${retries}`, from: 'hbase-site.xml' }] : [];
}
