/** What a release changes in failovers, assessments and storms. */

import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { HA, project, zooCfg } from '../../../features/assess/project.ts';
import { play } from '../../../support/play.ts';

const CALL_LIMIT = 'ipc.client.rpc-timeout.ms';
const inline = { executor: 'inline' } as const;
const shipped = (file: string, software: object) => ({
  extends: resolve('clusters', file),
  software,
});

describe('bugs', () => {
  test.each([
    ['2.7.7', [], 'active'],
    ['2.7.7', [{ fault: 'yarn-ha/behaviour', of: 'YARN-5677', is: 'fixed' }], 'standby'],
    ['2.10.2', [], 'standby'],
  ])(
    'on Hadoop %s after %j, a ResourceManager that loses ZooKeeper is %s',
    async (hadoop, first, is) => {
      const run = await play(
        {
          cluster: shipped('yarn-ha/yarn-only.yaml', { hadoop }),
          let: { old: 'active ResourceManager' },
          without: [{ invariant: 'yarn-ha/steps-down', because: 'the bug breaks it' }],
          timeline: [
            ...first,
            { fault: 'kill', process: 'each QuorumPeerMain' },
            { wait: '25s' },
            { expect: { role: 'ResourceManager', host: 'old', is } },
          ],
        },
        inline,
      );
      run.expectPassed();
    },
  );

  test.each([
    ['ha-hdfs/bugs/hdfs-16689-edits-skipped', '3.3.6', '3.4.3'],
    ['ha-hdfs/bugs/hdfs-16771-lagging-journal', '3.3.6', '3.4.3'],
    ['ha-hdfs/bugs/hdfs-16987-stale-report', '3.4.3', '3.5.0'],
    ['ha-hdfs/bugs/hdfs-17368-low-disk-remembered', '3.3.6', '3.5.0'],
    ['yarn-ha/bugs/yarn-10896-decommissioned-forgotten', '3.5.0', undefined],
    ['yarn-ha/bugs/yarn-11622-late-failure', '3.3.6', undefined],
  ])('without its fault, %s fails on Hadoop %s, but not on %s', async (name, buggy, fixed) => {
    const file = resolve('clusters', `${name}.yaml`);
    const { matrix: _, fails, timeline, cluster, ...rest } = parse(readFileSync(file, 'utf8'));
    const playOn = (hadoop: string) => {
      const base = resolve(dirname(file), cluster.extends);
      const onRelease = { ...cluster, extends: base, software: { hadoop } };
      const expected = hadoop === buggy && { fails: { by: fails.by } };
      const scenario = { ...rest, ...expected, cluster: onRelease, timeline: timeline.slice(1) };
      return play(scenario, { ...inline, strict: true });
    };

    (await playOn(buggy)).expectPassed();
    if (fixed) (await playOn(fixed)).expectPassed();
  });
});

test.each([
  [{ hadoop: '3.3.6', hbase: '2.5.13-hadoop3' }, true],
  [{ hadoop: '3.3.6', hbase: '2.5.13' }, false],
  [{ hadoop: '3.4.2', hbase: '2.6.1-hadoop3' }, false],
])('with %j, HBase calls to a paused NameNode time out: %s', async (software, timesOut) => {
  const { result } = await play(
    {
      cluster: {
        plugins: ['zookeeper', 'hdfs-ha', 'hbase'],
        software,
        hosts: {
          m1: { daemons: ['QuorumPeerMain', 'NameNode', 'DataNode'] },
          m2: { daemons: ['HMaster', 'HRegionServer'] },
        },
        conf: {
          'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
          'hbase-site.xml': {
            'hbase.cluster.distributed': true,
            'hbase.rootdir': 'hdfs://m1:9000/hbase',
            'hbase.zookeeper.quorum': 'm1',
          },
        },
      },
      timeline: [
        { fault: 'pause', process: 'NameNode' },
        { host: 'm1', run: `(echo "create 't', 'f'" | hbase shell -n) >/dev/null 2>&1 &` },
        {
          expect: { event: 'process/timed-out', host: 'm2', key: CALL_LIMIT, ms: 120_000 },
          within: '150s',
        },
      ],
    },
    inline,
  );
  expect(result.steps.at(-1)).toMatchObject({ verb: 'expect', setup: false, passed: timesOut });
});

describe('assessing a paused NameNode', () => {
  const only = ['--only', 'active NameNode pauses', '--limit', '3m', '--wait', '4m', '--no-advice'];
  const files = { ...HA, 'etc/workers': 'ash\nelm\noak\n' };

  test('`assess` names the assumed release, and marks the row that a newer release changes', async () => {
    const { releases, rows } = await project(files).assess('etc', ...only);
    expect(releases).toContainEqual(expect.objectContaining({ version: '3.3.6', isAssumed: true }));
    expect(rows[0]).toMatchObject({
      cells: expect.arrayContaining([expect.objectContaining({ needsOperator: true })]),
      newerDefaults: [{ product: 'hadoop', key: CALL_LIMIT, value: '120000' }],
    });
  });

  test('Hadoop 3.4 survives a paused NameNode, and the saved cluster keeps that release', async () => {
    const here = project(files);
    const flags = ['--software', 'hadoop=3.4.2', '--out', 'rows'];
    const { rows, code } = await here.assess('etc', ...only, ...flags);
    expect(code).toBe(0);
    expect(rows[0]?.newerDefaults).toBeUndefined();
    expect(here.read('rows/cluster.yaml')).toMatch(/software:\s+(\{ )?hadoop: 3\.4\.2/);
  });
});

test('an `explore` finding keeps the release that the flag selected', async () => {
  const here = project({
    'zoo.cfg': zooCfg(['a', 'b', 'c']),
    'storms.yaml': `cluster: { hosts: [a, b, c], conf: { zoo.cfg: ./zoo.cfg } }
timeline: []
never: { count: leader QuorumPeerMain, is: 0 }
`,
  });
  const flags = [
    '--no-opening',
    '--runs',
    '6',
    '--bail',
    '-j',
    '1',
    '--software',
    'zookeeper=3.9.5',
  ];
  expect(await here.run('explore', 'storms.yaml', ...flags)).toMatchObject({ code: 1 });
  const finding = here.files().find((name) => name.startsWith('findings/'))!;
  expect(here.read(finding)).toMatch(/software:\s+(\{ )?zookeeper: 3\.9\.5/);
});
