/** How many scenarios run at once. */

import { expect, test } from 'vitest';
import { jobsFor } from '../../../../cli/commands/run/settings.ts';
import type { PlannedRun } from '../../../../core/runner/planned-run.ts';
import { stub } from '../../../support/stub.ts';

test('one scenario with real processes makes all runs serial, even with --jobs', () => {
  const simulated = stub<PlannedRun>({ scenario: { cluster: { programs: [{ name: 'App' }] } } });
  const real = stub<PlannedRun>({
    scenario: { cluster: { programs: [{ command: { line: 'app' } }] } },
  });
  expect(jobsFor([simulated, simulated], stub({ jobs: 4 }))).toBe(4);
  expect(jobsFor([simulated, real], stub({ jobs: 4 }))).toBe(1);
});
