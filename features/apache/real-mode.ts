/** The mode of a run against real daemons, which follows the wall clock. */

import { type RunMode, SIMULATED_MODE } from '../../core/runner/modes/run-mode.ts';
import type { Pacer } from '../../core/simulator/kernel/coordinator.ts';

export function realMode(pace: Pacer, slackMs: number): RunMode {
  return {
    ...SIMULATED_MODE,
    isReplayable: false,
    // Real daemons yield too few events.
    checksInvariants: false,
    slackUs: slackMs * 1_000,
    // Every check has a `within`, for slack.
    canWatchChecks: false,
    appliesRestartTimes: false,
    pace,
    attach: ({ timelineRun }) => [
      {
        // Real clients take seconds to start, so the timeline counts from when they are running.
        afterWorkloadsStart() {
          timelineRun.runner.startedAt = timelineRun.timeline.now;
          timelineRun.workloads.countFromNow();
        },
      },
    ],
  };
}
