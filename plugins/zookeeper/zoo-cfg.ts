/** `zoo.cfg` and `myid`: their keys, their locations, and which hosts run a server. */

import {
  type ClusterPlan,
  type ConfigurationFile,
  type HostPlan,
  type Type,
  t,
} from '../../core/plugin/index.ts';
import { lazy, memoize, namesOf } from '../../core/plugin/internal.ts';
import {
  hoursOfInterval,
  isNotedProperty,
  isSwitchOn,
  misreadSwitch,
  strictBoolean,
  switchWords,
  VERSION,
  ZOO_KEYS,
  type ZooKey,
  type ZooKeyName,
} from '../../core/plugin/zookeeper-engine.ts';
import { resolvePath } from '../linux/api.ts';
import { factsOfZooKey, SERVER_FACTS, undeclaredFacts } from './key-rules.ts';

/** The role of a server. */
export const ROLE = 'QuorumPeerMain';
/** The installation directory. */
export const ZOOKEEPER_HOME_DIR = `/root/zookeeper-${VERSION}`;
const CFG = `${ZOOKEEPER_HOME_DIR}/conf/zoo.cfg`;
/** Common environment variables for the folders of the installation. */
export const FOLDER_VARIABLES: Readonly<Record<string, string>> = {
  ZK_HOME: ZOOKEEPER_HOME_DIR,
  ZOOKEEPER_HOME: ZOOKEEPER_HOME_DIR,
  ZOO_HOME: ZOOKEEPER_HOME_DIR,
  ZOOCFGDIR: `${ZOOKEEPER_HOME_DIR}/conf`,
};

function typeOf(key: ZooKey): Type<unknown> {
  const note = key.inert ? '; accepted, but has no effect in the simulation' : '';
  const unit = key.unit === 'ms' ? 'milliseconds' : key.unit;
  const spec = {
    about: `${key.about}${note}`,
    optional: true,
    facts: factsOfZooKey(key),
    ...(key.default !== undefined && { default: key.default }),
    ...(unit !== undefined && unit !== 'port' && { unit }),
  } as const;

  const words = switchWords(key);
  if (words) {
    const isRefused = (text: string) => key.source === 'file' && strictBoolean(text) === undefined;
    return alsoAccepting(t.oneOf(words, spec), (text) => !isRefused(text));
  }
  // Whether the release takes a unit is left to the advice `server-refuses`, and to the server.
  if (key === ZOO_KEYS['autopurge.purgeInterval'])
    return alsoAccepting(t.int(spec), (text) => hoursOfInterval(text) !== undefined);

  switch (key.type) {
    case 'int':
      return t.int(spec);
    case 'choice':
      return t.oneOf(key.choices ?? [], spec);
    default:
      return t.text(spec);
  }
}

/** Editors offer the usual values, but a file may have any with which a server starts. */
function alsoAccepting(usual: Type<unknown>, accepts: (text: string) => boolean): Type<unknown> {
  return {
    ...usual,
    read: (node, context) =>
      node.kind === 'scalar' && accepts(node.text.trim()) ? node.text : usual.read(node, context),
  };
}

/** Properties that the server or its clients read, without `zookeeper.`. */
const UNDECLARED_KEYS =
  /^(authProvider\..*|datadir\.autocreate|client\.secure|sasl\.client|sasl\.(client|server)config|quorum\.auth\.\w+\.saslLoginContext|X509AuthenticationProvider\.superUser|watchManagerName|clientCnxnSocket|nio\.numSelectorThreads|multiAddress\.reachabilityCheckTimeoutMs|jute\.maxbuffer\.extrasize|multiRead\.maxOps|request\.timeout|version)$/;
/** Real properties that affect only speed, memory, logs or metrics. Their values are copied, so none may be a secret. */
const TUNING_KEYS = [
  /^((commitProcessor|messageTracker|pathStats|jmx\.log4j)\..*|jvm\.pause\.sleep\.time\.ms)$/,
  /^metricsProvider\.(http(Port|Host)|exportJvmInfo|numWorkerThreads|maxQueueSize)$/,
  /^(nio\.(numWorkerThreads|directBufferBytes)|netty\.advancedFlowControl\.enabled)$/,
  /^((leader|follower)\.nodelay|max(GetChildren)?ResponseCacheSize|maxBatchSize)$/,
  /^(watcherClean(IntervalInSeconds|ThreadsNum|Threshold)|intBufferStartingSizeBytes|traceFile)$/,
];
/** Variables that `zkEnv.sh` and `zkServer.sh` read. */
const VARIABLES =
  /^((SERVER_|CLIENT_)?JVMFLAGS|JMX(DISABLE|LOCALONLY|PORT)|ZK_(SERVER|CLIENT)_HEAP|ZOO(CFG|CFGDIR|PIDFILE|_LOG_DIR|_LOG_FILE|_DATADIR_AUTOCREATE_DISABLE))$/;

