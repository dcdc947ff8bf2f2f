/**
 * With `since`, a window opens in the past. The check passed only because it was true at that moment, and it is false
 * by the time its step runs. So it says nothing about what has happened since.
 *
 * Decided in core/timeline/steps/expect.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'check-held': { heldOnlyAtFirst: boolean };
  }
}

export const heldOnlyAtFirst: Rule = {
  code: 'check/held-only-at-first',
  effect: 'doubts',
  message: 'the check was true when `since` opened the window, but not after this step started',
  hint: 'Point `since` at a step after which the check is false, or omit it.',
  judge: {
    'check-held': ({ heldOnlyAtFirst }) => heldOnlyAtFirst && {},
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the check is no longer true',
      observation: { kind: 'check-held', heldOnlyAtFirst: true },
      gives: { says: 'but not after this step started' },
    },
    {
      shows: 'it is still true',
      observation: { kind: 'check-held', heldOnlyAtFirst: false },
      gives: 'nothing',
    },
  ];
}
