/** A run names `dfs.datanode.synconclose` if that has decided whether data survived, and only then. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { tempProject } from '../../support/temp-project.ts';

const KEY = 'dfs.datanode.synconclose';

/** One DataNode, and no ZooKeeper, keep the runs cheap. */
function scenario(
  isSynced: boolean,
  { before = '1ms', check = '{ hdfs: /greeting, is: hello }' } = {},
): string {
  return `cluster:
  hosts: { m1: { roles: NameNode }, m2: { roles: DataNode }, c1: {} }
  conf: { hdfs-site.xml: { ${KEY}: ${isSynced}, dfs.replication: 1 } }
timeline:
  - { host: c1, run: echo hello | hdfs dfs -put - /greeting }
  - wait: ${before}
  - { fault: power-off, host: m2, for: 1s, as: cut }
  - { wait: cut }
  - { heal: daemons }
  - { expect: ${check}, within: 20s }
`;
}

test.each([true, false])('with %s, the key decides the verdict', async (isSynced) => {
  const run = await play(scenario(isSynced));
  expect(run.passed).toBe(isSynced);
  expect(run.result.decisiveSyncs).toEqual([{ key: KEY, isSynced, hosts: ['m2'] }]);
  expect(run.report()).toContain(`\`${KEY}\` is ${isSynced}`);
});

test.each([
  ['the file has been written back', scenario(true, { before: '40s' }), true],
  ['nothing reads the file', scenario(true, { check: '{ count: DataNode, is: 1 }' }), true],
  ['the check fails anyway', scenario(false, { check: '{ hdfs: /greeting, is: bye }' }), false],
  [
    'the check only reads the key',
    `${scenario(true, { check: '{ count: DataNode, is: 1 }' })}  - { host: c1, run: hdfs getconf -confKey ${KEY}, expect: "true" }\n`,
    true,
  ],
])('the key is not named if %s', async (_, text, passed) => {
  const { result } = await play(text);
  expect(result.passed).toBe(passed);
  expect(result.decisiveSyncs).toBeUndefined();
});

test('a strict sweep names the key, and passes', async () => {
  const { run } = tempProject({ 's.yaml': scenario(true) });
  const { code, stdout } = await run('run --seeds 1..2 --strict -j 1');
  expect(stdout).toMatch(new RegExp(`seed \\d: .*${KEY}`));
  expect(code).toBe(0);
  expect((await run('run --reporter dot')).stdout).toContain(KEY);
});
