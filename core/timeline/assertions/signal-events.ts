/** Recognises the events by which a signal shows in the trace. */

import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';

/** The exit statuses after SIGHUP, SIGINT, SIGKILL and SIGTERM. */
export const SIGNAL_STATUSES: readonly unknown[] = [129, 130, 137, 143];

/** Whether the event says that a signal or a loss of power has ended or paused a process. */
export function isSignalEvent({ kind, data }: TraceRecord): boolean {
  if (kind !== EVENT_KIND.exited) return kind === EVENT_KIND.stopped;
  return SIGNAL_STATUSES.includes(data.code) || data.signal === 'POWER';
}
