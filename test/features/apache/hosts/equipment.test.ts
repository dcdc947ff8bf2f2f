/** Which real hosts get a disk that can fill up. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { equipmentFor } from '../../../../features/apache/hosts/equipment.ts';
import { tempProject } from '../../../support/temp-project.ts';

test.each([
  ['160MB', true],
  ['100GB', false],
])('without a fault, a disk of %s can fill up: %s', async (capacity, canFillUp) => {
  const cluster = { hosts: { a: {} }, disk: { capacity } };
  const text = JSON.stringify({ name: 'a', cluster, timeline: [{ host: 'a', run: 'df' }] });
  const { scenarios } = await loadScenarios([`${tempProject({ 'a.yaml': text }).root}/a.yaml`]);
  expect(equipmentFor(scenarios[0]!).disks !== undefined).toBe(canFillUp);
});
