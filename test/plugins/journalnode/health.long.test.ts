/** When a JournalNode counts for `cluster: whole` and toward the write quorum. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = 'quorate/hdfs-ha-tuned';
const rollEdits = { host: 'c1', run: 'hdfs dfsadmin -rollEdits' };
const restart = (host: string) => [
  { fault: 'restart', process: 'JournalNode', host },
  { expect: { role: 'JournalNode', host, is: 'idle' }, within: '10s' },
];

test('a restarted JournalNode counts toward the quorum only after a roll', async () => {
  const run = await play({
    cluster,
    timeline: [
      { always: { cluster: 'led' }, steps: [...restart('m1'), rollEdits, ...restart('m2')] },
      { expect: { cluster: 'whole' } },
      ...restart('m3'),
      { expect: [{ not: { cluster: 'led' } }, { not: { cluster: 'serving' } }] },
    ],
  });
  run.expectPassed();
});

test('a JournalNode that has missed an edit does not count, although its segment is open', async () => {
  const run = await play({
    cluster,
    timeline: [
      { fault: 'disk', is: 'full', host: 'm3', as: 'full' },
      { host: 'c1', run: 'hdfs dfs -mkdir /a' },
      { heal: 'full' },
      { expect: [{ cluster: 'led' }, { role: 'JournalNode', host: 'm3', is: 'writing' }] },
      { fault: 'kill', process: 'JournalNode', host: 'm2' },
      { expect: { not: { cluster: 'led' } } },
    ],
  });
  run.expectPassed();
});

test('an unformatted JournalNode is not ready, before and after its first call', async () => {
  const notWhole = { expect: [{ not: { cluster: 'whole' } }, { cluster: 'led' }], for: '5s' };
  const run = await play({
    cluster,
    timeline: [
      { host: 'm3', run: 'mv /root/hdfs/journalnode /root/saved' },
      ...restart('m3'),
      notWhole,
      rollEdits,
      notWhole,
      { host: 'm3', run: 'rm -r /root/hdfs/journalnode; mv /root/saved /root/hdfs/journalnode' },
      ...restart('m3'),
      { expect: { cluster: 'whole' } },
    ],
  });
  run.expectPassed();
});

test('a failure names the JournalNodes that are out of sync', async () => {
  const timeline = [...restart('m2'), ...restart('m3')];
  const either = { any: [{ cluster: 'whole' }, { cluster: 'serving' }] };
  const run = await play({ cluster, timeline: [...timeline, { expect: either }] });
  expect(
    run.expectFailed().actual?.match(/m2 is out of sync, m3 is out of sync \(it needs 2 of 3\)/g),
  ).toHaveLength(2);
});

test('a strict run doubts an active NameNode whose JournalNodes are out of sync', async () => {
  const active = [
    { count: 'active NameNode', is: 1 },
    { role: 'any NameNode', is: 'active' },
  ];
  const checks = active.map((check) => ({ expect: check, for: '1s' }));
  const scenario = { cluster, timeline: [...restart('m2'), ...restart('m3'), ...checks] };
  const run = await play(scenario);
  run.expectPassed();
  expect(run.report()).toContain('it counts the NameNode on m1');
  (await play(scenario, { strict: true })).expectFailed('check/deposed-leader');
});

test('a JournalNode that is formatted only for another journal is not ready', async () => {
  const rename = { host: 'm3', run: 'cd /root/hdfs/journalnode; mv main other' };
  const timeline = [rename, ...restart('m3'), rollEdits, { expect: { cluster: 'whole' } }];
  const run = await play({ cluster, timeline });
  expect(run.expectFailed().actual).toContain('JournalNode on m3 is not formatted');
});
