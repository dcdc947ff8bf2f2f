/**
 * The subject of an `always` or `never` did not exist at any time, so the check could not fail. The usual cause is a
 * misspelt path.
 *
 * If a step names the subject too, it is spelt as intended, and its absence is the claim. The name of an event cannot
 * be misspelt, and that none happened is the point of forbidding it, so that note only informs.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'monitor-ended': {
      /** Describes the subject, if it never existed. */
      absent: string | undefined;
      isNamedElsewhere: boolean;
      readsOnlyEvents: boolean;
    };
    /** A program with `exclusive` has run, and never printed the line of that state. */
    'exclusive-state-unseen': { role: string; state: string };
  }
}

export const nothingToCheck: Rule = {
  code: 'check/nothing-to-check',
  effect: 'doubts',
  isAboutAllRuns: true,
  message: 'it had nothing to check: {why}',
  hint: 'Check the spelling, or add the step that could make it fail.',
  judge: {
    'monitor-ended'({ absent, isNamedElsewhere, readsOnlyEvents }) {
      if (absent === undefined || isNamedElsewhere) return 'withdrawn';
      return { facts: { why: absent }, isMinor: readsOnlyEvents };
    },

    'exclusive-state-unseen': ({ role, state }) => ({
      message: `no line of ${role} matched the pattern for \`${state}\` under \`exclusive\``,
      hint: 'Check the pattern, and make sure that the program flushes each line.',
    }),
  },
};

export function examples(): Example[] {
  const monitor = {
    kind: 'monitor-ended',
    absent: '/etc/hots never existed',
    isNamedElsewhere: false,
    readsOnlyEvents: false,
  } as const;
  return [
    {
      shows: 'a misspelt file',
      observation: monitor,
      gives: { says: 'nothing to check: /etc/hots never existed' },
    },
    {
      shows: 'the subject has existed',
      observation: { ...monitor, absent: undefined },
      gives: 'withdrawal',
    },
    {
      shows: 'a step names it too',
      observation: { ...monitor, isNamedElsewhere: true },
      gives: 'withdrawal',
    },
    {
      shows: 'a forbidden event only informs',
      observation: { ...monitor, readsOnlyEvents: true },
      gives: { says: 'nothing to check', isMinor: true },
    },
    {
      shows: 'no process was ever seen to lead',
      observation: { kind: 'exclusive-state-unseen', role: 'Db', state: 'primary' },
      gives: {
        says: 'no line of Db matched the pattern for `primary` under `exclusive`',
      },
    },
  ];
}
