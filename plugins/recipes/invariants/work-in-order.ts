/**
 * Checks that fencing tokens never decrease from one piece of work to the next. Lock ownership cannot be
 * checked directly: a paused process learns late that its session expired, so two can believe that they hold
 * the lock. Work is ordered by its sequence number, not by time, because a paused process also reports late.
 */

import { defineInvariant } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';

/** Defines the invariant for the trace event named `event`, which must have `number` and `token` fields. */
export function defineWorkOrderInvariant(summary: string, event: string) {
  return defineInvariant({
    summary,
    start: (): (bigint | undefined)[] => [],
    on: {
      [event](tokens, { host, data }, fail) {
        const number = data.number as number;
        const token = data.token as bigint;
        const earlier = tokens.slice(0, number).findLast((candidate) => candidate !== undefined);
        const later = tokens.slice(number + 1).find((candidate) => candidate !== undefined);

        if (tokens[number] !== undefined)
          fail(msg`[does-piece-second] ${host} does piece ${number} a second time`);
        if (earlier !== undefined && earlier > token)
          fail(msg`[works-after-later] ${host} works after a later holder`);
        if (later !== undefined && later < token)
          fail(msg`[older-holder-works] an older holder works after ${host}`);
        tokens[number] = token;
      },
    },
  });
}
