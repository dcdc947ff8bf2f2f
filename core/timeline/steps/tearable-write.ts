/** Delays a power failure that is to tear a write until there is one. Most software syncs within milliseconds. */

import { commandPrograms } from '../../scenario/real-members.ts';
import { SECOND } from '../../simulator/kernel/time.ts';
import type { StepContext } from './step-context.ts';

const LONGEST_WAIT_US = 5 * SECOND;

/** Resolves once one of the hosts has such a write, or else after a while. */
export async function untilTearableWrite(
  { scenario, timeline, probes }: StepContext,
  hosts: readonly string[],
): Promise<void> {
  // The files of real processes are not on the simulated disk.
  if (commandPrograms(scenario.cluster).length > 0) return;

  // The write must still be unsynced when the answer has come, and the power failure has reached the host.
  const asked = hosts.map((host) =>
    probes.ask({ kind: 'can-tear', host, afterUs: timeline.roundTripUs }, () => timeline.changed()),
  );
  const canTear = () => asked.some(({ answer }) => answer === true) || undefined;
  await timeline.until(canTear, timeline.now + LONGEST_WAIT_US);
  for (const probe of asked) probes.forget(probe);
}
