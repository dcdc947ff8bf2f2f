/**
 * An event has a field that its declaration lacks. If it also lacks a declared field that is required or has a similar
 * name, that is probably a misspelling, and an invariant reads `undefined`. Otherwise it is a spare field, and the note
 * only informs.
 *
 * Decided in core/runner/undeclared-events.ts.
 */

import { formatSuggestion } from '../../plugin/values/names.ts';
import type { Example, Rule } from '../rule.ts';
import { meantName } from './spelling.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `missing` are the declared fields that the event lacks, and `place` is the line that emitted it. */
    'undeclared-field': {
      event: string;
      field: string;
      missing: readonly string[];
      lacksRequiredField: boolean;
      place?: string;
    };
  }
}

export const undeclaredField: Rule = {
  code: 'check/undeclared-field',
  effect: 'doubts',
  message: 'it emits `{event}`{place} with the field `{field}`, which that event does not declare',
  hint: 'Declare the field in `t.event`, or remove it.',
  judge: {
    'undeclared-field'({ event, field, missing, lacksRequiredField, place }) {
      const meant = meantName({ given: field, known: missing });
      return {
        facts: { event, field, place: place ? ` (${place})` : '' },
        hint: formatSuggestion(meant),
        isMinor: !lacksRequiredField && meant === undefined,
      };
    },
  },
};

export function examples(): Example[] {
  const event = {
    kind: 'undeclared-field',
    event: 'elected',
    missing: ['epoch'],
    lacksRequiredField: false,
  } as const;
  return [
    {
      shows: 'it resembles a missing field',
      observation: { ...event, field: 'epohc' },
      gives: { says: 'did you mean `epoch`' },
    },
    {
      shows: 'a required field is missing',
      observation: { ...event, field: 'term', lacksRequiredField: true, place: 'db.ts:7' },
      gives: { says: '`elected` (db.ts:7) with the field `term`' },
    },
    {
      shows: 'a spare field only informs',
      observation: { ...event, field: 'term' },
      gives: { says: '`elected` with the field', isMinor: true },
    },
  ];
}
