/** What keeps a real ZooKeeper from serving keeps ours from it too, or the result says that it may. */

import { describe, expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const CONF = '/root/zookeeper-3.8.4/conf';
const DATA = '/tmp/zookeeper/version-2';
const servers = Object.fromEntries(
  ['a', 'b', 'c'].map((host, at) => [`server.${at + 1}`, `${host}:2888:3888`]),
);
const ENSEMBLE = { plugins: ['zookeeper'], hosts: ['a', 'b', 'c'], conf: { 'zoo.cfg': servers } };
const SINGLE = {
  plugins: ['zookeeper'],
  hosts: ['a'],
  conf: { 'zoo.cfg': { dataDir: '/tmp/zookeeper' } },
};

async function played(cluster: object, ...timeline: readonly object[]) {
  const run = await play({ name: 'a case', cluster, timeline }, { executor: 'inline' });
  return run.expectPassed().result;
}

const onA = (run: string) => ({ host: 'a', run, exit: 'any' });
const logged = (contains: string) => ({
  expect: { log: 'QuorumPeerMain', host: 'a', contains },
  within: '20s',
});
const restartedAfter = (change: string) => [
  onA('zkCli.sh create /kept 1; zkServer.sh stop'),
  onA(`${change}; zkServer.sh start`),
  { wait: '4s' },
];
const setting = (...lines: string[]) =>
  lines.map((line) => `echo '${line}' >> ${CONF}/zoo.cfg`).join('; ');
const flags = (text: string) => `echo 'JVMFLAGS="${text}"' > ${CONF}/java.env`;

describe('servers', () => {
  test.each([
    [setting('dataLogDir=/logs'), 'Snapshot directory has log files'],
    [
      `cp -r /tmp/zookeeper /other; ${setting('dataLogDir=/other')}`,
      'Log directory has snapshot files',
    ],
    [`rm -r ${DATA}; ${flags('-Dzookeeper.datadir.autocreate=false')}`, 'Missing data directory'],
    [
      setting('clientPortAddress=nowhere'),
      'UnknownHostException: nowhere: Name or service not known',
    ],
    [`sed -i '/ a$/d' /etc/hosts; sed -i s/=a:/=a.lab:/ ${CONF}/zoo.cfg`, 'Unresolved address'],
    [
      setting('metricsProvider.className=org.apache.zookeeper.metrics.Prometheus'),
      'metrics provider class was not found',
    ],
    [setting('watchManagerName=org.apache.zookeeper.server.WatchManager'), "Couldn't instantiate"],
    [
      `echo 'QuorumServer { x.Y required; };' > /jaas; ${flags('-Djava.security.auth.login.config=/jaas')}; ${setting('quorum.auth.enableSasl=true')}`,
      "section 'QuorumLearner' could not be found",
    ],
    [setting('cnxTimeout=5s'), 'NumberFormatException: For input string: "5s"'],
    [setting('nio.numSelectorThreads=0'), 'numSelectorThreads must be at least 1'],
    [flags('-Xms4g'), 'Initial heap size set to a larger value'],
    [`echo ZK_SERVER_HEAP=2g > ${CONF}/java.env`, 'Invalid maximum heap size: -Xmx2gm'],
  ])('a server exits at startup after `%s`', async (change, message) => {
    await played(ENSEMBLE, ...restartedAfter(change), logged(message), {
      expect: { process: 'QuorumPeerMain', host: 'a', is: 'gone' },
    });
  });

  test.each([
    [
      setting('enforce.auth.enabled=true', 'enforce.auth.schemes=sasl'),
      'Authentication scheme sasl is not available',
    ],
    [`echo -n 7 > ${DATA}/acceptedEpoch`, 'is less than accepted epoch, 7'],
    [`sed -i 's/.* a$/127.0.1.1 a/' /etc/hosts`, 'LOOKING'],
  ])('a server runs but never serves after `%s`', async (change, message) => {
    const { traceEvents } = await played(ENSEMBLE, ...restartedAfter(change), logged(message), {
      expect: { role: 'QuorumPeerMain', host: 'a', is: 'looking' },
      for: '60s',
    });
    // The real server tries hundreds of times a second, which no run could afford.
    expect(traceEvents).toBeLessThan(5_000);
  });

  test('a server reports a truncated snapshot, and loads an older one', async () => {
    await played(
      SINGLE,
      ...restartedAfter(`head -c 200 ${DATA}/snapshot.0 > ${DATA}/snapshot.1`),
      logged('Invalid snapshot snapshot.1. len = '),
      { expect: { znode: '/kept', is: '1' } },
    );
  });

  test('a server logs a slow fsync and, if configured, a pause', async () => {
    await played(
      SINGLE,
      ...restartedAfter(setting('jvm.pause.monitor=true', 'fsync.warningthresholdms=50')),
      { fault: 'pause', process: 'QuorumPeerMain', host: 'a', for: '3s' },
      logged('pause of approximately 2750 ms, total pause: info level: 1, warn level: 0'),
      { fault: 'disk', host: 'a', is: 'slow', factor: 100 },
      onA('zkCli.sh set /kept 2'),
      logged('fsync-ing the write ahead log in SyncThread:'),
    );
  });
});

describe('jute.maxbuffer', () => {
  const big = onA(`zkCli.sh create /big $(printf '%05000d' 0)`);
  const small = flags('-Djute.maxbuffer=0x7d0');

  test('jute.maxbuffer limits what a server reads from its own log', async () => {
    await played(
      SINGLE,
      big,
      ...restartedAfter(small),
      logged('IOException: Unreasonable length = 5'),
    );
  });

  test('jute.maxbuffer limits what a server reads from a snapshot', async () => {
    const onlySnapshot = `cd ${DATA}; rm log.* snapshot.0`;
    const steps = [big, ...restartedAfter('true'), ...restartedAfter(`${onlySnapshot}; ${small}`)];
    await played(SINGLE, ...steps, logged('Not able to find valid snapshots'));
  });

  test('jute.maxbuffer is doubled for logs and snapshots, unless the extra size is set', async () => {
    const serves = { expect: { role: 'QuorumPeerMain', host: 'a', is: 'standalone' } };
    await played(SINGLE, big, ...restartedAfter(flags('-Djute.maxbuffer=3000')), serves);
    const extra = flags('-Djute.maxbuffer=3000 -Dzookeeper.jute.maxbuffer.extrasize=0');
    await played(SINGLE, big, ...restartedAfter(extra), logged('Unreasonable length'));
  });

  test('jute.maxbuffer limits the replies that a client reads', async () => {
    await played(SINGLE, big, {
      ...onA('CLIENT_JVMFLAGS=-Djute.maxbuffer=2000 zkCli.sh get /big'),
      expect: { output: { contains: 'ConnectionLoss for /big' } },
    });
  });
});

describe('caveats', () => {
  test.each([
    ['ZOOKEEPER-2332', 'known-bug', restartedAfter(`touch ${DATA}/log.100000009`)],
    ['ZOOKEEPER-4643', 'known-bug', restartedAfter(`echo -n 5 > ${DATA}/currentEpoch.tmp`)],
    [
      'quota-of-root',
      'known-bug',
      [onA('zkCli.sh create /zookeeper/quota/zookeeper_limits count=1,bytes=1')],
    ],
    [
      'torn-record',
      'known-bug',
      [
        { fault: 'disk', host: 'a', is: 'full' },
        { host: 'b', run: 'zkCli.sh create /x', exit: 'any' },
      ],
    ],
    [
      'quorum.auth.enableSasl',
      'not-modelled',
      restartedAfter(setting('quorum.auth.enableSasl=true')),
    ],
    ['watchManagerName=my.Own', 'not-modelled', restartedAfter(setting('watchManagerName=my.Own'))],
  ])('a run reports the caveat %s', async (name, kind, steps) => {
    const { caveats } = await played(ENSEMBLE, ...steps);
    expect(caveats).toContainEqual(
      expect.objectContaining({ name, kind, program: 'QuorumPeerMain' }),
    );
  });

  test.each([
    ['leader', ['unanswered-reconfig']],
    ['any follower', []],
  ])('a reconfiguration that removes the %s notes %j', async (role, notes) => {
    const zooCfg = { ...servers, reconfigEnabled: true, skipACL: 'yes' };
    const { caveats = [] } = await played(
      { ...ENSEMBLE, conf: { 'zoo.cfg': zooCfg } },
      { let: { leaving: `${role} QuorumPeerMain` } },
      { host: 'a', run: 'zkCli.sh reconfig -remove ${{ leaving.id }}' },
    );
    expect(caveats.map(({ name }) => name)).toEqual(notes);
  });

  test('an ordinary restart produces no caveats', async () => {
    expect((await played(ENSEMBLE, ...restartedAfter('true'))).caveats).toBeUndefined();
  });

  test('caveats are the same in threads, list all hosts, and appear in the report', async () => {
    const timeline = [
      onA('zkCli.sh create /kept 1'),
      {
        host: ['c', 'b'],
        run: `zkServer.sh stop; touch ${DATA}/log.100000009; zkServer.sh start; sleep 2`,
      },
    ];
    const source = { name: 'a case', cluster: ENSEMBLE, timeline };
    const [inline, threads] = [
      await play(source, { executor: 'inline' }),
      await play(source, { executor: 'threads' }),
    ];
    expect(threads.result.caveats).toEqual(inline.result.caveats);
    expect(inline.report()).toMatch(
      /ZooKeeper 3.8.4 would fail here \(ZOOKEEPER-2332\): .* QuorumPeerMain on c, b, at/,
    );
  });
});
