/**
 * Every key of `zoo.cfg`. `QuorumPeerConfig` reads keys with the source `file`; the server reads all
 * other keys as system properties. Schemas and documentation are generated from this table.
 */

export type ZooKeyType = 'int' | 'bool' | 'yes-no' | 'path' | 'text' | 'choice' | 'csv';

export interface ZooKey {
  readonly type: ZooKeyType;
  /** The default value, as it would be written in `zoo.cfg`. */
  readonly default?: string;
  readonly unit?: 'ms' | 'ticks' | 'hours' | 'bytes' | 'KiB' | 'port';
  readonly choices?: readonly string[];
  readonly about: string;
  /** `file`: a plain `zoo.cfg` key. `property`: a system property that `zoo.cfg` may set. `jvm`: set only by `-D`. */
  readonly source: 'file' | 'property' | 'jvm';
  /** For a switch that the server compares with one word, in that letter case. Any other value means the opposite. */
  readonly exactWord?: string;
  /** The server opens this folder at its start, and ends if it cannot. */
  readonly isFolder?: true;
  /** Accepted, but without effect in the simulated server. */
  readonly inert?: true;
  /** What a change means. plugins/zookeeper/key-rules.ts has the rule of each name. */
  readonly onChange?:
    | 'ticks'
    | 'limit'
    | 'durability'
    | 'trust'
    | 'tls'
    | 'clients'
    | 'words'
    | 'unread'
    | 'metrics'
    | 'logs'
    | 'quorumSasl';
  /** The values that are fine however far they are from the old one and the default. */
  readonly safe?: readonly [lowest: number, highest: number];
  /** For a number of ticks: the shortest sensible time, which is that of Apache's `zoo_sample.cfg`. */
  readonly floor?: {
    readonly ms: number;
    readonly reason: string;
    readonly pauses?: readonly string[];
  };
}

type Declared = Omit<ZooKey, 'source'>;

const declare =
  (type: ZooKeyType) =>
  (about: string, value?: string | number | boolean, unit?: ZooKey['unit']): Declared => ({
    type,
    about,
    ...(value !== undefined && { default: String(value) }),
    ...(unit !== undefined && { unit }),
  });
const int = declare('int');
const bool = declare('bool');
const exactly = (exactWord: string, key: Declared): Declared => ({ ...key, exactWord });
const yesNo = (about: string, usual: 'yes' | 'no'): Declared =>
  exactly(usual === 'yes' ? 'no' : 'yes', declare('yes-no')(about, usual));
const path = declare('path');
const text = declare('text');
const csv = declare('csv');
const judged = (onChange: ZooKey['onChange'], key: Declared): Declared => ({ ...key, onChange });
const safe = (range: ZooKey['safe'], key: Declared): Declared => ({ ...key, safe: range });
const folder = (about: string): Declared => ({ ...path(about), isFolder: true });
const inert = (key: Declared): Declared => ({ ...key, inert: true });

function from<Name extends string>(source: ZooKey['source'], keys: Record<Name, Declared>) {
  const declared = Object.entries<Declared>(keys).map(([name, key]) => [name, { ...key, source }]);
  return Object.fromEntries(declared) as Readonly<Record<Name, ZooKey>>;
}

