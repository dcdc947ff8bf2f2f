/** A few generated scenarios keep their laws. `laws.meta.test.ts` shows that each law can fail. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import {
  type Combination,
  drawCombination,
  type TwinKind,
} from '../../../tools/combinations/draw/combination.ts';
import { tryCombination } from '../../../tools/combinations/try-combination.ts';
import { play } from '../../support/play.ts';
import { small, smallTwin } from './small-combination.ts';

const SEED = 1;
const folder = mkdtempSync(join(tmpdir(), 'quorate-combinations-'));
afterAll(() => rmSync(folder, { recursive: true }));

const brokenLawOf = (combination: Combination) => tryCombination(combination, folder, play);

test.each(Array.from({ length: 10 }, (_, index) => index + 1))(
  'combination %i keeps its laws',
  async (index) => {
    expect(await brokenLawOf(drawCombination(SEED, index))).toBeUndefined();
  },
);

test.each<TwinKind>([
  'renamed',
  'reordered',
  'unrolled',
  'included',
  'substituted',
  'threads',
  'negated',
])('the law `%s` holds for a twin', async (law) => {
  const twin = smallTwin(law);
  if (law !== 'threads')
    expect(JSON.stringify(twin.scenario)).not.toBe(JSON.stringify(small.scenario));
  expect(await brokenLawOf({ ...small, twin })).toBeUndefined();
});
