/** Several leaders of one program may be a split brain, or its shards. */

import { expect, test } from 'vitest';
import { play } from '../../../features/test-api/index.ts';
import { IDLE, ONE, TWO } from './support.ts';

const CODE = 'check/deposed-leader';
const WHOLE = { cluster: 'whole' };

test.each([
  [4, TWO, WHOLE, CODE],
  [3, TWO, WHOLE, undefined],
  [4, ONE, WHOLE, undefined],
  [4, TWO, { cluster: 'led' }, undefined],
  [4, TWO, { ...WHOLE, without: { warning: CODE, because: 'it has shards' } }, undefined],
] as const)('at level %i with %j, %j fails by %s', async (strictLevel, hosts, check, code) => {
  const programs = { Member: { ...IDLE, standing: { up: 'leads' } } };
  const without = [{ warning: 'check/machine-too-slow', because: 'no limit is close' }];
  const cluster = { plugins: [], programs, hosts, without };
  const scenario = { cluster, timeline: [{ expect: check }] };
  const { result } = await play(scenario, { allowCommands: true, strictLevel });
  expect(result.failure?.by ?? result.failure?.message).toBe(code);
});