const FILE_KEYS = from('file', {
  tickTime: judged('ticks', int('Length of a tick, the unit of the other time limits', 3000, 'ms')),
  initLimit: {
    ...judged(
      'ticks',
      int(
        'Time limit for a follower to connect and synchronize; required in an ensemble',
        0,
        'ticks',
      ),
    ),
    floor: { ms: 20_000, reason: 'A follower must copy the whole database within it.' },
  },
  syncLimit: {
    ...judged(
      'ticks',
      int(
        'Time limit for silence between leader and follower; required in an ensemble',
        0,
        'ticks',
      ),
    ),
    floor: {
      ms: 10_000,
      reason: 'A server that waits longer for one fsync leaves the quorum.',
      pauses: ['QuorumPeerMain'],
    },
  },
  connectToLearnerMasterLimit: int(
    'Time limit for connecting to the leader; 0 uses initLimit',
    0,
    'ticks',
  ),
  dataDir: folder(
    'Directory of snapshots and the file `myid`, and of logs unless dataLogDir is set',
  ),
  dataLogDir: folder('Directory of transaction logs; default: dataDir'),
  clientPort: int('Port for clients; none if not set', undefined, 'port'),
  clientPortAddress: text('Address on which clientPort listens; default: all'),
  secureClientPort: judged(
    'tls',
    int('Port for clients with TLS; needs `serverCnxnFactory`', undefined, 'port'),
  ),
  secureClientPortAddress: judged(
    'tls',
    text('Address on which secureClientPort listens; default: all'),
  ),
  observerMasterPort: int('Port on which followers serve observers', undefined, 'port'),
  clientPortListenBacklog: int('Backlog of the client port; -1 uses the default of the system', -1),
  maxClientCnxns: safe(
    [60, 2_000],
    judged('limit', int('Maximum connections from one client address; 0 is unlimited', 60)),
  ),
  minSessionTimeout: judged('ticks', int('Minimum session timeout; -1 is 2 ticks', -1, 'ms')),
  maxSessionTimeout: judged('ticks', int('Maximum session timeout; -1 is 20 ticks', -1, 'ms')),
  electionAlg: int('Election algorithm; only 3 exists', 3),
  peerType: {
    ...declare('choice')('Role of this server; the server.N line takes precedence', 'participant'),
    choices: ['participant', 'observer'],
  },
  quorumListenOnAllIPs: bool('Listen on all addresses for quorum and election', false),
  syncEnabled: bool('Observers keep logs and snapshots on disk', true),
  standaloneEnabled: safe([0, 1], bool('A single server runs in standalone mode', true)),
  reconfigEnabled: bool('Allow changes of the membership at run time', false),
  dynamicConfigFile: path('File with the server, group and weight lines'),
  localSessionsEnabled: judged(
    'clients',
    bool('Create sessions that only one server knows', false),
  ),
  localSessionsUpgradingEnabled: bool(
    'Upgrade a local session to a global one when necessary',
    false,
  ),
  'autopurge.snapRetainCount': safe(
    [3, 100],
    int('Number of snapshots that the purge task keeps; at least 3', 3),
  ),
  'autopurge.purgeInterval': safe([1, 168], int('Time between two purges; 0 is never', 0, 'hours')),
  sslQuorum: judged('tls', bool('TLS between servers', false)),
  portUnification: bool('Accept servers with and without TLS, for a rolling change', false),
  sslQuorumReloadCertFiles: judged(
    'tls',
    bool('Use new certificates between servers without a restart', false),
  ),
  'quorum.auth.enableSasl': inert(bool('SASL between servers', false)),
  'quorum.auth.serverRequireSasl': judged(
    'quorumSasl',
    inert(bool('Require SASL from learners', false)),
  ),
  'quorum.auth.learnerRequireSasl': inert(bool('Require SASL from the leader', false)),
  'quorum.cnxn.threads.size': inert(int('Threads that connect to peers', 20)),
  'metricsProvider.className': judged(
    'metrics',
    text('The class that collects metrics; `PrometheusMetricsProvider` also has a port for them'),
  ),
  'multiAddress.enabled': inert(bool('Several addresses per server', false)),
  oraclePath: inert(path('The oracle of a two-server ensemble')),
  'jvm.pause.monitor': bool('Log pauses of the JVM', false),
  'jvm.pause.info-threshold.ms': judged('logs', int('A longer pause is logged', 1000, 'ms')),
  'jvm.pause.warn-threshold.ms': judged('logs', int('A longer pause is a warning', 10_000, 'ms')),
});

/** Builds the TLS keys for client connections (`ssl`) or for connections between servers (`ssl.quorum`). */
function tlsKeys<Prefix extends 'ssl' | 'ssl.quorum'>(prefix: Prefix, place: string) {
  const store = (what: string, holds: string) => ({
    [`${what}.location`]: path(`File with ${holds}, for ${place}`),
    [`${what}.password`]: text('Its password'),
    [`${what}.passwordPath`]: path('A file with the password'),
    [`${what}.type`]: text('`JKS`, `PEM` or `PKCS12`; default: by the name of the file'),
  });
  const keys = {
    ...store('keyStore', "the server's key and certificate"),
    ...store('trustStore', 'the certificates that are trusted'),
    clientAuth: text(
      'Whether the other side needs a certificate: `need`, `want` or `none`',
      'need',
    ),
    hostnameVerification: bool('Compare certificates with the names of hosts', true),
  };
  const named = Object.entries(keys).map(([name, key]) => [
    `${prefix}.${name}`,
    judged('tls', key),
  ]);
  return Object.fromEntries(named) as Readonly<Record<`${Prefix}.${keyof typeof keys}`, Declared>>;
}

