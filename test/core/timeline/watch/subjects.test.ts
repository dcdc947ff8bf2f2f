/** Checks of one plugin that declare no subject. */

import { expect, test } from 'vitest';
import { definePlugin, t } from '../../../../core/plugin/index.ts';
import { play } from '../../../../features/test-api/index.ts';

const holdsBetween = (name: string, fromS: number, toS: number) => ({
  summary: 'Holds for a while',
  options: { [name]: t.text({ about: 'any name' }) },
  example: { [`shop/${name}`]: 'orders' },
  kinds: () => [],
  check: (_: unknown, { now }: { now: number }) => ({
    holds: now >= fromS * 1e6 && now < toS * 1e6,
    saw: 'the time',
  }),
});

const makeShop = () =>
  definePlugin({
    name: 'shop',
    summary: 'Has two unrelated checks',
    expectations: { shard: holdsBetween('shard', 0, 8), backup: holdsBetween('backup', 12, 9_999) },
  });

test('one does not contradict another that has the same value, from level 5', async () => {
  const timeline = [
    { host: 'h', run: 'date' },
    { expect: { 'shop/shard': 'orders' } },
    { wait: '15s' },
    { expect: { 'shop/backup': 'orders' } },
  ];
  const run = (strictLevel: 4 | 5) =>
    play({ cluster: { hosts: { h: {} } }, timeline }, { plugins: [makeShop], strictLevel });

  expect((await run(4)).failure).toBeUndefined();
  expect((await run(5)).failure?.message).toContain('check/did-not-last:fewer-excuses');
});
