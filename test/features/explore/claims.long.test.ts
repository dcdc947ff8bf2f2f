/** What `quorate explore` may claim, on plugins that are quick to run. */

import { expect, test } from 'vitest';
import { explorer } from './support.ts';

const shards = (more: string) =>
  explorer({
    'shards.js': `export default {
      name: 'shards', summary: 'Each server leads a shard',
      roles: { Shard: {
        summary: 'Leads', states: ['starting', 'ended', 'leading'], standing: { leading: 'leads' },
        async main(sys) { sys.state('starting'); sys.state('ended'); sys.state('leading'); await sys.forever(); },
      } },
    };`,
    'a.yaml': `cluster: { plugins: ./shards.js, hosts: { a: { roles: Shard }, b: { roles: Shard } } }
timeline: []
${more}`,
  });

test('faults are injected where each server leads, and states called `starting` and `ended` count', async () => {
  const { code, coverage } = await shards('nemesis: { kinds: kill, faults: 1 }').explore(
    'a.yaml',
    '--runs',
    '6',
    '--unguided',
  );
  expect(code).toBe(0);
  expect(coverage.pairs['kill: leading Shard']).toBeGreaterThanOrEqual(4);
  expect(coverage.states.Shard).toEqual({ starting: 7, ended: 7, leading: 7 });
});

test('an exploration that injects no fault does not pass', async () => {
  const here = shards('nemesis: { kinds: kill, spare: each Shard }');
  expect(await here.explore('a.yaml', '--runs', '2')).toMatchObject({
    code: 1,
    passed: false,
    findings: [],
    untested: expect.stringContaining('No fault'),
  });
});
