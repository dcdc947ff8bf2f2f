/** Import hints for ZooKeeper: the `zoo.cfg` that container images write, and servers that no file lists. */

import type {
  Container,
  DataFolder,
  DraftCluster,
  HostPlan,
  ImageKey,
  ImageLayout,
  ImportHints,
  ImportSource,
  MissingConf,
  NamedHost,
  Placement,
} from '../../core/plugin/index.ts';
import {
  type Assumption,
  deriveOwnAddress,
  stated,
  weighedAsGuess,
} from '../../core/plugin/internal.ts';
import { namedServers } from './advice.ts';
import { filesNamedInScripts } from './named-files.ts';
import { readServer } from './published.ts';
import { isSharedMachine, sharedMachines } from './shared-machines.ts';
import { assume } from './wordings.ts';
import {
  dataDirOf,
  FOLDER_VARIABLES,
  ownServerLine,
  ROLE,
  resolveFromRootHome,
  serverEntries,
  serverHosts,
  serverId,
} from './zoo-cfg.ts';

const FILE = 'zoo.cfg';
const ID_VARIABLES = ['ZOO_MY_ID', 'ZOO_SERVER_ID', 'ZOOKEEPER_SERVER_ID'];
const LISTEN_ADDRESSES = [
  'clientPortAddress',
  'secureClientPortAddress',
  'admin.serverAddress',
  'metricsProvider.httpHost',
];
const START_SCRIPT = /\bstart-zookeeper(\s.*)/s;
/** The highest server id, because an id must fit into one byte. */
const MAX_SERVERS = 255;
const ALL_ITS_SERVICES = { verdicts: 'services', roles: [ROLE] } as const;
const RUNNING_SERVER = '`zk://HOST:2181`, or the `zoo.cfg` of a running server';
const OWN_HOSTS = 'the files of an ensemble whose servers have a host each';
const OFFICIAL_NAME = /^(docker\.io\/)?(library\/)?zookeeper([:@]|$)/;
const OFFICIAL_SINCE_3_5 = /^(docker\.io\/)?(library\/)?zookeeper(:(?!3\.[34]\b).*)?$/;

interface Image {
  /** Key -> the environment variable that sets it, and its default in the image. */
  readonly keys: Readonly<Record<string, readonly [variable: string | undefined, usual?: string]>>;
  /** The variable that lists the servers. */
  readonly servers: string;
  /** The names of the image itself, and where it splits that list. */
  readonly own?: { readonly name: RegExp; readonly separator: RegExp };
  /** The first part of numbered keys -> the variable that lists their values, between semicolons. */
  readonly lists?: Readonly<Record<string, string>>;
  /** The variables that take `yes` for `true`. */
  readonly switches?: readonly string[];
}

/** An image that only resembles a known one may use any of their separators. `;2181` is a client port. */
const ANY_SEPARATOR = /[\s,]+|;(?!\d+(?![\w.:]))/;

const OFFICIAL: Image = {
  keys: {
    dataDir: ['ZOO_DATA_DIR', '/data'],
    dataLogDir: ['ZOO_DATA_LOG_DIR', '/datalog'],
    tickTime: ['ZOO_TICK_TIME', '2000'],
    initLimit: ['ZOO_INIT_LIMIT', '5'],
    syncLimit: ['ZOO_SYNC_LIMIT', '2'],
    maxClientCnxns: ['ZOO_MAX_CLIENT_CNXNS', '60'],
    standaloneEnabled: ['ZOO_STANDALONE_ENABLED'],
    'admin.enableServer': ['ZOO_ADMINSERVER_ENABLED'],
    'autopurge.purgeInterval': ['ZOO_AUTOPURGE_PURGEINTERVAL'],
    'autopurge.snapRetainCount': ['ZOO_AUTOPURGE_SNAPRETAINCOUNT'],
    '4lw.commands.whitelist': ['ZOO_4LW_COMMANDS_WHITELIST'],
    clientPort: ['ZOO_PORT', '2181'],
  },
  servers: 'ZOO_SERVERS',
  own: { name: OFFICIAL_NAME, separator: /\s+/ },
};

