/** `quorate assess` removes what blocks a row before it lowers any timeout. */

import { expect, test } from 'vitest';
import { start } from '../../support/cli.ts';
import { play } from '../../support/play.ts';
import { HA, HA_HDFS, PLAIN_HDFS, project, SMALL_HA } from './project.ts';

const SSH_ONLY = {
  'dfs.ha.fencing.methods': 'sshfence',
  'dfs.ha.fencing.ssh.private-key-files': '/root/.ssh/id_rsa',
};

test('`--quick` tests power fencing, and then the spare DataNode that it uncovers', async () => {
  const here = project({
    ...HA,
    'etc/hdfs-site.xml': { ...HA_HDFS, ...SSH_ONLY, 'dfs.ha.fencing.methods.prod': 'sshfence' },
    'etc/workers': 'ash\nelm\noak\n',
  });
  const report = await here.assess('etc', '--only', 'ash is cut off', '--quick', '--out', 'rows');
  expect(report).toMatchObject({
    code: 1,
    isQuick: true,
    causes: [{ id: 'hdfs-ha/fencing-needs-the-host', kind: 'blocker' }],
    structuralChanges: [
      { id: 'hdfs-ha/fencing-needs-the-host' },
      { id: 'hdfs-ha/no-spare-datanode' },
    ],
    rows: [
      {
        isPartial: true,
        cells: [{}, { isCutShort: true, needsOperator: false }],
        afterAll: { holds: true },
      },
    ],
  });
  // No timeout helps until the structural changes are made, so the patch is empty.
  expect(report.changes).toEqual([]);
  expect(report.followUpChanges?.map(({ id }) => id)).toContain('hdfs-ha/calls-without-limit');
  expect(report.causes![0]).not.toHaveProperty('isSuspected');
  // The host was only cut off, so the fencing method has switched it off.
  expect(report.rows[0]!.afterAll!.down).toContainEqual({ host: 'ash', role: 'JournalNode' });

  const { code: _, ...saved } = report;
  here.write('old.json', JSON.stringify(saved));
  expect((await here.run('assess', 'etc', '--against', 'old.json')).stderr).toContain('`--quick`');
});

test('a blocked row is not said to differ in a newer release', async () => {
  const here = project({
    ...SMALL_HA,
    'etc/hdfs-site.xml': { ...SMALL_HA['etc/hdfs-site.xml'], ...SSH_ONLY },
  });
  const { rows } = await here.assess(
    'etc',
    '--only',
    'ash loses power',
    '--wait',
    '4m',
    '--no-advice',
  );
  expect(rows).toMatchObject([{ holds: false, cells: [{}, { needsOperator: true }] }]);
  expect([rows[0]!.newerDefaults, rows[0]!.isPartial]).toEqual([undefined, undefined]);
});

test('a spare DataNode is admitted, and what only it needs stays out of the released fields', async () => {
  const workers = 'w1\nw2\nw3\n';
  const here = project({
    ...PLAIN_HDFS,
    'etc/hdfs-site.xml': { 'dfs.hosts': '/etc/hadoop/conf/dfs.include' },
    'etc/dfs.include': workers,
    'etc/workers': workers,
  });
  const report = await here.assess('etc', '--only', 'w1 loses power', '--wait', '4m');
  expect(report).toMatchObject({
    changes: [],
    followUpChanges: [{ id: 'hdfs-ha/busy-spare-datanode' }],
    rows: [{ afterAll: { holds: true } }],
  });
  expect(JSON.stringify(report.rows[0]!.cells)).not.toContain('busy-spare');
});

test('a cause is printed before a row that passes is decided', async () => {
  const here = project(SMALL_HA);
  const { stderr } = await here.run(
    'assess',
    'etc',
    '--only',
    'active NameNode',
    '--quick',
    '--no-advice',
  );
  expect(stderr).toMatch(
    /✗ the active NameNode pauses.*Causes so far.*✓ the active NameNode is killed/s,
  );
});

test('a remedy is printed with its value, and is still reported after Ctrl-C', async () => {
  const flags = ['--only', 'NameNode pauses', '--quick', '--wait', '4m', '--no-cache', '-j', '1'];
  const run = start(['assess', 'etc', ...flags], {}, project(SMALL_HA).folder);
  const edit = '`ipc.client.rpc-timeout.ms` in core-site.xml: `0` → `60000`';
  await run.heard(edit);
  run.child.kill('SIGINT');

  const { code, stdout } = await run.ended;
  expect([code, stdout]).toEqual([130, expect.stringContaining(edit)]);
});

test('simulated power fencing in the files is reported', async () => {
  const keys = {
    ...SMALL_HA['etc/hdfs-site.xml'],
    'dfs.ha.fencing.methods': 'shell(quorate-cut-power $target_host)',
  };
  const here = project({ ...SMALL_HA, 'etc/hdfs-site.xml': keys });
  const { warnings } = await here.assess(
    'etc',
    '--only',
    'NameNode is killed',
    '--quick',
    '--no-advice',
  );
  expect(warnings.join()).toContain('exists only in the simulation');
});

test('a fenced host stays off when an earlier power failure is healed', async () => {
  const timeline = [
    { fault: 'power-off', host: 'oak', as: 'outage' },
    { host: 'ash', run: 'quorate-cut-power oak' },
    { heal: 'outage' },
    { wait: '2m' },
    { host: 'ash', run: 'ping -c 1 oak', exit: 1 },
    { heal: 'all' },
    { wait: '2m' },
    { host: 'ash', run: 'ping -c 1 oak' },
  ];
  (
    await play({ cluster: { hosts: ['ash', 'oak'] }, timeline }, { executor: 'inline' })
  ).expectPassed();
});
