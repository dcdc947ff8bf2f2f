/**
 * A command that only reads has given the expected result, but gave another when the watch repeated it in a replay
 * without the later steps. It came in the middle of the timeline, so its author may have meant only that moment, and
 * nothing is refuted, as it is in result-changed.ts. The normal end of a job or a phase is no such change.
 *
 * Decided in core/timeline/watch/judge/query-watch.ts.
 */

import type { Text } from '../../base/errors/message.ts';
import { formatPlainSeconds, SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `change` is undefined if the result has stayed the same, or its change has an excuse. */
    'interim-query-repeated': { change: { afterUs: number; saw: Text } | undefined };
  }
}

export const temporaryResult: Rule = {
  code: 'check/temporary-result',
  effect: 'doubts',
  message: 'the result did not last, and had changed by itself {time} later: {saw}',
  hint: 'If it is meant to last, put a `wait` of that length before the step.',
  judge: {
    'interim-query-repeated': ({ change }) =>
      change && { facts: { time: formatPlainSeconds(change.afterUs), saw: change.saw } },
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a leader has stepped down',
      observation: {
        kind: 'interim-query-repeated',
        change: { afterUs: 31 * SECOND, saw: 'Mode: follower' },
      },
      gives: { says: 'by itself 31 s later: Mode: follower' },
    },
    {
      shows: 'the result has lasted',
      observation: { kind: 'interim-query-repeated', change: undefined },
      gives: 'nothing',
    },
  ];
}