/** The programs of images that end by running the server in their own process. */
const FOREGROUND = [
  { image: 'bitnami', end: /(^|\s)\/entrypoint\.sh \/run\.sh$/ },
  { image: 'cp-zookeeper', end: /(^|\s)\/etc\/confluent\/docker\/run$/ },
  { image: 'kubernetes-zookeeper', end: /^start-zookeeper [^;&|]*$/ },
];

const OFFICIAL_LAYOUT: ImageLayout = {
  variables: {
    ZOO_CONF_DIR: '/conf',
    ZOO_DATA_DIR: '/data',
    ZOO_DATA_LOG_DIR: '/datalog',
    ZOO_LOG_DIR: '/logs',
    ZOO_TICK_TIME: '2000',
    ZOO_INIT_LIMIT: '5',
    ZOO_SYNC_LIMIT: '2',
    ZOO_MAX_CLIENT_CNXNS: '60',
    ZOO_AUTOPURGE_PURGEINTERVAL: '0',
    ZOO_AUTOPURGE_SNAPRETAINCOUNT: '3',
  },
  folders: ['/conf', '/data', '/datalog', '/logs'],
  confFolder: '/conf',
};

const BITNAMI: Image = {
  keys: {
    dataDir: [undefined, '/bitnami/zookeeper/data'],
    tickTime: ['ZOO_TICK_TIME', '2000'],
    initLimit: ['ZOO_INIT_LIMIT', '10'],
    syncLimit: ['ZOO_SYNC_LIMIT', '5'],
    maxClientCnxns: ['ZOO_MAX_CLIENT_CNXNS', '60'],
    maxSessionTimeout: ['ZOO_MAX_SESSION_TIMEOUT', '40000'],
    '4lw.commands.whitelist': ['ZOO_4LW_COMMANDS_WHITELIST', 'srvr, mntr'],
    clientPort: ['ZOO_PORT_NUMBER', '2181'],
    dataLogDir: ['ZOO_DATA_LOG_DIR'],
    preAllocSize: ['ZOO_PRE_ALLOC_SIZE'],
    snapCount: ['ZOO_SNAPCOUNT'],
    maxCnxns: ['ZOO_MAX_CNXNS'],
    'autopurge.purgeInterval': ['ZOO_AUTOPURGE_INTERVAL'],
    'autopurge.snapRetainCount': ['ZOO_AUTOPURGE_RETAIN_COUNT'],
    peerType: ['ZOO_PEER_TYPE'],
    reconfigEnabled: ['ZOO_RECONFIG_ENABLED'],
    quorumListenOnAllIPs: ['ZOO_LISTEN_ALLIPS_ENABLED'],
  },
  servers: 'ZOO_SERVERS',
  own: { name: /bitnami/, separator: /[\s,;]+/ },
  switches: ['ZOO_RECONFIG_ENABLED', 'ZOO_LISTEN_ALLIPS_ENABLED'],
};

const CONFLUENT: Image = {
  keys: {
    dataDir: [undefined, '/var/lib/zookeeper/data'],
    dataLogDir: [undefined, '/var/lib/zookeeper/log'],
    tickTime: ['ZOOKEEPER_TICK_TIME', '3000'],
    initLimit: ['ZOOKEEPER_INIT_LIMIT', '10'],
    syncLimit: ['ZOOKEEPER_SYNC_LIMIT', '5'],
    maxSessionTimeout: ['ZOOKEEPER_MAX_SESSION_TIMEOUT'],
    clientPort: ['ZOOKEEPER_CLIENT_PORT', '2181'],
    clientPortAddress: ['ZOOKEEPER_CLIENT_PORT_ADDRESS'],
    minSessionTimeout: ['ZOOKEEPER_MIN_SESSION_TIMEOUT'],
    maxClientCnxns: ['ZOOKEEPER_MAX_CLIENT_CNXNS'],
    globalOutstandingLimit: ['ZOOKEEPER_GLOBAL_OUTSTANDING_LIMIT'],
    preAllocSize: ['ZOOKEEPER_PRE_ALLOC_SIZE'],
    snapCount: ['ZOOKEEPER_SNAP_COUNT'],
    'autopurge.purgeInterval': ['ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL'],
    'autopurge.snapRetainCount': ['ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT'],
    syncEnabled: ['ZOOKEEPER_SYNC_ENABLED'],
    electionAlg: ['ZOOKEEPER_ELECTION_ALG'],
    leaderServes: ['ZOOKEEPER_LEADER_SERVES'],
    cnxTimeout: ['ZOOKEEPER_CNX_TIMEOUT'],
    forceSync: ['ZOOKEEPER_FORCE_SYNC'],
    skipACL: ['ZOOKEEPER_SKIP_ACL'],
    quorumListenOnAllIPs: ['ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS'],
    '4lw.commands.whitelist': ['ZOOKEEPER_4LW_COMMANDS_WHITELIST'],
  },
  servers: 'ZOOKEEPER_SERVERS',
  own: { name: /cp-zookeeper/, separator: /\s*;\s*/ },
  lists: { group: 'ZOOKEEPER_GROUPS', weight: 'ZOOKEEPER_WEIGHTS' },
};