const PROPERTY_KEYS = from('property', {
  '4lw.commands.whitelist': judged(
    'words',
    csv('Four-letter words that the server answers; * is all', 'srvr'),
  ),
  'db.autocreate': bool('A server with an empty disk takes part in elections', true),
  'snapshot.trust.empty': judged(
    'trust',
    bool('Load a log without any snapshot, as after an upgrade from 3.4', false),
  ),
  'closeSessionTxn.enabled': bool(
    'The transaction that ends a session lists its ephemeral znodes',
    true,
  ),
  'testingonly.initialZxid': text(
    'Counter in the zxid with which each leader begins; at 4294967295 it steps down',
  ),
  leaderServes: yesNo('The leader accepts clients', 'yes'),
  skipACL: judged('clients', yesNo('Ignore access control lists', 'no')),
  forceSync: judged('durability', yesNo('Sync the log before acknowledging a write', 'yes')),
  snapCount: int('Number of transactions between two snapshots', 100_000),
  snapSizeLimitInKb: int('Size of the log between two snapshots; 0 is unlimited', 4_194_304, 'KiB'),
  txnLogSizeLimitInKb: int('Maximum size of a log file; below 1 is unlimited', -1, 'KiB'),
  'observer.election.DelayMs': int(
    'Maximum delay before an observer looks for a leader again',
    200,
    'ms',
  ),
  'observer.reconnectDelayMs': int(
    'Maximum delay before an observer reconnects to its leader or follower',
    0,
    'ms',
  ),
  'observerMaster.sizeLimit': int(
    'Size of the transactions that a follower keeps for observers',
    33_554_432,
    'bytes',
  ),
  commitLogCount: int('Number of committed proposals that are kept in memory for learners', 500),
  globalOutstandingLimit: int(
    'Number of pending requests at which the server stops reading from clients',
    1000,
  ),
  preAllocSize: judged('unread', int('Size by which a log file is extended', 65_536, 'KiB')),
  maxCnxns: judged('limit', int('Maximum connections in total; 0 is unlimited', 0)),
  cnxTimeout: int('Time limit for connecting to the election port of a peer', 5000, 'ms'),
  quorumCnxnTimeoutMs: int('Time limit for the handshake of a peer; -1 is syncLimit', -1, 'ms'),
  electionPortBindRetry: int('Attempts to bind the election port; 0 is unlimited', 3),
  'fastleader.minNotificationInterval': int(
    'First timeout for a notification; it doubles',
    200,
    'ms',
  ),
  'fastleader.maxNotificationInterval': int('Maximum timeout for a notification', 60_000, 'ms'),
  'fsync.warningthresholdms': int('Log an fsync that takes longer', 1000, 'ms'),
  extendedTypesEnabled: bool('Allow znodes with a time to live', false),
  enforceQuota: judged('clients', bool('Refuse writes that exceed a hard quota', false)),
  'DigestAuthenticationProvider.superDigest': text('The super user, as `super:<digest>`'),
  'DigestAuthenticationProvider.enabled': judged(
    'clients',
    bool('Enable the scheme `digest`', true),
  ),
  'DigestAuthenticationProvider.digestAlg': judged(
    'clients',
    text('Hash algorithm of the scheme `digest`', 'SHA1'),
  ),
  superUser: judged('clients', text('A user of the scheme `sasl` who may do everything')),
  'SASLAuthenticationProvider.superPassword': text('The password of the SASL user `super`'),
  letAnySaslUserDoX: judged(
    'clients',
    text('An id of the scheme `sasl` in ACLs that stands for every such user'),
  ),
  allowSaslFailedClients: judged(
    'clients',
    bool('Keep connections of clients whose SASL login fails', false),
  ),
  sessionRequireClientSASLAuth: judged(
    'clients',
    bool('Refuse clients without a SASL login', false),
  ),
  'enforce.auth.enabled': judged(
    'clients',
    bool('Refuse clients without an id of `enforce.auth.schemes`', false),
  ),
  'enforce.auth.schemes': judged('clients', text('Schemes, separated by commas')),
  'kerberos.removeHostFromPrincipal': judged(
    'clients',
    exactly('true', bool('Ids without the host: `nn`, not `nn/m1`', false)),
  ),
  'kerberos.removeRealmFromPrincipal': judged(
    'clients',
    exactly('true', bool('Ids without the realm: `nn`, not `nn@LAB`', false)),
  ),
  jaasLoginRenew: inert(int('Time after which the server logs in again', undefined, 'ms')),
  ensembleAuthName: judged(
    'clients',
    text('Names of the ensemble, for clients that use the scheme `ensemble`'),
  ),
  'nio.sessionlessCnxnTimeout': int(
    'Time limit for a silent connection without a session',
    10_000,
    'ms',
  ),
  'admin.enableServer': exactly(
    'false',
    bool('Start the admin server, which answers commands over HTTP', true),
  ),
  'admin.serverPort': int('Port of the admin server', 8080, 'port'),
  'admin.serverAddress': text('Address of the admin server; 0.0.0.0 is all', '0.0.0.0'),
  'admin.commandURL': text('Path of the commands on the admin server', '/commands'),
  'admin.idleTimeout': int('Idle time limit for connections to the admin server', 30_000, 'ms'),
  'audit.enable': inert(bool('Write an audit log', false)),
  serverCnxnFactory: judged(
    'tls',
    text(
      'The class for client connections. `secureClientPort` needs `org.apache.zookeeper.server.NettyServerCnxnFactory`',
    ),
  ),
  'client.portUnification': judged(
    'tls',
    bool('Accept clients with TLS on clientPort as well', false),
  ),
  'ssl.protocol': judged(
    'tls',
    text('The version of TLS for real clients of `quorate serve`', 'TLSv1.2'),
  ),
  'ssl.enabledProtocols': judged('tls', text('The same for several versions, separated by commas')),
  'ssl.authProvider': judged('tls', text('The scheme of clients with a certificate', 'x509')),
  'X509AuthenticationProvider.superUser': judged(
    'clients',
    text('The super user, as the subject of a certificate: `CN=admin,O=Lab`'),
  ),
  ...tlsKeys('ssl', 'secureClientPort'),
  ...tlsKeys('ssl.quorum', 'connections between servers'),
  tcpKeepAlive: inert(bool('Use TCP keepalive on election connections', false)),
});

