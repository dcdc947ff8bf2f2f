/**
 * "Heal, and the cluster is whole within two minutes" claims that it is healthy from some moment of that window on. The
 * step passes at the first moment at which it looks healthy, and that can be too early: a follower that was cut off for
 * eight seconds still times out two seconds after the heal, because TCP has yet to retransmit, and then rejoins. A
 * master that was paused finds its session expired, exits, and is started again.
 *
 * Such a fall is a part of the recovery, and no relapse, if no fault was active any more, and the check is true again by
 * the step's own deadline. It must then last for the long watch under the full load, which a crash loop does not.
 * ../record.ts defines the terms.
 */

import { LONG_WATCH_US } from '../durations.ts';
import type { Inquiry, Outcome, Watched } from './inquiry.ts';
import { checkIn } from './replays.ts';
import type { Fall } from './signals.ts';

/** Returns the outcome if the check has recovered in time, in a replay without the later steps. */
export function* findRecovery(
  { check, record, canReplay }: Watched,
  fall: Fall,
): Inquiry<Outcome | undefined> {
  const { id, isFinal, passedUs, healthyByUs = 0, cluster } = check;
  const hasFault = cluster.impairments.some(({ kind }) => kind === 'fault');
  if (!canReplay || hasFault || fall.time >= healthyByUs) return undefined;

  const replay = yield {
    checks: [
      {
        id,
        forUs: healthyByUs - passedUs + LONG_WATCH_US,
        outlastsFallsUntilUs: healthyByUs,
        isFromTimelineEnd: isFinal,
        asksClients: true,
      },
    ],
    actionCount: isFinal ? record.timelineEnd.actionCount : check.actionCount,
  };

  const last = checkIn(replay, id)?.after?.samples.at(-1);
  const hasRecovered = last?.truth === true && last.time <= healthyByUs;
  return replay.isComplete && hasRecovered ? { kind: 'transient' } : undefined;
}
