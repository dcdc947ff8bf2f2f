/** What `quorate explore` may claim, on plugins that are quick to run. */

import { expect, test } from 'vitest';
import { explorationDocument } from '../../../features/explore/report/document.ts';
import { explorer } from './support.ts';

const KILLS = 'nemesis: { kinds: kill, faults: 1 }';
const TWO_STORMS = ['--no-opening', '--runs', '2'];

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
  const { code, coverage } = await shards(KILLS).explore('a.yaml', '--runs', '6', '--unguided');
  expect(code).toBe(0);
  expect(coverage.pairs['kill: leading Shard']).toBeGreaterThanOrEqual(4);
  expect(coverage.states.Shard).toEqual({ starting: 9, ended: 9, leading: 9 });
});

test('an exploration that injects no fault does not pass', async () => {
  const here = shards('nemesis: { kinds: kill, spare: each Shard }');
  expect(await here.explore('a.yaml', '--no-opening', '--runs', '2')).toMatchObject({
    code: 1,
    passed: false,
    findings: [],
    untested: expect.stringContaining('No fault'),
  });
});

test.each([
  [
    'a `whenever` that no storm triggers',
    'whenever: [{ when: { count: Shard, is: 3 }, then: { count: Shard, is: 2 }, within: 1m }]',
    'check/never-triggered',
  ],
  [
    'a command that is not modelled',
    'eventually: { host: a, run: ls --full-time /, expect: bin }',
    'explore/no-verdict',
  ],
])('%s makes the search UNKNOWN, and is no finding', async (_, text, code) => {
  const search = await shards(`${text}\n${KILLS}`).explore('a.yaml', ...TWO_STORMS);
  expect(search).toMatchObject({ code: 1, findings: [] });
  expect(explorationDocument(search).status).toBe('unknown');
  expect(search.codedNotes).toContainEqual(expect.objectContaining({ code }));
});

test('a `whenever` that only storms trigger leaves no doubt', async () => {
  const rule =
    '{ when: { count: Shard, is: at most 1 }, then: { count: Shard, is: 2 }, within: 9m }';
  const here = shards(`whenever: [${rule}]\n${KILLS}`);
  expect(await here.explore('a.yaml', ...TWO_STORMS)).toMatchObject({ code: 0 });
});
