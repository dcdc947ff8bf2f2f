/**
 * A check passed, and was false again within seconds, although no later step had caused that. It caught a passing
 * state, such as a leader in the middle of an election. docs/reference/watch.md lists the changes that are excused.
 *
 * Decided in core/timeline/watch/judge/short-watch.ts.
 */

import { SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';
import { factsOfFall } from './watched-check.ts';

export const didNotLast: Rule = {
  code: 'check/did-not-last',
  effect: 'refutes',
  message: 'the check passed, but was no longer true {time} later: {saw}',
  hint: 'To see why, {edit}.',
  judge: {
    'check-fell': (fell) => fell.during === 'short' && { facts: factsOfFall(fell) },
  },
};

export function examples(): Example[] {
  const fall = {
    afterUs: 9 * SECOND,
    saw: 'm2 is looking',
    coveringUs: 30 * SECOND,
    owner: 'expect',
  } as const;
  const fell = {
    kind: 'check-fell',
    fall,
    during: 'short',
    hasLaterCommand: false,
  } as const;
  return [
    {
      shows: 'the check is false soon afterwards',
      observation: fell,
      gives: { says: 'no longer true 9 s later: m2 is looking' },
    },
    {
      shows: 'the hint repeats the check for long enough',
      observation: fell,
      gives: { says: 'in the next step, with `for: 30s` and no `within`.' },
    },
    {
      shows: 'a check of `eventually` moves into the timeline',
      observation: { ...fell, fall: { ...fall, owner: 'final' } },
      gives: { says: 'as the last step of the timeline' },
    },
    {
      shows: 'the monitor of a group needs a longer group',
      observation: { ...fell, fall: { ...fall, owner: 'group' } },
      gives: { says: 'end the group with `wait: 30s`' },
    },
    {
      shows: 'that of the scenario needs a longer timeline',
      observation: { ...fell, fall: { ...fall, owner: 'scenario' } },
      gives: { says: 'end the timeline with `wait: 30s`' },
    },
    {
      shows: 'a later command may expect the change',
      observation: { ...fell, hasLaterCommand: true },
      gives: { says: 'If a later command already asserts' },
    },
    {
      shows: "a fall in the long watch is another rule's",
      observation: { ...fell, during: 'long' },
      gives: 'nothing',
    },
  ];
}
