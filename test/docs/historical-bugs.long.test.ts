/** The table of historical bugs: each is a door of its daemons, and has a scenario that shows it. */

import { expect, test } from 'vitest';
import { bugHookName } from '../../plugins/hadoop-common/historical-bugs.ts';
import { BUGS, scenariosOf } from '../../tools/docs/historical-bugs-page.ts';
import { scenarios as all } from '../clusters/scenarios.ts';
import { builtInRegistry } from '../support/built-in.ts';

test('every historical bug has a scenario named after it', () => {
  const scenarios = scenariosOf(all);
  expect([...scenarios.keys()].sort()).toEqual(Object.keys(BUGS).sort());
  for (const [bug, files] of scenarios) {
    expect(files).toHaveLength(1);
    expect(files[0]).toContain(`/bugs/${bug.toLowerCase()}-`);
  }
});

test('every historical bug is a hook that its role declares', async () => {
  const { roles } = await builtInRegistry();
  for (const [bug, { role }] of Object.entries(BUGS)) {
    expect(roles.get(role)?.definition.hooks ?? {}, bug).toHaveProperty([bugHookName(bug)]);
  }
});
