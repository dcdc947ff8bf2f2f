/**
 * The run has met something that is not modelled, and at which the real software may refuse or fail.
 *
 * Decided in core/runner/verdict/caveat-notes.ts.
 */

import { joinTexts, type Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** Each description names a feature, and says what the real software would do. */
    'behaviour-not-modelled': { descriptions: readonly Text[]; mayCauseFailure: boolean };
  }
}

export const notModelled: Rule = {
  code: 'check/not-modelled',
  effect: 'doubts',
  message: '{features}',
  hint: 'Avoid that case. If `quorate compare` shows that it does no harm, add `without: { warning: check/not-modelled, because: … }` to the step.',
  judge: {
    'behaviour-not-modelled': ({ descriptions, mayCauseFailure }) => ({
      facts: { features: joinTexts(descriptions, '; ') },
      mayCauseFailure,
    }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a real host might have the mount',
      scenario: `
        timeline:
          - { host: m1, run: mountpoint /tmp || true }
      `,
      gives: { says: 'mount is not modelled' },
    },
    {
      shows: 'only the output differs',
      scenario: `
        timeline:
          - { host: m1, run: echo ls / | zkCli.sh }
      `,
      gives: 'nothing',
    },
  ];
}
