/** Which runs on the real software get isolated disks. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { losslessPowerCuts } from '../../../features/apache/disks-on-demand.ts';
import { findPlayablePart, findUnsupported } from '../../../features/apache/prepare.ts';
import { scenarioFingerprint } from '../../../features/compare/saved-fingerprint.ts';

const POWER_OFF = { fault: 'power-off', host: 'm1' };
const DISK = { fault: 'disk', host: 'm1' };

async function load(timeline: readonly object[], more: object = {}) {
  const cluster = { hosts: { m1: { roles: 'QuorumPeerMain' } }, ...more };
  const texts = new Map([['s.yaml', JSON.stringify({ cluster, timeline })]]);
  const { scenarios, problems } = await loadScenarios(['s.yaml'], { texts });
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

test.each([
  [POWER_OFF, true],
  [{ fault: 'replace', host: 'm1' }, true],
  [{ ...DISK, is: 'failing' }, true],
  [{ ...DISK, is: 'slow' }, true],
  [{ ...DISK, is: 'full', dir: '/tmp' }, false],
  [{ ...POWER_OFF, synced: true }, false],
  [{ fault: 'reboot', host: 'm1' }, false],
])('%j needs them: %s', async (step, isNeeded) => {
  const { scenario, refusals } = await findPlayablePart(await load([step]));
  expect(refusals).toEqual([]);
  expect(scenario.cluster.disk.isolated === true).toBe(isNeeded);
  expect(losslessPowerCuts(scenario)).toEqual([]);
});

test('the first start is written back before a power failure, unless the scenario has an uptime', async () => {
  const written = await load([POWER_OFF]);
  expect((await findPlayablePart(written)).scenario.uptime).toEqual({ min: 35e6, max: 35e6 });

  const uptime = { min: 0, max: 0 };
  expect((await findPlayablePart({ ...written, uptime })).scenario.uptime).toEqual(uptime);
});

test('`isolated: false` declines them, and leaves a saved outcome valid', async () => {
  const declined = await load([POWER_OFF], { disk: { isolated: false } });
  expect(losslessPowerCuts((await findPlayablePart(declined)).scenario)).toHaveLength(1);
  expect(scenarioFingerprint(declined)).toBe(scenarioFingerprint(await load([POWER_OFF])));
});

test('a fault that they do not support is refused, and does not turn them off', async () => {
  const refusals = await findUnsupported(
    await load([{ ...DISK, is: 'full', dir: '/tmp' }, POWER_OFF]),
  );
  expect(refusals).toMatchObject([{ what: '`dir` of the fault `disk` on an isolated disk' }]);
});
