/** `quorate compare --saved` simulates the disks that the real hosts had. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { outcomeOf } from '../../../features/compare/outcome.ts';
import { saveOutcome } from '../../../features/compare/saved.ts';
import { play } from '../../support/ways.ts';
import { project } from '../assess/project.ts';

const LOST_NOTHING = 'their power failures lost no unsynced data';
const POWER_OFF = { fault: 'power-off', host: 'm1' };

/** A simulation stands in for the real side. */
async function compareSaved(timeline: readonly object[], disks: { hasIsolatedDisks?: true }) {
  const here = project({ 's.yaml': JSON.stringify({ cluster: { hosts: ['m1'] }, timeline }) });
  const scenario = (await loadScenarios([join(here.folder, 's.yaml')])).scenarios[0]!;
  const outcome = outcomeOf((await play(scenario, 1)).result);
  saveOutcome(scenario, { versions: {}, slackMs: 0, simulationMs: 1, outcome, ...disks });

  const { code, stdout } = await here.run('compare', 's.yaml', '--saved');
  expect(code, stdout).toBe(0);
  return stdout;
}

test('an outcome without isolated disks matches, and says that nothing was lost', async () => {
  const fillDirectory = { fault: 'disk', host: 'm1', is: 'full', dir: '/tmp' };
  expect(await compareSaved([fillDirectory, POWER_OFF], {})).toContain(LOST_NOTHING);
});

test('an outcome with isolated disks does not say so', async () => {
  expect(await compareSaved([POWER_OFF], { hasIsolatedDisks: true })).not.toContain(LOST_NOTHING);
});

test('nor does one whose power failure is `synced`', async () => {
  expect(await compareSaved([{ ...POWER_OFF, synced: true }], {})).not.toContain(LOST_NOTHING);
});
