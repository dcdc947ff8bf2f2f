/**
 * Checks that fencing tokens never decrease from one piece of work to the next. Lock ownership cannot be
 * checked directly: a paused process learns late that its session expired, so two can believe that they hold
 * the lock. Work is ordered by its sequence number, not by time, because a paused process also reports late.
 */

import { msg, type Text } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventOf } from '../trace.ts';

type WorkKind = 'master-worked' | 'lock-used' | 'shared-written';

/** The fencing token of each piece of work, by its number. */
type Tokens = (bigint | undefined)[];

export function defineWorkOrderInvariant(summary: string, kind: WorkKind) {
  return defineInvariant({ summary, start: (): Tokens => [], on: { [kind]: checkOrder } });
}

function checkOrder(
  tokens: Tokens,
  { host, data }: EventOf<WorkKind>,
  fail: (why: Text) => void,
): void {
  const { number, token } = data;
  const earlier = tokens.slice(0, number).findLast((candidate) => candidate !== undefined);
  const later = tokens.slice(number + 1).find((candidate) => candidate !== undefined);

  if (tokens[number] !== undefined)
    fail(msg`[does-piece-second] ${host} does piece ${number} a second time`);
  if (earlier !== undefined && earlier > token)
    fail(msg`[works-after-later] ${host} works after a later holder`);
  if (later !== undefined && later < token)
    fail(msg`[older-holder-works] an older holder works after ${host}`);
  tokens[number] = token;
}
