import { expect, test } from 'vitest';
import { type BaselineOptions, findBaseline } from '../../../features/assess/rows/baseline.ts';
import { cluster } from '../trials/scripted-cluster.ts';

const OPTIONS: BaselineOptions = {
  client: 'a',
  seed: 1,
  limitMs: 1_000,
  waitMs: 1_000,
  guesses: [],
  assumed: [],
  ignoredKeys: [],
};

test('variants look for the leaders of a seed once, unless their runs without a fault differ', async () => {
  let traceHash = '';
  const { context, draft, requests } = await cluster(() => ({ traceHash }));
  const countStartsAfterVariant = async (site: string, hash: string) => {
    traceHash = hash;
    // Variants with the same files would share all their runs anyway.
    const hosts = draft.hosts.map((host) => ({ ...host, site }));
    const { baseline } = await findBaseline(context, { ...draft, hosts }, OPTIONS);
    await baseline!.leaders(2);
    return requests.filter(({ scenario }) => scenario.name === 'the start').length;
  };

  expect(await countStartsAfterVariant('east', 'one')).toBe(1);
  expect(await countStartsAfterVariant('west', 'one')).toBe(1);
  expect(await countStartsAfterVariant('north', 'another')).toBe(2);
});
