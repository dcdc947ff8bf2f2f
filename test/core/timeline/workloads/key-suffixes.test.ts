/** Which processes of workloads get which suffix for their keys. */

import { expect, test } from 'vitest';
import type { ClusterPlan } from '../../../../core/plugin/cluster-plan.ts';
import { KeySuffixes } from '../../../../core/timeline/workloads/key-suffixes.ts';

type Definition = Parameters<KeySuffixes['assign']>[1];

/** The suffixes of `a` on c1 and c2, and then of `b` on c1 and c2. */
function suffixesOf(definition: Definition, second: { workload?: string; table?: string } = {}) {
  const suffixes = new KeySuffixes({} as ClusterPlan);
  const { workload = 'p/rows', table = 't' } = second;
  return [
    { name: 'a', workload: 'p/rows', options: { table: 't' } },
    { name: 'b', workload, options: { table } },
  ].flatMap((model) => ['c1', 'c2'].map((host) => suffixes.assign(model, definition, host)));
}

test('each process of a workload kind gets its own key suffix, except the first', () => {
  expect(suffixesOf({})).toEqual(['', '_2', '_3', '_4']);
  expect(suffixesOf({}, { workload: 'p/other' })).toEqual(['', '_2', '', '_2']);
});

test('processes that keep their keys in different places get no suffix', () => {
  const byTable: Definition = { placeOfKeys: ({ table }) => String(table) };
  expect(suffixesOf(byTable, { table: 'u' })).toEqual(['', '_2', '', '_2']);
  expect(suffixesOf({ placeOfKeys: (_, host) => host })).toEqual(['', '', '_2', '_2']);
});

test('the hosts of a workload with a model share their keys', () => {
  expect(suffixesOf({ model: 'key-value' })).toEqual(['', '', '_2', '_2']);
});
