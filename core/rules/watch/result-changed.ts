/**
 * The timeline ends with a command that only reads, and expects something of it. That is a check too, so the watch
 * repeats the command, and it gave another result. There is no note if a step of the timeline expects that change.
 *
 * Decided in core/timeline/watch/judge/query-watch.ts.
 */

import type { Text } from '../../base/errors/message.ts';
import { formatPlainSeconds, SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `change` is undefined if the result has stayed the same. */
    'query-repeated': { change: { afterUs: number; saw: Text } | undefined };
  }
}

export const resultChanged: Rule = {
  code: 'check/result-changed',
  effect: 'refutes',
  message:
    'the command gave the expected result, but no longer did when it was repeated {time} later: {saw}',
  hint: 'To see why, repeat the step after a `wait` of that length. If the change is intended, end the timeline with a step that expects it.',
  judge: {
    'query-repeated': ({ change }) =>
      change && { facts: { time: formatPlainSeconds(change.afterUs), saw: change.saw } },
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the leader has stepped down',
      observation: {
        kind: 'query-repeated',
        change: { afterUs: 9 * SECOND, saw: 'Mode: follower' },
      },
      gives: { says: 'repeated 9 s later: Mode: follower' },
    },
    {
      shows: 'the result has lasted',
      observation: { kind: 'query-repeated', change: undefined },
      gives: 'nothing',
    },
  ];
}
