/**
 * The watch could not tell whether a check lasts. What was not observed is unknown, so that is no pass: a replay has
 * ended early, the run has failed after its last step, or it has real processes, and so cannot be replayed.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';
import { caseOf, type WatchedCheck } from './watched-check.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `error` is why the replay has ended, if that is known. */
    'replay-incomplete': WatchedCheck & { error: Text | undefined };
    /** The run has gone on for the watch, and has failed then, or could not evaluate a check. */
    'watch-failed': { error: Text; isFailureOfRun: boolean; hasShortWatch: boolean };
    /** A note or a check needs a replay, in a run with real processes. */
    'replay-impossible': { hasOldExcuse: boolean };
  }
}

export const notVerified: Rule = {
  code: 'check/not-verified',
  level: 3,
  since: '0.1.6',
  cases: {
    /** Only level 4 gives the check this watch. */
    'any-watch': { level: 4, since: '0.1.7' },
    /** Level 4 accepts the check unverified. */
    'fewer-excuses': { level: 5, since: '0.1.9' },
  },
  message: 'it could not be confirmed: {why}',
  hint: "Fix the cause, or turn this note off in the cluster's `without`.",
  judge: {
    'replay-incomplete': (check) => ({
      case: caseOf(check, 'any-watch'),
      facts: { why: check.error ?? msg`[replay-ended-early] the replay ended early` },
    }),

    'watch-failed'({ error, isFailureOfRun, hasShortWatch }) {
      if (!hasShortWatch) return undefined;

      const why = isFailureOfRun
        ? msg`[failed-after-last-step] the run failed after its last step: ${error}`
        : error;
      return { case: 'any-watch', facts: { why } };
    },

    'replay-impossible': ({ hasOldExcuse }) => ({
      case: hasOldExcuse ? 'fewer-excuses' : undefined,
      facts: {
        why: msg`[real-processes-not-replayable] a run with real processes cannot be replayed; add \`for\` to show that the check stays true`,
      },
    }),
  },
};

export function examples(): Example[] {
  const replay = {
    kind: 'replay-incomplete',
    watch: 'early',
    hasOldExcuse: false,
    error: undefined,
  } as const;
  const failed = {
    kind: 'watch-failed',
    error: 'm1 threw',
    isFailureOfRun: true,
    hasShortWatch: true,
  } as const;
  return [
    {
      shows: 'a replay has ended without a result',
      observation: replay,
      gives: { says: 'confirmed: the replay ended early' },
    },
    {
      shows: 'that of a short watch belongs to level 4',
      observation: { ...replay, watch: 'short', error: 'out of time' },
      gives: { case: 'any-watch', says: 'confirmed: out of time' },
    },
    {
      shows: 'the run fails after its last step',
      observation: failed,
      gives: { case: 'any-watch', says: 'failed after its last step: m1 threw' },
    },
    {
      shows: 'a check throws while it is watched',
      observation: { ...failed, isFailureOfRun: false },
      gives: { case: 'any-watch', says: 'confirmed: m1 threw' },
    },
    {
      shows: 'below level 4, that time does not count',
      observation: { ...failed, hasShortWatch: false },
      gives: 'nothing',
    },
    {
      shows: 'real processes have no replay',
      observation: { kind: 'replay-impossible', hasOldExcuse: false },
      gives: { says: 'cannot be replayed' },
    },
    {
      shows: 'level 4 would have excused that',
      observation: { kind: 'replay-impossible', hasOldExcuse: true },
      gives: { case: 'fewer-excuses', says: 'add `for`' },
    },
  ];
}
