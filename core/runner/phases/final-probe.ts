/** The phase after a replay of the watch: its last probe needs no replay of its own, since nothing is left to disturb. */

import type { ClientOutcome, ServingClaim } from '../../timeline/assertions/client-evidence.ts';
import { INSTANT_US } from '../../timeline/watch/durations.ts';
import { ClientProbe } from '../clients/client-probe.ts';
import type { PreparedRun } from './prepare.ts';

export interface FinalProbe {
  readonly claim: ServingClaim;
  readonly outcome: ClientOutcome;
}

/** Undefined unless the clients have written. After a failure, further replays must try the other servers. */
export async function probeAtEnd(
  { timelineRun, coordinator }: PreparedRun,
  claim: ServingClaim | undefined,
): Promise<FinalProbe | undefined> {
  const { timeline, replayWatch } = timelineRun;
  if (!replayWatch || !timeline.mayResume) return undefined;
  if (!claim || timeline.now - claim.atUs > INSTANT_US) return undefined;

  const clients = new ClientProbe(timelineRun, undefined);
  timeline.resume();
  clients.schedule({ atUs: timeline.now });
  await coordinator.resume(() => clients.outcome !== undefined);

  const { outcome } = clients;
  return outcome?.holds === true ? { claim, outcome } : undefined;
}
