/**
 * A check names a table or an application that did not exist at any time. `regions: ordres, open: 0` is then true, and
 * says nothing.
 *
 * This is observed when the run ends, since a check may rightly come before the step that creates its subject.
 */

import type { Text } from '../../base/errors/message.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'named-subject': {
      noun: Text;
      name: string;
      /** The names of all that have existed in the run. */
      known: readonly string[];
    };
  }
}

export const unknownSubject: Rule = {
  code: 'check/unknown-subject',
  effect: 'doubts',
  isAboutAllRuns: true,
  message: 'no {kind} `{name}` existed at any time in this run',
  hint: 'Check the spelling. If it is meant never to exist, say so under `without`.',
  judge: {
    'named-subject'({ noun, name, known }) {
      if (known.includes(name)) return 'withdrawn';
      return { facts: { kind: noun, name }, hint: didYouMean(name, known) };
    },
  },
};

export function examples(): Example[] {
  const table = { kind: 'named-subject', noun: 'table', known: ['orders'] } as const;
  return [
    {
      shows: 'a misspelt table gets a suggestion',
      observation: { ...table, name: 'ordres' },
      gives: { says: 'did you mean `orders`' },
    },
    {
      shows: 'a table that resembles none',
      observation: { ...table, name: 'users' },
      gives: { says: 'no table `users` existed' },
    },
    {
      shows: 'the table has existed',
      observation: { ...table, name: 'orders' },
      gives: 'withdrawal',
    },
  ];
}
