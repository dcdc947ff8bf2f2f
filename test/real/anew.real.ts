/** `npm run tool -- test:real`: plays each scenario that has a saved outcome on the real software again. */

import { expect, test } from 'vitest';
import { uniqueNameFilter } from '../../core/runner/planned-run.ts';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { findSavedOutcome } from '../../features/compare/saved.ts';
import { start } from '../support/cli.ts';
import { expectKnown } from './saved.ts';

const { scenarios } = await loadScenarios(['clusters']);

for (const { file, name } of scenarios.filter(
  (scenario) => findSavedOutcome(scenario) !== 'none',
)) {
  test(`${file}: ${name}`, async () => {
    const others = scenarios.filter((scenario) => scenario.file === file && scenario.name !== name);
    const only = uniqueNameFilter(
      name,
      others.map((model) => model.name),
    );
    const { stdout, stderr } = await start([
      'compare',
      file,
      '--json',
      ...(only ? ['-t', only] : []),
    ]).ended;
    expect(stdout, stderr).not.toBe('');
    const [{ differences, why }] = JSON.parse(stdout);
    expect(why).toBeUndefined();
    expectKnown(name, differences);
  });
}
