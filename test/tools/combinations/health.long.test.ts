/** The health laws hold on a generated scenario, and notice a gate that promises too much. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { drawCombination } from '../../../tools/combinations/draw/combination.ts';
import { drawHealthCases, GATE } from '../../../tools/combinations/health/draw.ts';
import { tryHealthCase } from '../../../tools/combinations/health/try-case.ts';
import { play } from '../../support/play.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-health-'));
afterAll(() => rmSync(folder, { recursive: true }));

const cases = Array.from({ length: 20 }, (_, at) => at + 1)
  .filter((index) => drawCombination(90, index).kind === 'zookeeper')
  .map((index) => drawHealthCases(90, index))
  .find(({ length }) => length === 2)!;

test.each(cases)('the law of $law holds, and breaks with a weaker gate', async (healthCase) => {
  const kindWith = async (gate: (step: object) => object[]) => {
    const timeline = healthCase.scenario.timeline.flatMap((step) =>
      (step.name === GATE ? gate(step) : [step]).map((one) => ({ ...one })),
    );
    const scenario = { ...healthCase.scenario, timeline };
    return (await tryHealthCase({ ...healthCase, scenario }, folder, play)).kind;
  };
  const hide = { fault: 'unresolvable', host: 'each QuorumPeerMain', 'if possible': true };
  expect(await kindWith((step) => [step])).toBe('held');
  expect(await kindWith((step) => [hide, step])).toBe('vacuous');
  expect(await kindWith(() => [hide, { name: GATE, wait: '1s' }])).toBe('broken');
});
