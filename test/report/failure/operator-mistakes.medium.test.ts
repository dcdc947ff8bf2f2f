/** The default screen after an operator's mistake: it has what the steps did, and nothing untrue or secret. */

import { expect, test } from 'vitest';
import { drawShortFailure } from '../../../report/failure/short-failure.ts';
import { plainFormat } from '../../../report/text/style.ts';
import { play } from '../../support/play.ts';

const NO_DAEMONS = { m1: {} };
const ONE_SERVER = { m1: { roles: ['QuorumPeerMain'] } };
const HINT = '-v shows the full report';

async function screenAfter(cluster: object, ...steps: object[]): Promise<string> {
  const timeline = [...steps, { expect: { file: '/absent', host: 'm1' } }];
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  expect(run.expectFailed().actual).toContain('/absent');

  return drawShortFailure(
    run.result,
    plainFormat(() => undefined),
  ).join('\n');
}

const touches = (count: number) => Array.from({ length: count }, (_, index) => `touch /${index}`);

test('a step shows its input, unless that is long or may be a secret', async () => {
  const screen = await screenAfter(
    { hosts: ONE_SERVER },
    { host: 'm1', run: 'zkCli.sh', stdin: 'addauth digest ann:tulip\ncreate /a\ndelete /a\n' },
    { host: 'm1', write: '/etc/exclude', content: 'm1\n10.0.0.2\n' },
    { host: 'm1', write: '/etc/exclude', append: 'm1:9866' },
    { host: 'm1', write: '/etc/include', content: '' },
    { host: 'm1', write: '/etc/long', content: 'm1\n'.repeat(200) },
    { host: 'm1', write: '/etc/db', content: 'tulip' },
    { host: 'm1', write: '/etc/app', content: 'password:\n  tulip' },
    { host: 'm1', write: '/etc/app', content: 'tulipX7fQ29bLk03Zr8Ty' },
    { host: 'm1', run: 'cat > /etc/db', stdin: 'tulip' },
  );

  expect(screen).toContain('run: zkCli.sh, stdin: … ↵ create /a ↵ delete /a');
  expect(screen).toContain('/etc/exclude, content: m1 ↵ 10.0.0.2');
  expect(screen).toContain('/etc/exclude, append: m1:9866');
  expect(screen).toContain('/etc/include, content: ""');
  expect(screen).not.toContain('/etc/long, content');
  expect(screen).not.toContain('tulip');
});

test('a script is shown to its end, and -v is mentioned only if something is left out', async () => {
  const after = (scripts: string[]) =>
    screenAfter({ hosts: NO_DAEMONS }, ...scripts.map((run) => ({ host: 'm1', run })));

  const whole = await after([touches(40).join('\n')]);
  expect(whole).toContain(touches(40).join(' ↵ '));
  expect(whole).not.toContain(HINT);

  const cut = await after([touches(50).join('\n')]);
  expect(cut).toContain('touch /19 ↵ … 10 more lines ↵ touch /30');
  expect(cut).toContain(HINT);
  expect(await after(touches(16))).toContain(HINT);
});

test('each unread edit is marked, with the hosts that a restart has missed', async () => {
  const keys = ['initLimit', 'syncLimit', 'snapCount', 'maxCnxns', 'maxClientCnxns'];
  const screen = await screenAfter(
    { extends: 'quorate/zookeeper' },
    ...keys.map((key) => ({ configure: 'zoo.cfg', host: ['m1', 'm3'], set: { [key]: 50 } })),
    { fault: 'restart', process: 'QuorumPeerMain', host: 'm1' },
  );

  expect(screen.match(/→ not reread by QuorumPeerMain on m3$/gm)).toHaveLength(keys.length);
});

test('a server that has lost its data says why it refuses an old client, until that stops', async () => {
  const wipe = [
    { host: 'm1', terminal: 'app', run: 'zkCli.sh' },
    { terminal: 'app', type: 'create /a' },
    {
      host: 'm1',
      run: 'zkServer.sh stop; rm -r $ZOOKEEPER_HOME/data/version-2; zkServer.sh start',
    },
    { wait: '5s' },
  ];
  expect(await screenAfter({ hosts: ONE_SERVER }, ...wipe)).toContain(
    'is refusing a client on m1, which has seen zxid 0x2: its own last zxid is 0x0',
  );

  const quit = [{ terminal: 'app', type: '^C', expect: { exit: 'any' } }, { wait: '1m' }];
  expect(await screenAfter({ hosts: ONE_SERVER }, ...wipe, ...quit)).not.toContain('zxid');
});

test.each([
  ['export HDFS_NAMENODE_OPTS=-Xmx1g', false],
  ['export HDFS_DATANODE_OPTS=-Xmx1g', true],
  ['export HDFS_NAMENODE_OPTS=-Xmx1g JAVA_HOME=/opt', true],
])('`%s` is drift between DataNodes: %s', async (line, isDrift) => {
  const screen = await screenAfter(
    { hosts: { m1: { roles: ['NameNode', 'DataNode'] }, m2: { roles: ['DataNode'] } } },
    { host: 'm1', run: `echo ${line} >> $HADOOP_HOME/etc/hadoop/hadoop-env.sh` },
  );

  expect(screen.includes('differs between DataNode hosts')).toBe(isDrift);
});

test('no master waits for the heartbeat of a worker that it has turned away', async () => {
  const include = { 'yarn.resourcemanager.nodes.include-path': '/root/nodes' };
  const cluster = {
    hosts: { m1: { roles: ['ResourceManager', 'NodeManager'] } },
    conf: { 'yarn-site.xml': include, '/root/nodes': 'm1\n' },
  };
  const timeline = [
    { host: 'm1', run: 'yarn --daemon stop nodemanager; echo m2 > /root/nodes' },
    { host: 'm1', run: 'yarn rmadmin -refreshNodes; yarn --daemon start nodemanager', exit: 'any' },
    { expect: { count: 'registered NodeManager', is: 1 }, within: '5s' },
  ];
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  const screen = drawShortFailure(
    run.result,
    plainFormat(() => undefined),
  ).join('\n');

  expect(screen).toContain('Disallowed NodeManager');
  expect(screen).not.toContain('a timeout is pending');
});

test('the session that `zkfc -formatZK` leaves behind is no effect', async () => {
  const screen = await screenAfter(
    { extends: 'quorate/hdfs-ha-tuned' },
    { host: 'm1', run: 'hdfs --daemon stop zkfc' },
    { wait: '15s' },
    { host: 'm1', run: 'hdfs zkfc -formatZK -force' },
    { wait: '15s' },
  );

  expect(screen).toContain('-formatZK');
  expect(screen).not.toMatch(/formatZK.*on m1: its ZooKeeper session expires/s);
});

test('a backup of a configuration file sets no property', async () => {
  const screen = await screenAfter(
    { hosts: ONE_SERVER },
    { host: 'm1', run: 'cp $ZOOKEEPER_HOME/conf/zoo.cfg /tmp/' },
  );

  expect(screen).toContain('run: cp');
  expect(screen).not.toContain('→');
});
