/** ZooKeeper 3.4 to 3.6: what they lack, and the notes of runs that meet an unmodelled difference. */

import { expect, test } from 'vitest';
import { releaseDifferencesFor } from '../../../core/plugin/declarations/releases.ts';
import { definePlugin } from '../../../core/plugin/index.ts';
import { type Client, connect } from '../../../core/zookeeper/client/client.ts';
import { createProtected } from '../../../core/zookeeper/client/recipes/protected-node.ts';
import { parseZooCfg } from '../../../core/zookeeper/zoo-cfg/parse.ts';
import { releases } from '../../../plugins/zookeeper/releases.ts';
import { play } from '../../support/play.ts';

const ENSEMBLE = 'm[1:3]';

const printed = (contains: string) => ({ output: { contains } });

async function caveatsOf(zookeeper: string, hosts: string, timeline: readonly object[]) {
  const cluster = { software: { zookeeper }, hosts: { [hosts]: { roles: ['QuorumPeerMain'] } } };
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  run.expectPassed();
  return (run.result.caveats ?? []).map(({ name }) => name);
}

test.each([
  ['3.4.14', { fault: 'power-off' }, ['The slow election']],
  ['3.4.14', { fault: 'kill', process: 'QuorumPeerMain' }, []],
  ['3.6.4', { fault: 'power-off' }, []],
])('an election of %s after %j notes %j', async (version, fault, notes) => {
  const timeline = [
    { ...fault, host: 'm3' },
    { fault: 'restart', process: 'QuorumPeerMain', host: 'm1' },
    { expect: { count: 'follower QuorumPeerMain', is: 1 }, within: '30s' },
  ];
  expect(await caveatsOf(version, ENSEMBLE, timeline)).toEqual(notes);
});

function parse(zookeeper: string, lines: string) {
  const release = releaseDifferencesFor([{ name: 'zookeeper', releases }], { zookeeper });
  const text = `dataDir=/d\nclientPort=2181\n${lines}\n`;
  return parseZooCfg(text, { path: 'zoo.cfg', readFile: () => undefined, release });
}

test.each([
  ['server.1=a:2888:3888;2181', 'For input string: "3888;2181"'],
  ['server.1=a:2888:3888:participant;2181', 'Unrecognised peertype: a:2888:3888:participant;2181'],
  ['clientPort=0', 'clientPort is not set'],
  ['minSessionTimeout=4000', 'minSessionTimeout must not be larger than maxSessionTimeout'],
])('only 3.4 refuses %j', (line, message) => {
  const result = parse('3.4.14', line);
  expect(!result.ok && (result.error.cause ?? result.error.message)).toBe(message);
  expect(parse('3.6.4', line).ok).toBe(true);
});

test.each([
  ['server.1=a:2888:3888 ', '3.4.14', '3.6.4'],
  ['dynamicConfigFile=/missing', '3.4.14', '3.6.4'],
  ['electionAlg=0', '3.4.14', '3.6.4'],
  ['syncEnabled=yes', '3.6.4', '3.8.4'],
])('%j is accepted by %s, but not by %s', (line, older, newer) => {
  expect([parse(older, line).ok, parse(newer, line).ok]).toEqual([true, false]);
});

test.each([
  ['3.4.6', '4lw.commands.whitelist=stat', { fourLetterWords: '*' }],
  ['3.4.14', 'sslQuorum=true', { sslQuorum: false, trustEmptySnapshot: true }],
  ['3.6.4', 'enforceQuota=true', { enforceQuota: false }],
])('%s ignores %j', (version, line, config) => {
  expect(parse(version, line)).toMatchObject({ config });
});

