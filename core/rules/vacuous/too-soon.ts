/**
 * The timeline ends with a fault and checks that neither wait nor last. If they were true before the fault too, they
 * ran before the cluster could have noticed it. The watch then decides. This note is for a watch that saw no fall, but
 * could not confirm them either: they were unknown for a while, or an invariant failed meanwhile.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'last-check-watched': { wasAlwaysTrue: boolean; hasSurvived: boolean };
  }
}

export const tooSoon: Rule = {
  code: 'check/too-soon',
  effect: 'doubts',
  isAboutAllRuns: true,
  message:
    'the check was true before the fault, and runs before the cluster could have detected the fault',
  hint: "Add `for`, with a duration longer than the cluster's timeouts.",

  judge: {
    'last-check-watched': ({ wasAlwaysTrue, hasSurvived }) =>
      wasAlwaysTrue ? !hasSurvived && {} : 'withdrawn',
  },
};

export function examples(): Example[] {
  const check = { kind: 'last-check-watched', wasAlwaysTrue: true, hasSurvived: false } as const;

  return [
    {
      shows: 'the check was true before the fault',
      observation: check,
      gives: { says: 'before the cluster could have detected' },
    },
    {
      shows: 'the watch has confirmed it',
      observation: { ...check, hasSurvived: true },
      gives: 'nothing',
    },
    {
      shows: 'the fault has made it true',
      observation: { ...check, wasAlwaysTrue: false },
      gives: 'withdrawal',
    },
  ];
}