/** Only validation needs the types, so a host's thread never builds them. */
const keyTypes = lazy((): ConfigurationFile['keys'] => ({
  ...Object.fromEntries(
    Object.entries(ZOO_KEYS).map(([name, key]) => [
      name,
      { ...typeOf(key), inert: key.inert === true },
    ]),
  ),
  'server.*': t.text({
    about: 'a server: `host:quorumPort:electionPort[:role][;[address:]clientPort]`',
    optional: true,
    facts: SERVER_FACTS,
  }),
  'group.*': t.text({
    about: 'the servers in one group of a hierarchical quorum, such as `1:2:3`',
    optional: true,
    facts: SERVER_FACTS,
  }),
  'weight.*': t.int({
    about: "a server's weight within its group; default: 1",
    optional: true,
    facts: SERVER_FACTS,
  }),
}));

export const zooCfg: ConfigurationFile = {
  format: 'properties',
  path: CFG,
  get keys() {
    return keyTypes();
  },
  // The values of zoo_sample.cfg.
  base: {
    tickTime: '2000',
    initLimit: '10',
    syncLimit: '5',
    dataDir: '/tmp/zookeeper',
    clientPort: '2181',
  },
  factsOf: undeclaredFacts,
  misread: misreadSwitch,
  bearsOnRecovery: (key) => isNotedProperty(key) || key === 'oraclePath',
  reads: (name) =>
    isNotedProperty(name) ||
    [UNDECLARED_KEYS, VARIABLES, ...TUNING_KEYS].some((keys) => keys.test(name)),
  ensemble: listedServers,
  beside: myidFile,
};

/** Shell scripts that `zkEnv.sh` reads before each command, and files that their flags name. */
export const environmentFiles: Readonly<Record<string, ConfigurationFile>> = Object.fromEntries(
  [
    ...['zookeeper-env.sh', 'java.env'],
    ...['jaas.conf', 'zookeeper_jaas.conf', 'zookeeper_client_jaas.conf'],
  ].map((name) => [name, { format: 'text', path: `${ZOOKEEPER_HOME_DIR}/conf/${name}`, keys: {} }]),
);

/** A host whose roles may not be decided yet. */
type Host = Omit<HostPlan, 'roles'>;

/** The keys of the host's `zoo.cfg`; none if it has no such file. */
export function zooCfgKeys({ conf }: Host): Readonly<Record<string, string>> {
  return conf['zoo.cfg']?.keys ?? {};
}

/** Whether the server takes this switch of the host's `zoo.cfg` for on. */
export function isOn(host: Host, name: ZooKeyName): boolean {
  return isSwitchOn(name, zooCfgKeys(host)[name]?.trim(), host.release);
}

/** The `server.N` keys of the host's `zoo.cfg`, with their values. */
export function serverEntries(host: Host): Members['entries'] {
  return membersOf(zooCfgKeys(host)).entries;
}

/** The `server.N` keys of the dynamic file if there is one, or else of `zoo.cfg`. */
function listedServers(conf: HostPlan['conf']): { file: string; keys: string[] } {
  const own = conf['zoo.cfg']!;
  const path = own.keys.dynamicConfigFile?.trim();
  const { name, text } = Object.values(conf).find((file) => file.path === path) ?? own;
  return { file: name, keys: [...new Set(text.match(/(?<=^[ \t]*)server\.\d+/gm))] };
}

/** The hosts that run a server. */
export function serverHosts({ hosts }: Pick<ClusterPlan, 'hosts'>): HostPlan[] {
  return hosts.filter(({ roles }) => roles.includes(ROLE));
}

/** `myid` in the data directory: the id of this host's server. */
function myidFile(host: HostPlan): Readonly<Record<string, string>> {
  const id = serverId(host);
  return id === undefined ? {} : { [`${dataDirOf(host)}/myid`]: `${id}\n` };
}

