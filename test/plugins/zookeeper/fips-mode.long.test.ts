/** FIPS mode is on by default since ZooKeeper 3.9. It affects password logins, and how certificates are matched with hosts. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const DIGEST = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
const USERS = `{ ${DIGEST} user_app="quince"; };`;
const PASSWORD = `{ ${DIGEST} username="app" password="quince"; };`;
const KERBEROS =
  '{ com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true principal="app@A"; };';
const JAAS = '-Djava.security.auth.login.config=/root/jaas.conf';
const OFF = '-Dzookeeper.fips-mode=false';
const ENSEMBLE = { 'z[1:3]': { roles: 'QuorumPeerMain' } };
const REFUSAL = 'will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.';
const LOGS = '/root/zookeeper-3.8.4/logs';

function loginConf(server: string, client: string, zooCfg: object = {}) {
  return {
    'zoo.cfg': {
      'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      ...zooCfg,
    },
    'java.env': `export SERVER_JVMFLAGS="${JAAS} ${server}"\nexport CLIENT_JVMFLAGS="${JAAS} ${client}"\n`,
    '/root/jaas.conf': `Server ${USERS} Client ${PASSWORD} QuorumServer ${USERS} QuorumLearner ${PASSWORD}\n`,
  };
}

async function caveatsOf(
  zookeeper: string,
  cluster: object,
  timeline: object[],
  start = 'running',
) {
  const scenario = { cluster: { software: { zookeeper }, ...cluster }, start, timeline };
  const run = await play(scenario, { executor: 'inline' });
  run.expectPassed();
  return (run.result.caveats ?? [])
    .filter(({ kind }) => kind === 'not-modelled')
    .map(({ name }) => name);
}

const CREATE = { host: 'z1', run: 'zkCli.sh create /jobs 1 auth::cdrwa' };
const refused = (...contains: string[]) => ({
  ...CREATE,
  expect: { exit: 1, output: { contains } },
});
const LOGINS = {
  works: [CREATE],
  'fails in the client': [refused(`Client ${REFUSAL}`, 'KeeperErrorCode = AuthFailed')],
  'fails in the server': [
    refused('KeeperErrorCode = AuthFailed'),
    { host: 'z1', run: `grep -r 'FIPS mode may have blocked DIGEST-MD5' ${LOGS}` },
  ],
};

test.each([
  ['3.8.6', '', '', 'works'],
  ['3.9.3', '', '', 'works'],
  ['3.9.4', '', '', 'fails in the client'],
  ['3.9.5', '', OFF, 'works'],
  ['3.9.6', '', OFF, 'fails in the server'],
  ['3.10.0', '', '', 'fails in the client'],
  ['3.10.0', OFF, '', 'fails in the client'],
  ['3.10.0', OFF, OFF, 'works'],
] as const)(
  '%s with server flags "%s" and client flags "%s": a password login %s',
  async (version, server, client, result) => {
    const cluster = { hosts: ENSEMBLE, conf: loginConf(server, client) };
    expect(await caveatsOf(version, cluster, LOGINS[result])).toEqual([]);
  },
);

test('Kerberos logins work in FIPS mode', async () => {
  const conf = {
    ...loginConf('', ''),
    '/root/jaas.conf': `Server ${KERBEROS} Client ${KERBEROS}\n`,
  };
  await caveatsOf('3.10.0', { hosts: ENSEMBLE, conf }, [CREATE]);
});

test.each([
  ['3.8.4', ['fips-mode']],
  ['3.9.5', []],
])('%s with an explicit FIPS mode has the notes %j', async (version, notes) => {
  const cluster = { hosts: ENSEMBLE, conf: { 'zoo.cfg': { 'fips-mode': true } } };
  expect(await caveatsOf(version, cluster, [{ wait: '1s' }])).toEqual(notes);
});

test.each([
  ['3.9.5', {}, true],
  ['3.9.7', {}, false],
  ['3.9.7', { 'fips-mode': false }, true],
])("Hadoop's bundled client logs in to %s with %j: %s", async (version, zooCfg, works) => {
  const conf = {
    ...loginConf('', '', zooCfg),
    'hadoop-env.sh': `export HDFS_ZKFC_OPTS="${JAAS}"\n`,
  };
  const timeline = [
    { host: ['m1', 'm2', 'm3'], run: 'zkServer.sh start' },
    { expect: { count: 'follower QuorumPeerMain', is: 2 }, within: '10s' },
    { host: 'm1', run: `${works ? '' : '! '}hdfs zkfc -formatZK` },
  ];
  await caveatsOf(version, { extends: 'quorate/hdfs-ha-tuned', conf }, timeline, 'configured');
});

const startEnsemble = (followers: number) => [
  { host: ['z1', 'z2', 'z3'], run: 'zkServer.sh start' },
  { wait: '10s' },
  { expect: { count: 'follower QuorumPeerMain', is: followers } },
];

test.each([
  ['3.9.3', '', true, 2],
  ['3.9.4', '', true, 0],
  ['3.9.4', '', false, 2],
  ['3.9.4', OFF, true, 2],
])(
  '%s with flags "%s" and learnerRequireSasl=%s has %i followers',
  async (version, flags, logsIn, followers) => {
    const zooCfg = { 'quorum.auth.enableSasl': true, 'quorum.auth.learnerRequireSasl': logsIn };
    const cluster = { hosts: ENSEMBLE, conf: loginConf(flags, '', zooCfg) };
    await caveatsOf(version, cluster, startEnsemble(followers), 'configured');
  },
);

test('a server in FIPS mode cannot follow a leader that it must log in to', async () => {
  const zooCfg = { 'quorum.auth.enableSasl': true, 'quorum.auth.learnerRequireSasl': true };
  const conf = loginConf(`$([ $(hostname) = z1 ] || echo ${OFF})`, '', zooCfg);
  const timeline = [
    { host: ['z2', 'z3'], run: 'zkServer.sh start' },
    { host: 'z1', run: 'sleep 5; zkServer.sh start; sleep 5' },
    { expect: { count: 'follower QuorumPeerMain', is: 1 } },
    { host: 'z1', run: `grep -r 'QuorumLearner ${REFUSAL}' ${LOGS}` },
  ];
  await caveatsOf('3.9.4', { hosts: ENSEMBLE, conf }, timeline, 'configured');
});

/** Replaces these stores on all hosts with one self-signed certificate for `names`. */
function installCertificate(names: string, stores: readonly string[]) {
  const hosts = ['z1', 'z2', 'z3'];
  const create = `keytool -genkeypair -alias a -keyalg RSA -dname CN=a -ext san=${names} -keystore a.jks -storepass changeit`;
  const copies = hosts.flatMap((host) => stores.map((store) => `scp a.jks ${host}:${store}`));
  return { host: hosts[0], run: [create, ...copies].join('\n') };
}

