/**
 * A plugin emits an event that it does not declare. No check or invariant can see it, so one that waits for the
 * misspelt event in vain, or forbids it, is vacuous. A plugin that declares no events at all may use them only for the
 * trace, and its note only informs.
 *
 * Decided in core/runner/undeclared-events.ts.
 */

import { formatSuggestion } from '../../plugin/values/names.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `place` is the line that emitted it, and `meant` the nearest declared event. */
    'undeclared-event': {
      event: string;
      meant: string | undefined;
      declaresEvents: boolean;
      place?: string;
    };
  }
}

export const undeclaredEvent: Rule = {
  code: 'check/undeclared-event',
  effect: 'doubts',
  message:
    'it emits the event `{event}`{place}, which is not declared, so no check or invariant sees it',
  hint: 'Declare it under `events`.',
  judge: {
    'undeclared-event': ({ event, meant, declaresEvents, place }) => ({
      facts: { event, place: place ? ` (${place})` : '' },
      hint: formatSuggestion(meant),
      isMinor: !declaresEvents,
    }),
  },
};

export function examples(): Example[] {
  const event = {
    kind: 'undeclared-event',
    event: 'comitted',
    meant: undefined,
    declaresEvents: true,
  } as const;
  return [
    {
      shows: 'a misspelt event gets a suggestion',
      observation: { ...event, meant: 'committed' },
      gives: { says: 'did you mean `committed`' },
    },
    {
      shows: 'the note has the line',
      observation: { ...event, place: 'db.ts:7' },
      gives: { says: '`comitted` (db.ts:7), which' },
    },
    {
      shows: 'a plugin without declarations',
      observation: { ...event, declaresEvents: false },
      gives: { says: '`comitted`, which', isMinor: true },
    },
  ];
}
