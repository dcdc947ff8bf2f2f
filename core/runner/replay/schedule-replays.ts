/** Applies the replays that pause or suspend a run. */

import type { TimelineRun } from '../../timeline/timeline-run.ts';
import { ReplayWatch } from '../../timeline/watch/recorder/replay-watch.ts';
import { ClientProbe } from '../clients/client-probe.ts';
import type { Replay } from './replay.ts';

/**
 * Call this before the run starts, so that a pause or suspension precedes all other events at its time. Returns the
 * clients, if a replay runs any. The run ends once they have an outcome.
 */
export function scheduleReplays(
  timelineRun: TimelineRun,
  replays: readonly Replay[],
): ClientProbe | undefined {
  const { lane } = timelineRun.timeline;
  let clients: ClientProbe | undefined;
  for (const replay of replays) {
    const { until, next } = replay;
    if (replay.next === 'watch')
      timelineRun.watchInReplay(new ReplayWatch(timelineRun, replay.until, replay.steps));
    if (next === 'pause')
      lane.at(until.timeUs, () => {
        for (const observer of timelineRun.observers) observer.pause?.();
      });
    if (replay.next === 'run-clients') {
      clients = new ClientProbe(timelineRun, replay.firstServer);
      clients.schedule(replay.until);
    }
  }

  return clients;
}
