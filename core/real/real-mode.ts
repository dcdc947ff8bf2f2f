/** The mode of a run against real daemons, which follows the wall clock. */

import type { Pacer } from '../kernel/coordinator.ts';
import { type RunMode, SIMULATED_MODE } from '../scenario/run/live/run-mode.ts';

export function realMode(pace: Pacer, slackMs: number): RunMode {
  return {
    ...SIMULATED_MODE,
    isReplayable: false,
    // Real daemons yield too few events.
    checksInvariants: false,
    slackUs: slackMs * 1_000,
    // Every check has a `within`, for slack.
    findsEmptyChecks: false,
    appliesRestartTimes: false,
    pace,
    attach: ({ runner }) => ({
      // Real clients take seconds to start, so the timeline counts from when they are running.
      afterWorkloadsStart() {
        runner.startedAt = runner.timeline.now;
        runner.workloads.countFromNow();
      },
    }),
  };
}
