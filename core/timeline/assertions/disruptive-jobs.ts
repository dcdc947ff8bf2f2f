/** Counts a background job that kills or pauses a daemon, such as `(sleep 2; pkill java) &`, like a command that does. */

import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import type { RunContext } from '../run-context.ts';
import type { BackgroundJobs } from '../view/background-jobs.ts';
import { isSignalEvent } from './signal-events.ts';

const KILLED_STATUS = 137;

export function recordDisruptiveJobs(
  { timeline, registry, faultState }: RunContext,
  jobs: BackgroundJobs,
): void {
  const onExitOrPause = (event: TraceRecord) => {
    if (!isSignalEvent(event) || !registry.roles.has(String(event.data.program))) return;

    // The trace does not name the sender of a signal, so this takes the newest background process that can reach it.
    const sender = jobs.pending.findLast(
      ({ lane, program }) => lane === event.lane || program === 'ssh',
    );
    if (!sender) return;

    // A daemon that shuts down in an orderly way writes new lines before its exit.
    const isAbrupt = event.kind === EVENT_KIND.stopped || event.data.code === KILLED_STATUS;
    const beganUs = isAbrupt ? timeline.now : sender.startedAt;
    faultState.disruptiveCommands.push({ beganUs, endedUs: timeline.now });
  };
  timeline.on(EVENT_KIND.exited, onExitOrPause);
  timeline.on(EVENT_KIND.stopped, onExitOrPause);
}
