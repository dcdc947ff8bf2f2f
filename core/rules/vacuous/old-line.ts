/**
 * The `then` of a `whenever` looks for a log line, and passed at once on one from before its window. A new line may
 * still have followed in time, but nothing has looked for it.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'answer-held': { restsOnOldLine: boolean };
  }
}

export const oldLine: Rule = {
  code: 'check/old-line',
  effect: 'doubts',
  message:
    'the log already contained a matching line when the window opened, so `then` did not wait for a new one',
  hint: 'Check an `event` or a state in `then`. Events count only from the start of each window.',
  judge: {
    'answer-held': ({ restsOnOldLine }) => restsOnOldLine && {},
  },
};

export function examples(): Example[] {
  const answer = { kind: 'answer-held' } as const;
  return [
    {
      shows: 'the line was there already',
      observation: { ...answer, restsOnOldLine: true },
      gives: { says: 'did not wait for a new one' },
    },
    {
      shows: 'the answer had to wait',
      observation: { ...answer, restsOnOldLine: false },
      gives: 'nothing',
    },
  ];
}
