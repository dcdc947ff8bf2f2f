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
  tickTime: judged('ticks', int('Length of a tick, the unit for the other timeouts', 3000, 'ms')),
  initLimit: {
    ...judged(
      'ticks',
      int(
        'Timeout for a follower to connect and sync with the leader; required in an ensemble',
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
        'Maximum time without contact between the leader and a follower; required in an ensemble',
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
    'Timeout for connecting to the leader; 0 uses initLimit',
    0,
    'ticks',
  ),
  dataDir: folder(
    'Directory for snapshots and the `myid` file, and for transaction logs unless dataLogDir is set',
  ),
  dataLogDir: folder('Directory for transaction logs; default: dataDir'),
  clientPort: int('Client port; disabled if not set', undefined, 'port'),
  clientPortAddress: text('Address on which clientPort listens; default: all'),
  secureClientPort: judged(
    'tls',
    int('TLS client port; requires `serverCnxnFactory`', undefined, 'port'),
  ),
  secureClientPortAddress: judged(
    'tls',
    text('Address on which secureClientPort listens; default: all'),
  ),
  observerMasterPort: int('Port on which followers serve observers', undefined, 'port'),
  clientPortListenBacklog: int(
    'Listen backlog for the client port; -1 uses the system default',
    -1,
  ),
  maxClientCnxns: safe(
    [60, 2_000],
    judged('limit', int('Maximum connections from one client address; 0 is unlimited', 60)),
  ),
  minSessionTimeout: judged('ticks', int('Minimum session timeout; -1 means 2 ticks', -1, 'ms')),
  maxSessionTimeout: judged('ticks', int('Maximum session timeout; -1 means 20 ticks', -1, 'ms')),
  electionAlg: int('Election algorithm; only 3 is supported', 3),
  peerType: {
    ...declare('choice')('Role of this server; the server.N line takes precedence', 'participant'),
    choices: ['participant', 'observer'],
  },
  quorumListenOnAllIPs: bool('Listen on all addresses for quorum and election traffic', false),
  syncEnabled: bool('Whether observers write logs and snapshots to disk', true),
  standaloneEnabled: safe([0, 1], bool('Whether a single server runs in standalone mode', true)),
  reconfigEnabled: bool('Allow membership changes at run time', false),
  dynamicConfigFile: path('File that contains the server, group and weight lines'),
  localSessionsEnabled: judged(
    'clients',
    bool('Create sessions that are local to one server', false),
  ),
  localSessionsUpgradingEnabled: bool(
    'Upgrade a local session to a global one when necessary',
    false,
  ),
  'autopurge.snapRetainCount': safe(
    [3, 100],
    int('Number of snapshots that the purge task keeps; at least 3', 3),
  ),
  'autopurge.purgeInterval': safe(
    [1, 168],
    int('Interval between purges; 0 disables purging', 0, 'hours'),
  ),
  sslQuorum: judged('tls', bool('Use TLS between servers', false)),
  portUnification: bool(
    'Accept both TLS and plaintext connections from other servers, for a rolling migration',
    false,
  ),
  sslQuorumReloadCertFiles: judged(
    'tls',
    bool('Reload server-to-server certificates without a restart', false),
  ),
  'quorum.auth.enableSasl': inert(bool('Use SASL between servers', false)),
  'quorum.auth.serverRequireSasl': judged(
    'quorumSasl',
    inert(bool('Require SASL from learners', false)),
  ),
  'quorum.auth.learnerRequireSasl': inert(bool('Require SASL from the leader', false)),
  'quorum.cnxn.threads.size': inert(int('Number of threads that connect to peers', 20)),
  'metricsProvider.className': judged(
    'metrics',
    text('The class that collects metrics; `PrometheusMetricsProvider` also serves them on a port'),
  ),
  'multiAddress.enabled': inert(bool('Allow several addresses per server', false)),
  oraclePath: inert(path('Path to the oracle file for a two-server ensemble')),
  'jvm.pause.monitor': bool('Log JVM pauses', false),
  'jvm.pause.info-threshold.ms': judged(
    'logs',
    int('JVM pauses longer than this are logged', 1000, 'ms'),
  ),
  'jvm.pause.warn-threshold.ms': judged(
    'logs',
    int('JVM pauses longer than this are logged as warnings', 10_000, 'ms'),
  ),
});