/** The image of the Kubernetes examples, whose start script numbers the pods. */
const KUBERNETES_EXAMPLE: Image = {
  keys: {
    dataDir: ['ZK_DATA_DIR', '/var/lib/zookeeper/data'],
    dataLogDir: ['ZK_DATA_LOG_DIR'],
    tickTime: ['ZK_TICK_TIME', '2000'],
    initLimit: ['ZK_INIT_LIMIT', '10'],
    syncLimit: ['ZK_SYNC_LIMIT', '5'],
    minSessionTimeout: ['ZK_MIN_SESSION_TIMEOUT'],
    maxSessionTimeout: ['ZK_MAX_SESSION_TIMEOUT'],
    maxClientCnxns: ['ZK_MAX_CLIENT_CNXNS'],
    clientPort: ['ZK_CLIENT_PORT', '2181'],
  },
  servers: 'ZK_SERVERS',
};

export const importing: ImportHints = {
  daemons: {
    [ROLE]: {
      names: [
        'zookeeper',
        'zookeeperserver',
        'zk',
        'zoo',
        'zkserver',
        'zkserversh',
        'startzookeeper',
        'szk',
      ],
      place: placeStandalone,
      dataFolders,
    },
  },
  addressKeys: /^server\./,
  numberedFiles: { [FILE]: /^(zoo|zk|zookeeper)[-_]?\d+\.(cfg|properties)$/ },
  otherNames: { 'zookeeper.properties': FILE },
  namedFiles: (host, source) =>
    filesNamedInScripts(host, source, ['zookeeper-env.sh', 'java.env'], FOLDER_VARIABLES),
  javaOptions(variable, image) {
    const script = 'zookeeper-env.sh';
    // Confluent's image starts the server with the scripts of Kafka.
    if (image.includes('cp-zookeeper'))
      return variable === 'KAFKA_OPTS' ? { script, name: 'SERVER_JVMFLAGS' } : undefined;
    return ['SERVER_JVMFLAGS', 'JVMFLAGS'].includes(variable) ? { script } : undefined;
  },
  readServer,
  imageKeys,
  imageAssumption,
  imageLayout: (image) => (OFFICIAL_NAME.test(image) ? OFFICIAL_LAYOUT : undefined),
  stockImages: /^(docker\.io\/)?((library\/)?zookeeper([:@]|$)|(bitnami\w*|confluentinc)\/)/,
  endsInForeground: (name, script) =>
    FOREGROUND.some(({ image, end }) => name.includes(image) && end.test(script)),
  launchers: ['zkServer.sh', 'start-zookeeper', 'zookeeper-server-start.sh'],
  variableFor(container, file, key) {
    const image = file === FILE ? imageOf(container) : undefined;
    if (image === BITNAMI) return image.keys[key]?.[0] ?? `ZOO_CFG_${key.replaceAll('.', '_')}`;
    return image?.keys[key]?.[0];
  },
  // Models these scripts as a port check: they send `ruok`, which a listening server answers even without a quorum.
  probeCommand(command) {
    const [script, port = '2181'] =
      /^\S*\b(?:zookeeper-ready|zkOk\.sh)(?: (\d+))?$/.exec(command) ?? [];
    return script && `nc -z localhost ${port}`;
  },
  complete: (cluster) => [
    ...serverLines(cluster),
    ...listenAddresses(cluster),
    ...mismatchedIds(cluster),
    ...linesOfLaterRelease(cluster),
  ],
};

