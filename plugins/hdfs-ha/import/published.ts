/** What the running daemons of HDFS publish about themselves and each other. */

import type { HostPlan } from '../../../core/plugin/index.ts';
import type {
  Assumption,
  Member,
  PublishedHints,
  WebDaemon,
} from '../../../core/plugin/internal.ts';
import {
  hostOf,
  isLocal,
  jsonOf,
  optionsLine,
  portIn,
  systemProperty,
  textOf,
  webAddress,
  writtenKeys,
} from '../../hadoop-common/api.ts';
import { journalServersIn } from '../../journalnode/api.ts';
import { nameNodeAddress, nameNodeIds, ownNameserviceIds } from '../nameservices.ts';
import { assume } from './wordings.ts';

const POLICY = 'dfs.http.policy';
const NAME_NODE_PORTS = { http: 9870, https: 9871 };
const JOURNAL_PORTS = { http: 8480, https: 8481 };
const SECONDARY_PORTS = { http: 9868, https: 9869 };

interface DataNodeEntry {
  readonly infoAddr?: string;
  readonly infoSecureAddr?: string;
  readonly xferaddr?: string;
  readonly location?: string;
  readonly adminState?: string;
  readonly decommissioned?: boolean;
}

/** The NameNodes, failover controllers and JournalNodes that the keys of any daemon name. */
export function hdfsMembers(plan: HostPlan): Member[] {
  const keys = writtenKeys(plan);
  // A daemon that has not loaded the files of HDFS cannot tell a nameservice from a host.
  if (keys.get('dfs.replication') === undefined && !/:\d+/.test(keys.get('fs.defaultFS') ?? ''))
    return [];

  return orUnnamed(ownNameserviceIds(keys)).flatMap((service) =>
    orUnnamed(nameNodeIds(keys, service)).flatMap((id) => membersOfNameNode(plan, service, id)),
  );
}

/** Without a list of ids, there is one nameservice or NameNode, which has no id. */
function orUnnamed(ids: readonly string[]): readonly (string | undefined)[] {
  return ids.length > 0 ? ids : [undefined];
}

/** A NameNode with its SecondaryNameNode, or with its failover controller and JournalNodes. */
function membersOfNameNode(
  plan: HostPlan,
  service: string | undefined,
  id: string | undefined,
): Member[] {
  const keys = writtenKeys(plan);
  const host = nameNodeAddress(keys, service, id)?.host;
  if (host === undefined) return [];

  const addressKeys = (scheme: string) =>
    keyVariants(`dfs.namenode.${scheme}-address`, service, id);
  const at = webAddress(plan, POLICY, addressKeys, NAME_NODE_PORTS);
  const nameNode = { role: 'NameNode', host, at };

  const isHa = nameNodeIds(keys, service).length > 1;
  if (!isHa) return [nameNode, ...secondary(plan)];

  const setting = (key: string) =>
    keyVariants(key, service, id).flatMap((name) => keys.get(name) ?? [])[0];
  const hasController = setting('dfs.ha.automatic-failover.enabled') === 'true';
  const controllers = hasController ? [{ role: 'DFSZKFailoverController', host }] : [];
  return [
    nameNode,
    ...controllers,
    ...journalNodes(plan, setting('dfs.namenode.shared.edits.dir')),
  ];
}

/** The names under which a key applies to a NameNode, the most specific one first. */
function keyVariants(key: string, service: string | undefined, id: string | undefined): string[] {
  return [[key, service, id], [key, service], [key]].map((parts) =>
    parts.filter(Boolean).join('.'),
  );
}

function journalNodes(plan: HostPlan, uri = ''): Member[] {
  const at = webAddress(
    plan,
    POLICY,
    (scheme) => [`dfs.journalnode.${scheme}-address`],
    JOURNAL_PORTS,
  );
  return journalServersIn(uri).map((server) => ({ role: 'JournalNode', host: hostOf(server), at }));
}

function secondary(plan: HostPlan): Member[] {
  const host = hostOf(writtenKeys(plan).get('dfs.namenode.secondary.http-address') ?? '0.0.0.0');
  const at = webAddress(
    plan,
    POLICY,
    (scheme) => [`dfs.namenode.secondary.${scheme}-address`],
    SECONDARY_PORTS,
  );
  return isLocal(host) ? [] : [{ role: 'SecondaryNameNode', host, at }];
}