/** Builds the TLS keys for client connections (`ssl`) or for connections between servers (`ssl.quorum`). */
function tlsKeys<Prefix extends 'ssl' | 'ssl.quorum'>(prefix: Prefix, place: string) {
  const store = (what: string, holds: string) => ({
    [`${what}.location`]: path(`File with ${holds}, for ${place}`),
    [`${what}.password`]: text('Its password'),
    [`${what}.passwordPath`]: path('A file that contains the password'),
    [`${what}.type`]: text('`JKS`, `PEM` or `PKCS12`; default: inferred from the file name'),
  });

  const keys = {
    ...store('keyStore', "the server's key and certificate"),
    ...store('trustStore', 'the trusted certificates'),
    clientAuth: text(
      'Whether the peer must present a certificate: `need`, `want` or `none`',
      'need',
    ),
    hostnameVerification: bool('Verify that certificates match hostnames', true),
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
    csv('Four-letter commands that the server accepts; * allows all', 'srvr'),
  ),
  'db.autocreate': bool('Whether a server with an empty disk takes part in elections', true),
  'snapshot.trust.empty': judged(
    'trust',
    bool('Allow loading a transaction log without a snapshot, as after an upgrade from 3.4', false),
  ),
  'closeSessionTxn.enabled': bool(
    'Whether the transaction that closes a session lists its ephemeral znodes',
    true,
  ),
  'testingonly.initialZxid': text(
    'Initial zxid counter for each new leader, which steps down at 4294967295',
  ),
  leaderServes: yesNo('Whether the leader accepts client connections', 'yes'),
  skipACL: judged('clients', yesNo('Ignore access control lists', 'no')),
  forceSync: judged('durability', yesNo('Sync the log before acknowledging a write', 'yes')),
  snapCount: int('Number of transactions between snapshots', 100_000),
  snapSizeLimitInKb: int('Log size that triggers a snapshot; 0 is unlimited', 4_194_304, 'KiB'),
  txnLogSizeLimitInKb: int('Maximum size of a log file; values below 1 mean unlimited', -1, 'KiB'),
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
    'Total size of the transactions that a follower keeps for observers',
    33_554_432,
    'bytes',
  ),
  commitLogCount: int('Number of committed proposals that are kept in memory for learners', 500),
  globalOutstandingLimit: int(
    'Number of pending requests at which the server stops reading from clients',
    1000,
  ),
  preAllocSize: judged('unread', int('Amount by which a log file grows at a time', 65_536, 'KiB')),
  maxCnxns: judged('limit', int('Maximum connections in total; 0 is unlimited', 0)),
  cnxTimeout: int("Timeout for connecting to a peer's election port", 5000, 'ms'),
  quorumCnxnTimeoutMs: int("Timeout for a peer's handshake; -1 uses syncLimit", -1, 'ms'),
  electionPortBindRetry: int('Number of attempts to bind the election port; 0 is unlimited', 3),
  'fastleader.minNotificationInterval': int(
    'Initial timeout for an election notification; it doubles on each retry',
    200,
    'ms',
  ),
  'fastleader.maxNotificationInterval': int(
    'Maximum timeout for an election notification',
    60_000,
    'ms',
  ),
  'fsync.warningthresholdms': int('Log a warning if an fsync takes longer than this', 1000, 'ms'),
  extendedTypesEnabled: bool('Allow znodes with a time to live', false),
  enforceQuota: judged('clients', bool('Reject writes that exceed a hard quota', false)),
  'DigestAuthenticationProvider.superDigest': text('The superuser, as `super:<digest>`'),
  'DigestAuthenticationProvider.enabled': judged(
    'clients',
    bool('Enable the `digest` scheme', true),
  ),
  'DigestAuthenticationProvider.digestAlg': judged(
    'clients',
    text('Hash algorithm for the `digest` scheme', 'SHA1'),
  ),
  superUser: judged('clients', text('A `sasl` user with superuser privileges')),
  'SASLAuthenticationProvider.superPassword': text('The password of the SASL user `super`'),
  letAnySaslUserDoX: judged('clients', text('A `sasl` ID that matches every SASL user in ACLs')),
  'fips-mode': judged(
    'clients',
    bool('Forbid password logins; simulated, and on by default, since ZooKeeper 3.9', false),
  ),
  allowSaslFailedClients: judged(
    'clients',
    bool("Keep a client's connection open if its SASL login fails", false),
  ),
  sessionRequireClientSASLAuth: judged(
    'clients',
    bool('Reject clients that have not logged in with SASL', false),
  ),
  'enforce.auth.enabled': judged(
    'clients',
    bool('Reject clients that have not authenticated with one of `enforce.auth.schemes`', false),
  ),
  'enforce.auth.schemes': judged('clients', text('Comma-separated list of authentication schemes')),
  'kerberos.removeHostFromPrincipal': judged(
    'clients',
    exactly('true', bool('Strip the host from principals, so `nn/m1` becomes `nn`', false)),
  ),
  'kerberos.removeRealmFromPrincipal': judged(
    'clients',
    exactly('true', bool('Strip the realm from principals, so `nn@LAB` becomes `nn`', false)),
  ),
  jaasLoginRenew: inert(int('Interval at which the server renews its login', undefined, 'ms')),
  ensembleAuthName: judged(
    'clients',
    text('Ensemble names, for clients that use the `ensemble` scheme'),
  ),
  'nio.sessionlessCnxnTimeout': int(
    'Timeout for an idle connection that has no session',
    10_000,
    'ms',
  ),
  'admin.enableServer': exactly(
    'false',
    bool('Start the admin server, which accepts commands over HTTP', true),
  ),
  'admin.serverPort': int('Port of the admin server', 8080, 'port'),
  'admin.serverAddress': text(
    'Address of the admin server; 0.0.0.0 listens on all interfaces',
    '0.0.0.0',
  ),
  'admin.commandURL': text('URL path for admin server commands', '/commands'),
  'admin.idleTimeout': int('Idle timeout for admin server connections', 30_000, 'ms'),
  'audit.enable': inert(bool('Write an audit log', false)),
  serverCnxnFactory: judged(
    'tls',
    text(
      'The class that handles client connections. `secureClientPort` requires `org.apache.zookeeper.server.NettyServerCnxnFactory`',
    ),
  ),
  'client.portUnification': judged('tls', bool('Also accept TLS clients on clientPort', false)),
  'ssl.protocol': judged(
    'tls',
    text('The TLS version for real clients of `quorate serve`', 'TLSv1.2'),
  ),
  'ssl.enabledProtocols': judged(
    'tls',
    text('Comma-separated list of TLS versions for real clients of `quorate serve`'),
  ),
  'ssl.authProvider': judged(
    'tls',
    text('The authentication scheme for clients that present a certificate', 'x509'),
  ),
  'X509AuthenticationProvider.superUser': judged(
    'clients',
    text('The superuser, as a certificate subject such as `CN=admin,O=Lab`'),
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
        'Maximum size of a client packet; the limit is twice this for logs, snapshots and other servers',
        1_048_575,
        'bytes',
      ),
    ),
  ),
  'znode.container.checkIntervalMs': int(
    'Interval between checks for empty containers',
    60_000,
    'ms',
  ),
  'znode.container.maxPerMinute': int('Maximum number of containers deleted per minute', 10_000),
  'znode.container.maxNeverUsedIntervalMs': int(
    'How long to keep a container that has never had a child; 0 is unlimited',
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
    about: 'An additional authentication provider, for the `sasl` or `ensemble` scheme',
  },
  'metricsProvider.': { example: 'metricsProvider.httpPort=7000', about: 'Passed to the provider' },
} as const;
