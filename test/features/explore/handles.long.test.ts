/** Generated steps and workloads avoid the names that a user has chosen. */

import { expect, test } from 'vitest';
import { RELAY, relayProject } from './relay.ts';

test.each(
  Object.entries({
    hosts: { hosts: 'back: {}, back-again: {}, healed: {}, pings: {}, relay-pings: {}' },
    roles: { plugin: RELAY.replace("'Answers',", "'Answers', aliases: ['back', 'pings'],") },
    variables: { scenario: 'let: { back: s1, pings: s2 }' },
    workloads: { scenario: 'workloads: { healed: { workload: relay/pings, host: c1 } }' },
    'captures and terminals': {
      scenario: `timeline:
  - { host: c1, run: echo 1, expect: <int as back> }
  - { terminal: healed, host: c1, type: ls }`,
    },
  }),
)('`explore` avoids the names of %s', async (_, files) => {
  expect(await relayProject(files).explore('a.yaml', '--no-opening', '--runs', '2')).toMatchObject({
    code: 0,
  });
});

test('the handles within a chain avoid them too', async () => {
  const here = relayProject({
    plugin: RELAY.replace("Shard: 'all'", ''),
    hosts: '"wait-[1:9]": {}, "pause-[1:9]": {}',
    scenario: 'nemesis: { kinds: pause, within: 30s }',
  });
  expect(await here.explore('a.yaml', '--runs', '15')).toMatchObject({ storms: 20 });
});

test('`assess` avoids them', async () => {
  const here = relayProject({ hosts: 'back: {}, noticed: {}, failure: {}' });
  const { code, stdout } = await here.run('assess', 'cluster.yaml', '-j', '1', '--only', 's1');
  expect(stdout).toContain('s1 loses power');
  expect(code).toBe(1);
});
