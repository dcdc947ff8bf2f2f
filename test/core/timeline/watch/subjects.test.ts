/** Checks of one plugin that declare no subject. */

import { expect, test } from 'vitest';
import { definePlugin, t } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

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

test('one does not contradict another that has the same value', async () => {
  const timeline = [
    { host: 'h', run: 'date' },
    { expect: { 'shop/shard': 'orders' } },
    { wait: '15s' },
    { expect: { 'shop/backup': 'orders' } },
  ];
  const scenario = { cluster: { hosts: { h: {} } }, timeline };
  const run = await play(scenario, { plugins: [makeShop], strict: true });

  expect(run.failure?.by).toBe('check/did-not-last');
});