/** Only `version-2`: an image writes `myid` again at each start. */
function dataFolders(host: HostPlan): DataFolder[] {
  const { dataDir, dataLogDir } = host.conf[FILE]?.keys ?? {};
  return [dataDirOf(host), ...(dataLogDir ? [resolveFromRootHome(dataLogDir.trim())] : [])].map(
    (folder) => ({
      path: `${folder}/version-2`,
      isDefault: dataDir === undefined,
    }),
  );
}

/** A `zoo.cfg` without server lines for other hosts describes a standalone server. */
function placeStandalone(cluster: DraftCluster): Placement | undefined {
  const [first] = cluster.hosts;
  if (!first?.conf[FILE] || namedServers(first).length > 0) return undefined;
  return serverHosts(cluster).length > 0 ? undefined : { hosts: [first] };
}

function imageOf({ image, command, variables, roles, mounted }: Container): Image | undefined {
  const has = (prefix: string) => [...variables.keys()].some((name) => name.startsWith(prefix));
  // Skips containers that mount a `zoo.cfg`, because images generate the file only if it is missing.
  if (mounted.includes(FILE) || (!roles.includes(ROLE) && !variables.has('ZOO_SERVERS')))
    return undefined;
  if (image.includes('bitnami') || has('ZOO_SERVER_ID')) return BITNAMI;
  if (image.includes('cp-zookeeper') || has('ZOOKEEPER_SERVER')) return CONFLUENT;
  return START_SCRIPT.test(command.join(' ')) || (has('ZK_') && !has('ZOO_'))
    ? KUBERNETES_EXAMPLE
    : OFFICIAL;
}

/** An image that is not known is read like the official one, which is a guess unless it has that one's variables. */
function imageAssumption(container: Container): Assumption | undefined {
  const { image, variables } = container;
  const isKnown =
    OFFICIAL_NAME.test(image) || variables.has(OFFICIAL.servers) || variables.has('ZOO_MY_ID');
  if (isKnown || imageOf(container) !== OFFICIAL) return undefined;
  const statement = assume('zoo-cfg-of-image', { image });
  return { ...statement, affects: ALL_ITS_SERVICES, supply: RUNNING_SERVER };
}

/** The flags of `start-zookeeper`, keyed by the equivalent environment variables of its older version. */
function flagsOf({ command }: Container): Map<string, string> {
  const flags = START_SCRIPT.exec(command.join(' '))?.[1] ?? '';
  const found = [...flags.matchAll(/--(\w+)[= ]([\w/][\w./-]*)/g)];
  return new Map(found.map(([, name = '', value = '']) => [`ZK_${name.toUpperCase()}`, value]));
}

function imageKeys(container: Container): ImageKey[] {
  const image = imageOf(container);
  if (!image) return [];

  const servers = serverKeys(container, image);
  const numbersPods = image === KUBERNETES_EXAMPLE && servers.length === 0;

  // Since 3.5, the official image sets the client port only in the server lines.
  const hasPortInServerLines =
    servers.length > 0 &&
    (OFFICIAL_SINCE_3_5.test(container.image) || servers.some(({ value }) => value.includes(';')));

  return [
    ...plainKeys(container, image).filter(
      ({ key }) => key !== 'clientPort' || !hasPortInServerLines,
    ),
    ...servers,
    ...numberedKeys(container, image),
    ...(numbersPods ? podServerKeys(container) : []),
    ...extraKeys(container),
  ];
}

/** Each key of the image comes from a flag, else from its variable, else from its default. */
function plainKeys(container: Container, image: Image): ImageKey[] {
  const flags = flagsOf(container);

  return Object.entries(image.keys).flatMap(([key, [variable, defaultValue]]): ImageKey[] => {
    const flag = flags.get(variable ?? '');
    if (flag) return [{ file: FILE, key, value: flag }];

    const text = container.variables.get(variable ?? '');
    if (!text) return defaultValue ? [{ file: FILE, key, value: defaultValue }] : [];

    const isSwitch = image.switches?.includes(variable!);
    const value = isSwitch ? String(/^(1|yes|true)$/i.test(text)) : text;
    return [{ file: FILE, key, value, variable }];
  });
}

