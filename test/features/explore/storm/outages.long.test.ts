/** Some storms outlast the longest configured timeout. */

import { expect, test } from 'vitest';
import { combineShardExplorations } from '../../../../features/explore/merge.ts';
import { relayProject } from '../relay.ts';

const MINUTE_MS = 60_000;
const sticking = (after = '4m') =>
  `conf: { relay.properties: { breaker.sticks: true, breaker.after: ${after} } }`;
const explore = (files: Parameters<typeof relayProject>[0], ...flags: string[]) =>
  relayProject(files).explore('a.yaml', '--no-opening', '--runs', '6', ...flags);

test('a breaker that never closes is found, and its finding passes after the fix', async () => {
  const here = relayProject({ cluster: sticking('10m') });
  const { findings } = await here.explore('a.yaml', '--no-opening', '--runs', '6');
  expect(findings).toMatchObject([
    { faults: [expect.stringMatching(/kill.*Shard.* # for 15m30s$/)] },
  ]);
  const { file, text } = findings[0]!.scenario!;
  expect(await here.run('run', file)).toMatchObject({ code: 1 });
  const fixed = relayProject({});
  fixed.write('b.yaml', text.replace('../cluster.yaml', './cluster.yaml'));
  expect(await fixed.run('run', 'b.yaml')).toMatchObject({ code: 0 });
});

test('a correct service passes, and the report has the longest fault and timeout', async () => {
  const { code, longestFaultMs, longestTimeout } = await explore({});
  expect(code).toBe(0);
  expect(longestTimeout).toEqual({ key: 'breaker.after', ms: 4 * MINUTE_MS });
  expect(longestFaultMs! / MINUTE_MS).toBeCloseTo(8.5, 1);
});

test('a supervisor does not cut the outage short', async () => {
  const { findings } = await explore({ cluster: `${sticking()}\nsystemd: {}` });
  expect(findings).toHaveLength(1);
});

test('a timeout of days is reported, but not waited for', async () => {
  const { longestFaultMs, longestTimeout } = await explore({ cluster: sticking('7d') });
  expect(longestTimeout!.ms).toBe(7 * 24 * 60 * MINUTE_MS);
  expect(longestFaultMs! / MINUTE_MS).toBeCloseTo(3, 1);
});

test('an outage stays within the time limit of the cluster', async () => {
  expect(await explore({ cluster: 'limits: { time: 8m }' })).toMatchObject({ code: 0 });
});

test.each(['outage: 0s', 'outage: 1m', 'spare: each Shard', 'kinds: clock', 'targets: Front'])(
  '`%s` rules out the outage that would break the service',
  async (rule) => {
    const files = { cluster: sticking(), scenario: `nemesis: { ${rule} }` };
    expect(await explore(files)).toMatchObject({ code: 0, storms: 6 });
  },
);

test('the other storms are the same as without outages', async () => {
  const withOutages = await explore({}, '--runs', '22');
  const without = await explore({ scenario: 'nemesis: { outage: 0s }' }, '--runs', '20');
  expect(withOutages.coverage.combinations).toEqual(without.coverage.combinations);
});

test('merged shards report the longest fault of any', async () => {
  const short = await explore({}, '--runs', '1');
  const shards = [
    { ...short, longestFaultMs: undefined },
    { ...short, longestFaultMs: MINUTE_MS },
    short,
  ];
  expect(combineShardExplorations(shards).longestFaultMs).toBe(MINUTE_MS);
});
