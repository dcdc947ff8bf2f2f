/** Several leaders of one program may be a split brain, or its shards. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { IDLE, ONE, TWO } from './support.ts';

const CODE = 'check/deposed-leader';
const WHOLE = { cluster: 'whole' };

test.each([
  [TWO, WHOLE, CODE],
  [ONE, WHOLE, undefined],
  [TWO, { cluster: 'led' }, undefined],
  [TWO, { ...WHOLE, without: { warning: CODE, because: 'it has shards' } }, undefined],
] as const)('with %j, %j fails by %s', async (hosts, check, code) => {
  const programs = { Member: { ...IDLE, standing: { up: 'leads' } } };
  const without = [{ warning: 'check/machine-too-slow', because: 'no limit is close' }];
  const cluster = { plugins: [], programs, hosts, without };
  const scenario = { cluster, timeline: [{ expect: check }] };
  const { result } = await play(scenario, { allowCommands: true, strict: true });
  expect(result.failure?.by ?? result.failure?.message).toBe(code);
});
