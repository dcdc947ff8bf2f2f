/** The `when` of a `whenever` never became true, so its `then` was never checked. */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'whenever-ended': { windowCount: number };
  }
}

export const neverTriggered: Rule = {
  code: 'check/never-triggered',
  effect: 'doubts',
  isAboutAllRuns: true,
  message: '`when` never became true, so `then` was not checked',
  hint: 'Add the fault that makes `when` true, or correct `when`.',
  judge: {
    'whenever-ended': ({ windowCount }) => (windowCount === 0 ? {} : 'withdrawn'),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'no window has opened',
      observation: { kind: 'whenever-ended', windowCount: 0 },
      gives: { says: '`when` never became true' },
    },
    {
      shows: 'one window is enough',
      observation: { kind: 'whenever-ended', windowCount: 1 },
      gives: 'withdrawal',
    },
  ];
}
