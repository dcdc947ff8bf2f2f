/**
 * Lets a served run learn of every crash before it is judged.
 *
 * A test can end within a millisecond of the request that has crashed a member, whereas the keeper reports an exit only
 * after it has collected the last output. Without this wait, such a run would pass.
 */

import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { RunResources } from '../members/resources.ts';

/** For a process that has closed its sockets, and that the kernel is still taking down. */
const DYING_US = 200_000;
const POLL_US = 5_000;

export function lastExitsObserver(
  { timeline, scenario }: TimelineRun,
  { network, pace }: RunResources,
): RunObserver {
  return {
    async beforeRunEnd() {
      await timeline.sleepUntil(timeline.now + DYING_US);

      let areReported = false;
      pace.holdFor(async () => {
        const keepers = scenario.cluster.hosts.map(({ name }) => network.keeperOf(name));
        await Promise.all(keepers.map((keeper) => keeper?.request({ kind: 'report-exits' })));
        pace.afterInputs(() => {
          areReported = true;
        });
      });
      while (!areReported) await timeline.sleepUntil(timeline.now + POLL_US);
      await timeline.sleepUntil(timeline.now + timeline.roundTripUs);
    },
  };
}