function quorumTls(zooCfg: object = {}) {
  const stores = {
    'ssl.quorum.keyStore.location': '/root/server.jks',
    'ssl.quorum.keyStore.password': 'changeit',
    'ssl.quorum.trustStore.location': '/root/trust.jks',
    'ssl.quorum.trustStore.password': 'changeit',
  };
  return { hosts: ENSEMBLE, conf: { 'zoo.cfg': { sslQuorum: true, ...stores, ...zooCfg } } };
}

test.each([
  ['3.9.5', {}, 2],
  ['3.9.5', { 'fips-mode': false }, 1],
  ['3.9.6', {}, 1],
])(
  "%s with %j has %i followers if a server has another's certificate",
  async (version, zooCfg, followers) => {
    const timeline = [
      { host: 'z1', run: 'scp z2:/root/server.jks .' },
      ...startEnsemble(followers),
    ];
    await caveatsOf(version, quorumTls(zooCfg), timeline, 'configured');
  },
);

test.each([
  ['3.9.5', {}, []],
  ['3.9.6', {}, ['fips-mode=true']],
  ['3.9.6', { 'fips-mode': false }, []],
  ['3.10.0', { 'fips-mode': false }, ['ssl.quorum.allowReverseDnsLookup=false']],
  ['3.10.0', { 'fips-mode': false, 'ssl.quorum.allowReverseDnsLookup': true }, []],
  ['3.10.0', { 'ssl.quorum.hostnameVerification': false }, []],
])(
  '%s with %j notes %j for peer certificates without an address',
  async (version, zooCfg, notes) => {
    const timeline = [
      installCertificate('dns:z1,dns:z2,dns:z3', ['/root/server.jks', '/root/trust.jks']),
      ...startEnsemble(2),
    ];
    expect(await caveatsOf(version, quorumTls(zooCfg), timeline, 'configured')).toEqual(notes);
  },
);

test.each([
  ['3.9.5', 'dns:z1', []],
  ['3.9.5', 'ip:$(hostname -i)', ['fips-mode=true']],
  ['3.8.4', 'ip:$(hostname -i)', []],
])(
  'a %s client that connects by name to a certificate for %s notes %j',
  async (version, names, notes) => {
    const stores = ['keyStore', 'trustStore']
      .map(
        (store) =>
          `-Dzookeeper.ssl.${store}.location=/root/all.jks -Dzookeeper.ssl.${store}.password=changeit`,
      )
      .join(' ');
    const secure =
      '-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty -Dzookeeper.client.secure=true';
    const conf = {
      'zoo.cfg': {
        secureClientPort: 2281,
        serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
      },
      'java.env': `export SERVER_JVMFLAGS="${stores}"\nexport CLIENT_JVMFLAGS="${stores} ${secure}"\n`,
    };
    const timeline = [
      installCertificate(names, ['/root/all.jks']),
      ...startEnsemble(2),
      { host: 'z1', run: 'zkCli.sh -server z1:2281 ls /' },
    ];
    expect(await caveatsOf(version, { hosts: ENSEMBLE, conf }, timeline, 'configured')).toEqual(
      notes,
    );
  },
);

test('certificates with both a name and an address need no note', async () => {
  expect(await caveatsOf('3.10.0', quorumTls(), [{ wait: '1s' }])).toEqual([]);
});
