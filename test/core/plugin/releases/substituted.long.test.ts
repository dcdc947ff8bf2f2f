/** Every verdict says when another release was simulated in place of the selected one. */

import { expect, test } from 'vitest';
import { project } from '../../../features/assess/project.ts';

const PHRASE = 'ZooKeeper 3.11.1 simulated as 3.10.0';

const projectWith = (version: string, accepted = `zookeeper=${version}`) =>
  project({
    'cluster.yaml': `hosts: { 'z[1:3]': { roles: QuorumPeerMain } }\nsoftware: { zookeeper: ${version} }\naccepted-releases: [${accepted}]\n`,
    'a.yaml': 'cluster: ./cluster.yaml\ntimeline: [{ host: z1, run: zkCli.sh create /a }]\n',
  });

test.each([
  ['run a.yaml', 'PASS, 1 waived a '],
  ['run a.yaml --seeds 1..2', 'passes with 2 seeds '],
  ['run a.yaml --reporter dot', '1 passed, 1 waived releases '],
  ['run a.yaml --reporter tap', 'ok 1 .* # 1 waived, '],
  ['run a.yaml --reporter junit', '<system-out>.*'],
  ['run a.yaml --reporter github-actions', '::group::✓ \\S+ 1 waived '],
  ['run a.yaml --reporter json=out.json', 'PASS 1 passed, 1 waived; '],
  ['assess cluster.yaml --only z1', '(PASS|FAIL|UNKNOWN) Cluster .*'],
  ['assess cluster.yaml --only z1 --against cluster.yaml', '(PASS|FAIL|UNKNOWN) Cluster .*'],
  ['rehearse cluster.yaml', '(PASS|FAIL|UNKNOWN) Cluster .*'],
  ['explore cluster.yaml --no-opening --runs 1', '(PASS|FAIL|UNKNOWN) .*'],
])('`%s` names the substitution next to its verdict', async (command, verdict) => {
  const { stdout, stderr } = await projectWith('3.11.1').run(...command.split(' '));
  expect((stdout + stderr).replace(/\s+/g, ' ')).toMatch(new RegExp(verdict + PHRASE));
});

test('a run that is unknown because the release is not accepted names it too', async () => {
  const { stdout } = await projectWith('3.11.1', '').run('run', 'a.yaml');
  expect(stdout.replace(/\s+/g, ' ')).toMatch(new RegExp(`UNKNOWN a .*${PHRASE}`));
});

test.each([
  [
    '3.11.1',
    [{ product: 'zookeeper', title: 'ZooKeeper', version: '3.11.1', simulatedAs: '3.10.0' }],
  ],
  ['3.9.2', undefined],
])('with %s, the JSON report has the substitutions %j', async (version, expected) => {
  const { stdout } = await projectWith(version).run('run', 'a.yaml', '--reporter', 'json');
  expect(JSON.parse(stdout).scenarios[0].substitutedReleases).toEqual(expected);
});
