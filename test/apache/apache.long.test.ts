/** Plays the scenarios beside this file. Each states a behaviour that a test of Hadoop or HBase asserts. */

import { expect, test } from 'vitest';
import { uniqueBy } from '../../core/base/util/lists.ts';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { playAll } from '../support/play.ts';
import { includedFiles, sampled, scenarioEntry } from '../support/sampled.ts';

const loaded = await loadScenarios(['test/apache']);
const { scenarios, problems } = loaded;

test('the files are valid', () => {
  expect(problems).toEqual([]);
  expect(scenarios).not.toEqual([]);
});

const onePerFile = uniqueBy(scenarios, ({ file }) => file);

for (const { file } of sampled(onePerFile, scenarioEntry, includedFiles(loaded))) {
  test(file, async () => {
    for (const run of await playAll(file, { strict: true })) run.expectPassed();
  });
}
