/** The screens of mistakes with a known answer: written ones, and a seeded sample of generated ones. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { judgedMistakes } from '../../../tools/mistakes/sample.ts';
import { quorate } from '../../support/cli.ts';
import { tempProject } from '../../support/temp-project.ts';

const SAMPLE_SIZE = 20;

async function screenOf(file: string, directory = 'test/fixtures/mistakes'): Promise<string> {
  const { stdout } = await quorate(['run', file, '--executor', 'inline'], {}, directory);
  return stdout.slice(stdout.indexOf(' FAIL '), stdout.lastIndexOf(' FAIL '));
}

test("a peer's error names the peer, and a fault's first effect displaces later retries", async () => {
  const screen = await screenOf('full-journals.yaml');

  expect(screen).toMatch(/NameNode on m1 exited .*Remote journal .*No space left.* is m2\)/);
  expect(screen).toMatch(/stepped down: the log cannot be written\n.*NameNode on m1: exits/);
  expect(screen).not.toMatch(/vote notification|would not have passed/);
});

test('a long edit keeps the fact that it was not reread', async () => {
  expect(await screenOf('forgotten-refresh.yaml')).toContain('→ not reread by ResourceManager\n');
});

test('daemons that never started are named, and the date in a comment is no drift', async () => {
  const screen = await screenOf('no-controllers.yaml');

  expect(screen).toContain('never started: DFSZKFailoverController on m1, m2');
  expect(screen).not.toMatch(/differs|would not have passed/);
});

test('a loss has the routine event that caused it, and none from after the read', async () => {
  const screen = await screenOf('loss.yaml');

  expect(screen).toContain('which is SMALLER');
  expect(screen).not.toContain('which is the same');
});

test('the screen names the host of a block, and omits the errors around a harmless restart', async () => {
  const lostBlock = await screenOf('single-replica.yaml');
  expect(lostBlock).toMatch(/Block locations: 192.168.0.5:9866 .*192.168.0.5 is m4/);

  const cutOff = await screenOf('client-cut-off.yaml');
  expect(cutOff).toContain('(in force)');
  expect(cutOff).not.toContain('Bad response');
});

test('a command that succeeds against expectation shows its result, and gets no advice to retry', async () => {
  const screen = await screenOf('read-without-masters.yaml');

  expect(screen).toContain('value=Ada');
  expect(screen).not.toContain('within');
});

test('a brief fault is compared with its timeout, and an expired session with what was granted', async () => {
  expect(await screenOf('brief-partition.yaml')).toMatch(
    /lasted 15 s, too short for .* a NodeManager .*expiry-interval-ms/,
  );
  expect(await screenOf('capped-session.yaml')).toContain('session expires (granted: 8 s)');
});

test('a brief pause is compared with the timer of a call, or of a session', async () => {
  const pause = await screenOf('brief-pause.yaml');
  expect(pause).toMatch(/lasted 20 s, too short .*45 s, based on ha.health-monitor.rpc-timeout.ms/);
  expect(pause).not.toContain('pending');

  expect(await screenOf('brief-session.yaml')).toMatch(
    /lasted 15 s, too short .*HRegionServer.*30 s, based on zookeeper.session.timeout/,
  );
});

test('of several timeouts that a fault has stayed below, the shortest is named', async () => {
  expect(await screenOf('brief-isolation.yaml')).toMatch(
    /lasted 8 s, too short .*15 s, based on ipc.client.rpc-timeout.ms/,
  );
});

test("a command that only meets a fault's outage is not listed as a mistake", async () => {
  const screen = await screenOf('silent-peer.yaml');

  expect(screen).toContain('is looking for a leader');
  expect(screen).not.toContain('ConnectionLoss');
});

test.for(['late-expiry.yaml', 'nested-faults.yaml'])(
  'a fault that may have had its effect is not called too short: %s',
  async (file) => {
    expect(await screenOf(file)).not.toContain('too short');
  },
);

test('the screen omits what is true but beside the point', async () => {
  const lowFactor = await screenOf('low-factor.yaml');
  expect(lowFactor).toContain('replication factor is 2');
  expect(lowFactor).not.toContain('JournalOutOfSync');

  expect(await screenOf('lost-journal-quorum.yaml')).not.toContain('unsynced');
  expect(await screenOf('reserved-space.yaml')).not.toContain('no segment open');
  expect(await screenOf('no-master.yaml')).not.toContain('renewed its lease');
  expect(await screenOf('lost-node.yaml')).not.toContain('DataNode');
});

test('a full disk shows its first refused write, and no advice about a timeout', async () => {
  const screen = await screenOf('full-follower.yaml');

  expect(screen).toMatch(/is: full .*\n +→ .*m2: cannot write .*No space left/);
  expect(screen).not.toContain('longer run');
});

test('a column that is missing is compared with those of the row', async () => {
  expect(await screenOf('misspelled-column.yaml')).toContain('it has item:nmae');
});

test('of two sessions that expire together, the awaited one gives the property', async () => {
  const screen = await screenOf('two-sessions.yaml');

  expect(screen).toContain('based on hadoop.zk.timeout-ms');
  expect(screen).not.toContain('DataNode');
});

test('an error that lists several peers names each', async () => {
  expect(await screenOf('two-journals.yaml')).toMatch(/3:8485: No space left.*4:8485: /);
});

test.for([
  ['other-terminal.yaml', 'addauth digest app:… (terminal: a)'],
  ['lone-server.yaml', 'the server under `seen-from` is not serving'],
  ['mistyped-safe-mode.yaml', '`hdfs dfsadmin -safemode leav` failed'],
  ['stays-down.yaml', 'would not have passed'],
  ['majority-remains.yaml', '2 of 3 JournalNode daemons remain'],
])('the screen of %s says `%s`', async ([file, text]) => {
  expect(await screenOf(file!)).toContain(text);
});

test('waiting does not help in a cluster that has settled in another state', async () => {
  expect(await screenOf('no-failback.yaml')).toContain('would not have passed within 300 s');
});

test('a znode that is missing is compared with those that were created', async () => {
  expect(await screenOf('misspelled-znode.yaml')).toContain('created /app/confg, not /app/config');
});

test("the README's failure has at most 170 words on the tuned cluster", async () => {
  const [, scenario] = /```yaml hdfs.yaml\n(.*?)```/s.exec(readFileSync('README.md', 'utf8'))!;
  const tuned = scenario!.replace('quorate/hdfs-ha', '$&-tuned');
  const screen = await screenOf('hdfs.yaml', tempProject({ 'hdfs.yaml': tuned }).root);

  expect(screen).toContain('`sshfence` alone cannot fence');
  expect(screen.match(/\S*\w\S*/g)!.length).toBeLessThanOrEqual(170);
});

test('the screen names generated mistakes', async () => {
  const missed: string[] = [];
  let count = 0;
  for await (const { verdict, file, description } of judgedMistakes(1)) {
    if (verdict !== 'named') missed.push(`${file}: ${description}`);
    if (++count === SAMPLE_SIZE) break;
  }

  // A new scenario in clusters/ changes the sample, so the bound leaves room for chance.
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(3);
});

test('JSON keeps the released fields that the screen does not show', async () => {
  const failureOf = async (file: string) => {
    const args = ['run', file, '--executor', 'inline', '--reporter', 'json'];
    const { stdout } = await quorate(args, {}, 'test/fixtures/mistakes');
    return JSON.parse(stdout).scenarios[0].failure;
  };

  const { later } = await failureOf('majority-remains.yaml');
  expect(later).toMatchObject({ hadLimit: false, timesTyped: 2 });

  const { lossEvents } = await failureOf('loss.yaml');
  expect(JSON.stringify(lossEvents)).toContain('which is SMALLER');
});
