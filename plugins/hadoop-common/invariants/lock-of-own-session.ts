/** An elector or service is active only while its current session holds the lock. */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

/** The processes that hold a lock. */
type Holders = Set<string>;

const processOf = ({ hostIndex, pid }: TraceEvent): string => `${hostIndex} ${pid}`;

export const lockOfOwnSession = defineInvariant({
  summary: "a service becomes active only while its elector's current session holds the lock",
  start: (): Holders => new Set(),
  on: {
    'lock-won': (holders, event, fail) => {
      holders.add(processOf(event));
      if (!event.data.stale) return;
      const session = BigInt.asUintN(64, event.data.session).toString(16);
      fail(
        msg`[believes-lock-session] ${event.host} believes in a lock of session 0x${session}, which it has given up`,
      );
    },
    'lock-lost': (holders, event) => {
      holders.delete(processOf(event));
    },
    'transition-asked': (holders, event, fail) => {
      if (event.data.state !== 'active' || holders.has(processOf(event))) return;
      fail(
        msg`[makes-active-without] ${event.host} makes ${event.data.target} active without holding the lock`,
      );
    },
  },
});