export const nameNodePages: PublishedHints = {
  beans: [
    'Hadoop:service=NameNode,name=NameNodeInfo',
    'Hadoop:service=NameNode,name=NameNodeStatus',
  ],
  async read(daemon) {
    const info = daemon.bean('name=NameNodeInfo');
    const journal = journalState(daemon);
    const keys = writtenKeys(daemon.plan);
    const state = textOf(daemon.bean('name=NameNodeStatus'), 'State').match(/^\w+$/)?.[0];

    return {
      host: hostOf(textOf(daemon.bean('name=NameNodeStatus'), 'HostAndPort')),
      version: textOf(info, 'Version').split(',')[0],
      election: state ? { group: keys.get('dfs.nameservice.id') ?? '', state } : undefined,
      usesRacks: ['script', 'table'].some((kind) => keys.get(`net.topology.${kind}.file.name`)),
      members: [
        ...dataNodes(daemon, 'LiveNodes'),
        ...dataNodes(daemon, 'DeadNodes'),
        ...journal.members,
      ],
      startMs: await lastStartMs(daemon),
      scripts: { 'hadoop-env.sh': optionsLine(daemon, 'HDFS_NAMENODE_OPTS') + userLine(daemon) },
      assumptions: journal.assumptions,
    };
  },
};

export const dataNodePages: PublishedHints = {
  beans: ['Hadoop:service=DataNode,name=DataNodeInfo'],
  read(daemon) {
    const info = daemon.bean('name=DataNodeInfo');
    return {
      host: textOf(info, 'DatanodeHostname'),
      version: textOf(info, 'Version').split(',')[0],
      scripts: { 'hadoop-env.sh': optionsLine(daemon, 'HDFS_DATANODE_OPTS') },
    };
  },
};

function dataNodes({ bean, address }: WebDaemon, list: 'LiveNodes' | 'DeadNodes'): Member[] {
  // A standby learns of workers later, and must not outvote the active NameNode.
  const isStandby = /standby|observer/.test(textOf(bean('name=NameNodeStatus'), 'State'));
  const nodes = Object.entries(
    jsonOf<Record<string, DataNodeEntry>>(bean('name=NameNodeInfo'), list, {}),
  );

  return nodes.flatMap(([name, node]) => {
    const isRetired = node.decommissioned || node.adminState === 'Decommissioned';
    if (isRetired || (isStandby && list === 'DeadNodes')) return [];

    const secure = portIn(node.infoSecureAddr ?? '');
    const plain = portIn(node.infoAddr ?? '');
    const isSecure = secure !== undefined && (address.scheme === 'https' || plain === undefined);

    return {
      role: 'DataNode',
      host: hostOf(name),
      ip: hostOf(node.xferaddr ?? '') || undefined,
      rack: node.location,
      state: list === 'LiveNodes' ? 'alive' : 'dead',
      at: { scheme: isSecure ? 'https' : 'http', port: (isSecure ? secure : plain) ?? 0 },
    };
  });
}

/** The active NameNode tells how far it has written to each JournalNode. It names them by address. */
function journalState({ bean, plan }: WebDaemon): { members: Member[]; assumptions: Assumption[] } {
  const journals = jsonOf<{ stream?: string }[]>(
    bean('name=NameNodeInfo'),
    'NameJournalStatus',
    [],
  );

  const nodes = journals.flatMap(({ stream = '' }) => [
    ...stream.matchAll(/([\w.-]+:\d+) \(Written txid([^,]*)/g),
  ]);
  const behind = nodes
    .filter(([, , state = '']) => /re-sync|never written/.test(state))
    .map(([, node = '']) => node);
  if (behind.length > 0) {
    const statement = assume('journal-behind', { addresses: behind });
    const affects = { verdicts: 'losses', roles: ['JournalNode'] } as const;
    return {
      members: [],
      assumptions: [{ ...statement, affects, supply: 'the URL again, when it has caught up' }],
    };
  }

  const members =
    nodes.length === 0 ? [] : hdfsMembers(plan).filter(({ role }) => role === 'JournalNode');
  return { members: members.map((member) => ({ ...member, state: 'alive' })), assumptions: [] };
}

async function lastStartMs({ ask, address }: WebDaemon): Promise<number | undefined> {
  const page = await ask(address, { kind: 'page', text: '/startupProgress' });
  const [, elapsed] =
    (typeof page === 'string' && /^\s*\{\s*"elapsedTime"\s*:\s*(\d+)/.exec(page)) || [];
  return elapsed === undefined ? undefined : Number(elapsed);
}

/** The account of a NameNode matters only if `sshfence` logs in with one. */
function userLine(daemon: WebDaemon): string {
  const user = systemProperty(daemon, 'user.name') ?? '';
  const values = Object.values(daemon.plan.conf).flatMap(({ keys }) => Object.values(keys));
  const isNamed = values.some((value) => /sshfence\([^:)]/.test(value));
  return isNamed && /^[\w.-]+$/.test(user) ? `export HDFS_NAMENODE_USER=${user}\n` : '';
}
