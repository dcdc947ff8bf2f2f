/** No reporter counts a scenario with `skip` as passed or failed. */

import { expect, test } from 'vitest';
import { dotReporter } from '../../../report/reporters/dot.ts';
import { junitReporter } from '../../../report/reporters/junit.ts';
import { prettyReporter } from '../../../report/reporters/pretty.ts';
import { tapReporter } from '../../../report/reporters/tap.ts';
import { reporterOutput, scenario, step } from '../../support/results.ts';
import { parseTap } from '../../support/tap.ts';
import { parseXml } from '../../support/xml.ts';

const WHY = 'waits for <the> # night';
const SKIPPED = scenario({ name: 'later', skipped: WHY, traceHash: '', steps: [] });
const BOTH = [scenario({}), SKIPPED];

test('the junit reporter marks and counts a skipped scenario', async () => {
  const root = parseXml(await reporterOutput(junitReporter, BOTH));
  const [suite] = root.children;
  expect(suite!.attributes).toMatchObject({ tests: '2', failures: '0', errors: '0', skipped: '1' });
  const later = suite!.children.find(({ attributes }) => attributes.name === 'later');
  expect(later!.children.map(({ name, attributes }) => [name, attributes.message])).toEqual([
    ['skipped', WHY],
  ]);
  expect(later!.children[0]!.text).toBe('');
});

test('the tap reporter gives a skipped scenario the SKIP directive', async () => {
  const { points, plan } = parseTap(await reporterOutput(tapReporter, BOTH));
  expect(plan).toBe(2);
  expect(points.map(({ skip }) => skip)).toEqual([undefined, WHY]);
});

test('the dot reporter uses a distinct character for a skipped scenario', async () => {
  expect((await reporterOutput(dotReporter, BOTH)).split('\n')[0]).toBe('·-');
});

test("the pretty reporter prints a skipped scenario's reason on one line, with correct totals", async () => {
  const text = await reporterOutput(prettyReporter, BOTH);
  expect(text).toContain(` SKIP  later   ${WHY}\n`);
  expect(text).toContain(' scenarios  1 passed, 1 skipped\n');
});

test('the pretty reporter shows a skipped step and its reason in the session', async () => {
  const steps = [step({ path: '1', title: 'run: jps', skipped: 'not yet' })];
  const text = await reporterOutput(prettyReporter, [scenario({ steps })]);
  expect(text).toContain('-  0.000    │ run: jps   (skipped: not yet)\n');
  const several = await reporterOutput(prettyReporter, [scenario({ steps }), scenario({})]);
  expect(several).toContain('     steps  1, 1 skipped\n');
});
