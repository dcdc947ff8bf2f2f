/**
 * Two processes can believe that they hold the same lock: one that was paused learns late that its
 * session is over. So the work is checked: each piece has a number and its holder's fencing token, and a
 * later piece never has an older token. The order is by number, since a paused process reports late.
 */

import { defineInvariant } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';

/** `event` has a `number` and a `token`. */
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
