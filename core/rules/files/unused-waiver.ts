/**
 * An entry of `without` accepted no note. It would hide one that a later change brings about. The run is judged in full,
 * so the note only informs. An entry of a shared file is not observed, since another scenario may need it.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    waiver: { name: string; isUsed: boolean };
  }
}

export const unusedWaiver: Rule = {
  code: 'check/unused-waiver',
  effect: 'informs',
  isAboutAllRuns: true,
  message: 'nothing needed the waiver of `{name}`',
  hint: 'Remove it, so that it cannot hide a later note. If its step uses a file that other steps use too, add it to those instead.',

  judge: {
    waiver: ({ name, isUsed }) => (isUsed ? 'withdrawn' : { facts: { name } }),
  },
};

export function examples(): Example[] {
  const waiver = { kind: 'waiver', name: 'check/too-soon' } as const;

  return [
    {
      shows: 'the rule gave no note',
      observation: { ...waiver, isUsed: false },
      gives: { says: 'waiver of `check/too-soon`' },
    },
    { shows: 'it gave one', observation: { ...waiver, isUsed: true }, gives: 'withdrawal' },
  ];
}