/** A server's id stands in `server.ID=…` or `…::ID`, or else is its position in the list. */
function serverKeys(container: Container, image: Image): ImageKey[] {
  return serversIn(container, image).map((line, at) => {
    const [, id = `${at + 1}`] = /^server\.(\d+)=/.exec(line) ?? /::(\d+)$/.exec(line) ?? [];
    const value = line.replace(/^server\.\d+=|::\d+$/g, '');
    return { file: FILE, key: `server.${id}`, value, variable: image.servers };
  });
}

function numberedKeys({ variables }: Container, { lists = {} }: Image): ImageKey[] {
  return Object.entries(lists).flatMap(([stem, variable]) => {
    const values = variables.get(variable)?.match(/[^;]+/g) ?? [];
    return values.map((value, at) => ({ file: FILE, key: `${stem}.${at + 1}`, value, variable }));
  });
}

/** The server lines that `start-zookeeper` writes. It counts the pods of its StatefulSet from 0. */
function podServerKeys(container: Container): ImageKey[] {
  const { variables, names } = container;
  const flags = flagsOf(container);
  const count = Number(flags.get('ZK_SERVERS') ?? variables.get('ZK_REPLICAS'));
  const isEnsemble = count > 1;
  if (!isEnsemble) return [];

  const setting = (name: string) => flags.get(name) ?? variables.get(name);
  const peerPort = setting('ZK_SERVER_PORT') ?? '2888';
  const electionPort = setting('ZK_ELECTION_PORT') ?? '3888';

  return Array.from({ length: Math.min(count, MAX_SERVERS) }, (_, at) => ({
    file: FILE,
    key: `server.${at + 1}`,
    value: `${names[0]}-${at}:${peerPort}:${electionPort}`,
  }));
}

/** `ZOO_CFG_EXTRA` lists `key=value` pairs. Any other `ZOO_CFG_…` sets the key that it names. */
function extraKeys({ variables }: Container): ImageKey[] {
  return [...variables].flatMap(([variable, text]): ImageKey[] => {
    const name = /^ZOO_CFG_(.+)/.exec(variable)?.[1];
    if (!name) return [];
    if (name !== 'EXTRA')
      return [{ file: FILE, key: name.replaceAll('_', '.'), value: text, variable }];

    const pairs = [...text.matchAll(/([^\s=]+)=(\S*)/g)];
    return pairs.map(([, key = '', value = '']) => ({ file: FILE, key, value }));
  });
}

/** A list that the real image splits into nonsense stays nonsense. */
function serversIn({ variables, image: name }: Container, image: Image): string[] {
  const list = variables.get(image.servers)?.trim() ?? '';
  if (image.own?.name.test(name)) return list.split(image.own.separator).filter(Boolean);
  const separator = image === OFFICIAL ? /\s+|,(?=server\.)/ : ANY_SEPARATOR;
  return list.split(separator).filter((line) => line.includes(':'));
}

export function namedHosts(host: HostPlan): NamedHost[] {
  const names = namedServers(host).map(([, name]) => name);
  return names.filter((name) => /^[\w.-]+$/.test(name)).map((name) => ({ name, role: ROLE }));
}

