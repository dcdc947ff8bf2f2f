/** Timers of a process. They use the host's monotonic clock, and are cancelled when the process exits. */

import { millisToMicros } from '../../kernel/time.ts';
import type { Host } from '../host.ts';
import { emitTimeout, isAwaited } from '../records/timeout.ts';
import type { Timer, TimerOrigin } from '../system.ts';
import type { Process } from './process.ts';

/** A timer with an `origin` is a time-out and is traced when it fires, unless its wait has already ended. */
export function armTimer(
  machine: Host,
  process: Process,
  ms: number,
  fire: () => void,
  origin?: TimerOrigin,
): Timer {
  if (process.stopped)
    return heldTimer(process, () => armTimer(machine, process, ms, fire, origin));

  const { lane, clock } = machine;
  // Round tiny positive delays up to 1 µs, so that a program cannot loop without time passing.
  const delay = Math.max(ms > 0 ? 1 : 0, millisToMicros(ms));
  const deadline = clock.monotonicMicros(lane.now) + delay;

  const fromUs = lane.now;
  let isCancelled = false;
  const due = () => {
    process.timers.remove(timer);

    // Decided now, since a paused process learns of a later failure only after this timer.
    const isTimeout = origin && !origin.isInterim && isAwaited(origin);
    machine.enter(process, () => {
      // After a pause, an earlier event may have ended the wait.
      if (isTimeout && isCancelled) return;
      if (isTimeout) emitTimeout(lane, origin, ms, process.pid);
      return fire();
    });
  };

  // Drop the cause's `reason`, which explains the current event and not the timer's expiry.
  const cause = lane.cause?.reason
    ? { lane: lane.cause.lane, sequence: lane.cause.sequence }
    : lane.cause;
  const event = lane.at(clock.runTimeOfDeadline(deadline), due, cause, deadline);
  const timer = process.timers.add(event, ms, origin);

  return {
    cancel: () => {
      isCancelled = true;
      if (!process.timers.remove(timer)) return;

      lane.cancel(event);
      if (origin) machine.audit.longestWaits.add(process, { origin, ms, fromUs, toUs: lane.now });
    },
  };
}

/** A timer that a paused process sets starts when the process is resumed. */
function heldTimer(process: Process, arm: () => Timer): Timer {
  let timer: Timer | undefined;
  process.held.add(() => {
    timer = arm();
  });
  return { cancel: () => process.whenRunning(() => timer?.cancel()) };
}
