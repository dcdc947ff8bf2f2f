/**
 * A check with `within` claims a recovery. If it was true before the fault and never became false, it passed before the
 * fault had any effect.
 *
 * It is still a fair claim that the fault was survived, if it reads the current state and the watch has seen it stay
 * true. An old log line or an old operation stays true whatever happens.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** The checks of an `expect` with `within` have been watched after a fault. */
    'recovery-watched': { wasAlwaysTrue: boolean; claimsSurvival: boolean; hasSurvived: boolean };
  }
}

export const heldBeforeFault: Rule = {
  code: 'check/held-before-fault',
  effect: 'doubts',
  isAboutAllRuns: true,
  message:
    'the check was already true before the fault or command and never became false, so `within` proves nothing',
  hint: "If the check must stay true, replace `within` with a `for` that is longer than the cluster's timeouts. If it expects a change, aim the fault at what it checks, or count only what is new with `since`.",

  judge: {
    'recovery-watched'({ wasAlwaysTrue, claimsSurvival, hasSurvived }) {
      if (!wasAlwaysTrue) return 'withdrawn';
      return !(claimsSurvival && hasSurvived) && {};
    },
  },
};

export function examples(): Example[] {
  const check = {
    kind: 'recovery-watched',
    wasAlwaysTrue: true,
    claimsSurvival: true,
    hasSurvived: true,
  } as const;

  return [
    {
      shows: 'the check reads the past',
      observation: { ...check, claimsSurvival: false },
      gives: { says: '`within` proves nothing' },
    },
    {
      shows: 'the watch could not confirm it',
      observation: { ...check, hasSurvived: false },
      gives: { says: '`within` proves nothing' },
    },
    { shows: 'the watch has confirmed it', observation: check, gives: 'nothing' },
    {
      shows: 'the check was false for a while',
      observation: { ...check, wasAlwaysTrue: false },
      gives: 'withdrawal',
    },
  ];
}