export function missingConf(
  host: HostPlan,
  texts: ReadonlyMap<string, string>,
  source: ImportSource,
): MissingConf[] {
  const keys = host.conf[FILE]?.keys;
  const servers = source.named.filter(({ role }) => role === ROLE);

  if (!keys) {
    if (servers.length === 0 || source.isManaged) return [];

    const { port = 2181 } = servers.find((server) => server.port !== undefined) ?? {};
    const statement = assume('sample-zoo-cfg');
    const guess = { roles: [ROLE], supply: 'the `zoo.cfg` of a server' };

    return [
      {
        ...weighedAsGuess(statement),
        summary: 'the sample `zoo.cfg`',
        guess,
        // The limits on a session are the sample's, so a timeout outside them is not the user's mistake.
        without: ['session-timeout'],
        conf: port === 2181 ? {} : { [FILE]: { clientPort: `${port}` } },
      },
    ];
  }

  const dynamic = keys.dynamicConfigFile?.trim();
  const text = dynamic && texts.get(dynamic.split('/').at(-1)!);
  if (text) {
    const merged = `${host.conf[FILE]!.text.replace(/^dynamicConfigFile.*/m, '')}\n${text}`;
    return [
      {
        ...stated(assume('dynamic-config')),
        conf: { [FILE]: merged },
      },
    ];
  }

  if (dynamic) {
    const statement = assume('missing-dynamic-config', { path: dynamic });
    return [
      {
        ...statement,
        affects: ALL_ITS_SERVICES,
        supply: 'that file, or `zk://HOST:2181`',
        conf: {},
      },
    ];
  }

  const moved = onOwnHosts(host, source);
  return moved.length > 0 || source.listsHosts ? moved : ownAddress(host, servers);
}

/** Gives each server its own host, if several share a machine or all are addressed by published container ports. */
function onOwnHosts(host: HostPlan, source: ImportSource): MissingConf[] {
  const lines = serverEntries(host);
  const names = lines.map(([, value]) => value.split(':')[0]!.trim().toLowerCase());
  const containers = source.listed.filter(({ shown }) => shown.includes(ROLE));

  const isPublished =
    lines.length > 1 && containers.length === lines.length && !listsAnyOf(source, names);
  const isShared = names.some((name) => isSharedMachine(name, names));
  if (!isPublished && !isShared) return [];

  const hasSiteFiles = Object.keys(host.conf).some((name) => name.endsWith('.xml'));
  if (!isPublished && hasSiteFiles) return [oneServerPerMachine(host, names)];

  const hosts = lines.map(([key], at) => {
    const moves = isPublished || isSharedMachine(names[at]!, names);
    return moves ? hostForServer(key, at, containers) : names[at]!;
  });
  const movedLines = lines.map(([key, value], at) => [key, value.replace(/^[^:]*/, hosts[at]!)]);

  const assumptions = isShared
    ? sharedMachines(names, hosts)
    : [stated(assume('servers-in-order'))];
  return assumptions.map((assumption) => ({
    ...assumption,
    conf: { [FILE]: Object.fromEntries(movedLines) },
  }));
}

/** @param names in lower case, with or without a domain */
function listsAnyOf({ listed }: ImportSource, names: readonly string[]): boolean {
  const listedNames = listed.flatMap((server) => server.names).map((name) => name.toLowerCase());
  return names.some((name) =>
    listedNames.some((listedName) => name === listedName || name.startsWith(`${listedName}.`)),
  );
}

/** Leaves the servers on their machines. If there is only one machine, its server becomes standalone. */
function oneServerPerMachine({ conf }: HostPlan, machines: readonly string[]): MissingConf {
  const statement = assume('one-zookeeper-server');
  const isOneMachine = new Set(machines).size === 1;
  if (!isOneMachine)
    return { ...statement, affects: ALL_ITS_SERVICES, supply: OWN_HOSTS, conf: {} };

  const withoutServerLines = conf[FILE]!.text.replace(/^\s*server\..*/gm, '');
  const affects = { verdicts: 'losses', roles: [ROLE] } as const;
  return { ...statement, affects, supply: OWN_HOSTS, conf: { [FILE]: withoutServerLines } };
}

/** The container with the id of the line `key`, else the one at the line's position, else a new host. */
function hostForServer(key: string, at: number, containers: ImportSource['listed']): string {
  const withSameId = containers.find((container) => key === `server.${idOf(container)}`);
  return (withSameId ?? containers[at])?.names[0] ?? `zookeeper${at + 1}`;
}

