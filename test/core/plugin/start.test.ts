/** What `start: running` waits for, and how failures at the start of a run are reported. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { project } from '../../plugins/node/support.ts';
import { play } from '../../support/play.ts';

/** Each process searches for 5 s. Then that of m1 leads, and that of m2 has the state `other`. */
function clusterOf(states: readonly string[], other: string) {
  const plugin = `export default { name: 'own', summary: 'Elects', roles: { Voter: {
    summary: 'Votes', states: ${JSON.stringify(states)}, standing: { searching: 'seeks', leading: 'leads' },
    async main(sys) {
      sys.state('searching');
      await sys.sleep(5000);
      sys.state(sys.host.name === 'm1' ? 'leading' : '${other}');
      return sys.forever();
    } } } }`;
  const plugins = [join(project({ 'own.mjs': plugin }), 'own.mjs')];
  return { plugins, hosts: { m1: { roles: 'Voter' }, m2: { roles: 'Voter' } } };
}

test.each([
  ['until no process searches', ['searching', 'leading', 'following'], 'following'],
  ['for a leader, if the others can only search', ['searching', 'leading'], 'searching'],
])('`start: running` waits %s', async (_, states, other) => {
  const checks = [
    { role: 'Voter', host: 'm1', is: 'leading' },
    { role: 'Voter', host: 'm2', is: other },
  ];
  (
    await play({ cluster: clusterOf(states, other), timeline: [{ expect: checks }] })
  ).expectPassed();
});

const ZOOKEEPER = { plugins: 'zookeeper', hosts: { m1: { roles: 'QuorumPeerMain' } } };

test("`without` can disable all of a plugin's invariants, and $ZOOKEEPER_HOME is set", async () => {
  const without = { invariant: 'zookeeper/*', because: 'they are not the subject' };
  const timeline = [{ host: 'm1', run: 'test -f $ZOOKEEPER_HOME/bin/zkCli.sh' }];
  const run = await play({ cluster: ZOOKEEPER, without, timeline });
  run.expectPassed();
  expect(run.result.without.map(({ invariant }) => invariant)).toContain('zookeeper/agreement');
  const misspelt = { ...without, invariant: 'zookeper/*' };
  await expect(play({ cluster: ZOOKEEPER, without: misspelt, timeline })).rejects.toThrow(
    'zookeper/*',
  );
});

test('a `let` selector that matches nothing fails at its own line', async () => {
  const text = `cluster: ${JSON.stringify(ZOOKEEPER)}\nlet:\n  here: m1\n  nobody: follower QuorumPeerMain\ntimeline: []\n`;
  const { result } = await play(join(project({ 's.yaml': text }), 's.yaml'));
  expect(result.failure?.at.line).toBe(4);
});

test('an event under `never` is not reported as expected', async () => {
  const timeline = [{ host: 'm1', run: 'ls' }];
  const never = { event: 'process/started' };
  const { result } = await play({ cluster: { plugins: [], hosts: ['m1'] }, never, timeline });
  expect(result.failure?.actual).toMatch(
    /^process\/started occurred once, most recently on m1 at [\d.]+ s$/,
  );
});
