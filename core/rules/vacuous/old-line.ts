/**
 * The `then` of a `whenever` looks for a log line, and passed at once on one from before its window. A new line may
 * still have followed in time, so the note only informs.
 */

import type { Example, Rule } from '../rule.ts';

export const oldLine: Rule = {
  code: 'check/old-line',
  level: 'informs',
  since: '0.1.2',
  message:
    'the log already contained a matching line when the window opened, so `then` did not wait for a new one',
  hint: 'Check an `event` or a state in `then`. Events count only from the start of each window.',
  judge: {
    'answer-held': ({ restsOnOldLine }) => restsOnOldLine && { isMinor: true },
  },
};

export function examples(): Example[] {
  const answer = { kind: 'answer-held', wasAlwaysTrue: false, isInDoubt: false } as const;
  return [
    {
      shows: 'the line was there already',
      observation: { ...answer, restsOnOldLine: true },
      gives: { says: 'did not wait for a new one', isMinor: true },
    },
    {
      shows: 'the answer had to wait',
      observation: { ...answer, restsOnOldLine: false },
      gives: 'nothing',
    },
  ];
}