const JVM_KEYS = from('jvm', {
  'readonlymode.enabled': bool('Serve read-only clients when there is no leader', false),
  'jute.maxbuffer': safe(
    [2 ** 20, 2 ** 24],
    judged(
      'limit',
      int(
        'Maximum size of a client packet; twice as much is read from logs, snapshots and other servers',
        1_048_575,
        'bytes',
      ),
    ),
  ),
  'znode.container.checkIntervalMs': int(
    'Time between two searches for empty containers',
    60_000,
    'ms',
  ),
  'znode.container.maxPerMinute': int('Maximum number of containers deleted per minute', 10_000),
  'znode.container.maxNeverUsedIntervalMs': int(
    'Time limit for a container without a first child; 0 is unlimited',
    0,
    'ms',
  ),
});

/** Keys with a fixed name. {@link ZOO_KEY_FAMILIES} has `server.N`, `group.N` and `weight.N`. */
export const ZOO_KEYS = { ...FILE_KEYS, ...PROPERTY_KEYS, ...JVM_KEYS };

export type ZooKeyName = keyof typeof ZOO_KEYS;

/** Families of keys that share a prefix followed by a number or a name, such as `server.1`. */
export const ZOO_KEY_FAMILIES = {
  'server.': {
    example: 'server.1=m1:2888:3888',
    about: 'host:quorumPort:electionPort[:role][;[address:]clientPort] of one server',
  },
  'group.': { example: 'group.1=1:2:3', about: 'The servers of a group' },
  'weight.': { example: 'weight.1=2', about: 'The weight of a server in its group; default: 1' },
  'authProvider.': {
    example: 'authProvider.1=org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider',
    about: 'An additional authentication provider: that of the scheme `sasl` or `ensemble`',
  },
  'metricsProvider.': { example: 'metricsProvider.httpPort=7000', about: 'Passed to the provider' },
} as const;
