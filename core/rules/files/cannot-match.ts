/**
 * A filter of an event can match no value of its field, such as `signal: SIGKILL` where the field says `KILL`.
 *
 * A check that such an event never happens is then always true. Only a field that declares its values is tested.
 */

import { msg } from '../../base/errors/message.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { formatList } from '../../plugin/values/problem.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'event-filter': {
      field: string;
      value: string;
      canMatch: boolean;
      validValues: readonly string[];
      /** The value in the form that the field would use. */
      normalized: string;
    };
  }
}

export const cannotMatch: Rule = {
  code: 'check/cannot-match',
  effect: 'doubts',
  message: '`{field}: {value}` can never match',
  hint: 'Use a value that this field can have.',
  judge: {
    'event-filter'({ field, value, canMatch, validValues, normalized }) {
      if (canMatch) return undefined;

      const hint =
        didYouMean(normalized, validValues) ??
        msg`[values-are] valid values: ${formatList(validValues)}`;
      return { facts: { field, value }, hint };
    },
  },
};

export function examples(): Example[] {
  const filter = { kind: 'event-filter', field: 'signal', validValues: ['KILL', 'TERM'] } as const;
  return [
    {
      shows: 'a near miss gets a suggestion',
      observation: { ...filter, value: 'SIGKILL', normalized: 'KILL', canMatch: false },
      gives: { says: 'did you mean `KILL`' },
    },
    {
      shows: 'any other value gets the valid ones',
      observation: { ...filter, value: 'nine', normalized: 'nine', canMatch: false },
      gives: { says: 'valid values: `KILL`' },
    },
    {
      shows: 'a valid value gets no note',
      observation: { ...filter, value: 'KILL', normalized: 'KILL', canMatch: true },
      gives: 'nothing',
    },
  ];
}
