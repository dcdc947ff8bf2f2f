/** Plays the scenarios beside this file. Each states a behaviour that a test of Hadoop or HBase asserts. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { playAll } from '../../features/test-api/index.ts';

const { scenarios, problems } = await loadScenarios(['test/apache']);

test('the files are valid', () => {
  expect(problems).toEqual([]);
  expect(scenarios).not.toEqual([]);
});

for (const file of new Set(scenarios.map((scenario) => scenario.file))) {
  test(file, async () => {
    for (const run of await playAll(file, { strictLevel: 2 })) run.expectPassed();
  });
}