test('the scripts and four-letter words of 3.4 are the old ones', async () => {
  const steps = [
    { run: 'zkCli.sh create /a; zkCli.sh get /a', expect: printed('Node does not exist: /a') },
    {
      run: 'zkCli.sh create /a x; zkCli.sh deleteall /a; zkCli.sh get /a',
      expect: printed('dataLength = 1'),
    },
    { run: 'zkCli.sh get -s /a', expect: printed('Path must start with') },
    { run: 'zkCli.sh rmr /a; zkCli.sh ls2 /', expect: printed('[zookeeper]') },
    { run: 'zkCli.sh ls /zookeeper', expect: printed('[quota]') },
    { run: "printf 'ls /\\nquit\\n' | zkCli.sh | tail -n 1", expect: 'Quitting...' },
    { run: 'echo ruok | nc m1 2181', expect: 'imok' },
    { run: 'echo mntr | nc m1 2181 | wc -l', expect: '16' },
    { run: 'curl -s http://m1:8080/commands/ruok', exit: 7 },
    { run: 'zkServer.sh start', expect: printed('already running') },
    { run: 'zkServer.sh stop; zkCli.sh ls /', exit: 1, expect: printed('ConnectionLossException') },
  ];
  expect(
    await caveatsOf(
      '3.4.14',
      'm1',
      steps.map((step) => ({ host: 'm1', ...step })),
    ),
  ).toEqual(['The prompt of `zkCli.sh` for piped commands']);
});

test('the client of 3.6 has neither `whoami` nor hard quotas', async () => {
  await caveatsOf('3.6.4', 'm1', [
    { host: 'm1', run: 'zkCli.sh whoami', exit: 127, expect: printed('Command not found') },
    {
      host: 'm1',
      run: 'zkCli.sh setquota -N 1 /zookeeper',
      exit: 1,
      expect: printed('Unrecognized option'),
    },
  ]);
});

test('a run of 3.4.6 notes each difference that it meets', async () => {
  const lines = [
    'zkCli.sh ls /',
    `echo 'create /a "b"' | zkCli.sh`,
    'zkCli.sh -server m1,unknown </dev/null',
    'zkServer.sh --config /root/zookeeper-3.8.4/conf status',
  ];
  expect(
    await caveatsOf(
      '3.4.6',
      'm1',
      lines.map((run) => ({ host: 'm1', run })),
    ),
  ).toEqual([
    'A bug of zkCli.sh',
    'The old parser of zkCli.sh',
    "The old client's name resolution",
    'The absence of --config',
  ]);
});

test('the client of 3.5 still has `rmr` and `ls2`', async () => {
  await caveatsOf('3.5.10', 'm1', [
    { host: 'm1', run: 'zkCli.sh create /a; zkCli.sh create /a/b' },
    { host: 'm1', run: 'zkCli.sh rmr /a', expect: printed('has been deprecated') },
    { host: 'm1', run: 'zkCli.sh ls2 /', expect: printed('[zookeeper]\ncZxid') },
  ]);
});

test.each<[string, string[], (zk: Client) => Promise<unknown>]>([
  ['a recipe', [], (zk) => createProtected(zk, '/a', 'lock', null)],
  ['create2', ['The absence of create2'], (zk) => zk.create2('/a', null)],
  [
    'a container in a multi',
    ['The absence of createContainer'],
    (zk) => zk.multi([{ create: '/a', data: null, options: { mode: 'container' } }]),
  ],
])('on 3.4, %s gets the notes %j', async (_, notes, use) => {
  const plugin = definePlugin({
    name: 'user',
    summary: 'A client of ZooKeeper',
    roles: {
      User: {
        summary: 'Creates a znode and exits',
        states: [],
        async main(sys) {
          const zk = await connect(sys, 'm1:2181');
          await use(zk);
          await zk.close();
          sys.exit(0);
        },
      },
    },
  });
  const cluster = {
    software: { zookeeper: '3.4.14' },
    hosts: { m1: { roles: ['QuorumPeerMain'] } },
  };

  const run = await play(
    { cluster, timeline: [{ host: 'm1', run: 'User' }] },
    { plugins: [plugin] },
  );

  run.expectPassed();
  expect((run.result.caveats ?? []).map(({ name }) => name)).toEqual(notes);
});