/** The host's `dataDir`. Trims the value, as the server does, because Java properties keep trailing spaces. */
export function dataDirOf(host: Host): string {
  return resolveFromRootHome(zooCfgKeys(host).dataDir?.trim() ?? '/tmp/zookeeper');
}

/** Resolves a relative path against `/root`, the working directory of a server that root has started. */
export function resolveFromRootHome(path: string): string {
  return resolvePath('/root', path);
}

/**
 * The server id of this host in its own `zoo.cfg`: the member with its name or address, or the only
 * one on loopback or `0.0.0.0`.
 */
export function serverId(host: Host): number | undefined {
  const { byName, onAnyHost } = membersOf(zooCfgKeys(host));
  const named = [host.address, ...namesOf(host)].flatMap(
    (name) => byName.get(name.toLowerCase()) ?? [],
  );
  const [own] = named.sort((a, b) => a.line - b.line);
  return (own ?? (onAnyHost.length === 1 ? onAnyHost[0] : undefined))?.id;
}

interface Member {
  readonly id: number;
  /** Its position among the `server.N` keys. */
  readonly line: number;
}

interface Members {
  readonly entries: readonly (readonly [key: string, value: string])[];
  /** The first member with each name, in lower case. */
  readonly byName: ReadonlyMap<string, Member>;
  readonly onAnyHost: readonly Member[];
}

/** Hosts with equal files share their keys. Without this, each of n hosts would read n lines. */
const membersOf = memoize((keys: Readonly<Record<string, string>>): Members => {
  const entries = Object.entries(keys).filter(([key]) => key.startsWith('server.'));
  const byName = new Map<string, Member>();
  const onAnyHost: Member[] = [];
  for (const [line, [key, value]] of entries.entries()) {
    const id = /^server\.(\d+)$/.exec(key)?.[1];
    if (id === undefined) continue;
    const member = { id: Number(id), line };
    const name = value.split(':')[0]!.trim().toLowerCase();
    const withoutDot = name.replace(/\.$/, '');
    if (!byName.has(withoutDot)) byName.set(withoutDot, member);
    if (['127.0.0.1', '0.0.0.0', 'localhost'].includes(name)) onAnyHost.push(member);
  }

  return { entries, byName, onAnyHost };
});

/** Whether `zoo.cfg` makes this host run a server, as a member or standalone. */
export function runsServer(host: Host): boolean {
  if (serverEntries(host).length > 0) return serverId(host) !== undefined;
  return Object.keys(zooCfgKeys(host)).length > 0;
}

export function clientPort(host: Host): number {
  const inLine = /;(?:.*:)?(\d+)\s*$/.exec(ownServerLine(host))?.[1];
  return Number(zooCfgKeys(host).clientPort ?? inLine ?? 2181);
}

/** The ports for clients, and for the other servers if there are any. */
export function serverPorts(host: Host): readonly number[] {
  const keys = zooCfgKeys(host);
  const ofPeers = isStandalone(host)
    ? []
    : ownServerLine(host).split(/[;|]/)[0]!.split(':').slice(1, 3);
  const isOnlySecure = keys.secureClientPort !== undefined && keys.clientPort === undefined;
  return [isOnlySecure ? 0 : clientPort(host), keys.secureClientPort, ...ofPeers].map(Number);
}

export function ownServerLine(host: Host): string {
  return zooCfgKeys(host)[`server.${serverId(host)}`] ?? '';
}

export function isObserver(host: Host): boolean {
  return /:observer\b/.test(ownServerLine(host));
}

/** Whether the server runs standalone: no `server.N` lines, or just one without `standaloneEnabled=false`. */
export function isStandalone(host: Host): boolean {
  const { length } = serverEntries(host);
  return length === 0 || (length === 1 && isOn(host, 'standaloneEnabled'));
}

/** The port of the admin server. */
export function adminPort(host: Host): number | undefined {
  const keys = zooCfgKeys(host);
  if (!isOn(host, 'admin.enableServer')) return undefined;
  return Number(keys['admin.serverPort'] ?? ZOO_KEYS['admin.serverPort'].default);
}

/** A text that identifies the host's ensemble; undefined for a standalone server. */
export function ensembleKey(host: HostPlan): string | undefined {
  const members = serverEntries(host);
  return members.length > 1 ? [...members].sort().join() : undefined;
}