/** Replaces `0.0.0.0` in a server's own `server.N` line with a name from another imported file, or `zookeeperN`. */
function ownAddress(host: HostPlan, named: readonly NamedHost[]): MissingConf[] {
  const short = (name: string) => (/^[\d.]+$/.test(name) ? name : name.split('.')[0]);
  const others = namedServers(host).map(([, name]) => short(name));
  const lines = serverEntries(host).filter(([, value]) => value.trim().startsWith('0.0.0.0:'));
  if (lines.length !== 1 || others.length === 0) return [];
  const [key, value] = lines[0]!;
  const rest = named.filter(({ name }) => !others.includes(short(name)));
  const name = rest[0]?.name ?? `zookeeper${key.slice('server.'.length)}`;
  const statement = assume('own-server-line', { key, host: name });
  return [{ ...stated(statement), conf: { [FILE]: { [key]: value.replace('0.0.0.0', name) } } }];
}

function listenAddresses(cluster: DraftCluster): MissingConf[] {
  // A server does not start if `clientPortAddress` contradicts the client address in its own line.
  const nameOf = (host: HostPlan) => /;([\w.-]+):/.exec(ownServerLine(host))?.[1] ?? host.name;
  return LISTEN_ADDRESSES.flatMap((key) => deriveOwnAddress(cluster, { role: ROLE, key }, nameOf));
}

function idOf({ variables }: ImportSource['listed'][number]): string | undefined {
  return ID_VARIABLES.flatMap((name) => variables?.get(name)?.match(/^\d+$/) ?? [])[0];
}

/** Writes `myid` from the image's id variable where that contradicts `server.N`, to preserve the mistake. */
function mismatchedIds({ hosts, source }: DraftCluster): MissingConf[] {
  return serverHosts({ hosts }).flatMap((host) => {
    const container = source.listed.find(({ names }) => names[0] === host.name);
    const [id, own] = [container && idOf(container), serverId(host)];
    // Skips managed clusters: the pods of a StatefulSet share their variables, and a script assigns each its id.
    if (id === undefined || own === undefined || Number(id) === own || source.isManaged) return [];
    const statement = assume('mismatched-server-id', { host: host.name, id, own });
    return {
      ...stated(statement),
      host: host.name,
      conf: { [`${dataDirOf(host)}/myid`]: `${id}\n` },
    };
  });
}

/** `QuorumPeerConfig` of 3.4.14 fails on `;2181` in a server line, which the simulated server accepts. */
function linesOfLaterRelease({ hosts, source }: DraftCluster): MissingConf[] {
  const release = source.releases?.zookeeper ?? '';
  if (!/^3\.4\b/.test(release)) return [];
  const lines = serverHosts({ hosts }).flatMap(serverEntries);
  const [key] = lines.find(([, value]) => value.includes(';')) ?? [];
  if (key === undefined) return [];
  const statement = assume('client-port-in-server-line', { key, release });
  const supply = 'server lines without client ports, or a source that names a later release';
  return [{ ...statement, affects: ALL_ITS_SERVICES, supply, conf: {} }];
}

/** Adds the server lines that a cluster manager or a start script would write. */
function serverLines({ hosts, source }: DraftCluster): MissingConf[] {
  const servers = serverHosts({ hosts });
  const keys = servers.flatMap(({ conf }) => Object.keys(conf[FILE]?.keys ?? {}));
  const isScripted = [...source.texts].some(
    ([name, text]) => /\.sh$|dockerfile/i.test(name) && /\bserver\.[\d$]/.test(text),
  );
  if (!(source.isManaged || isScripted) || servers.length < 2) return [];
  if (keys.length === 0 || keys.some((key) => key.startsWith('server.'))) return [];

  const lines = servers.map(({ name }, at) => [`server.${at + 1}`, `${name}:2888:3888`]);
  const usual = Object.entries({
    tickTime: '2000',
    initLimit: '10',
    syncLimit: '5',
    dataDir: '/var/lib/zookeeper',
    clientPort: '2181',
  }).filter(([key]) => !keys.includes(key));
  const statement = assume('generated-server-lines');

  // A cluster manager writes plain lines. A script or an image may write weights, observers, or no lines at all.
  const isByManager = source.isManaged && source.listed.every(({ image }) => image === undefined);
  const assumption = isByManager
    ? stated(statement)
    : { ...statement, affects: ALL_ITS_SERVICES, supply: RUNNING_SERVER };
  return [{ ...assumption, conf: { [FILE]: Object.fromEntries([...usual, ...lines]) } }];
}
