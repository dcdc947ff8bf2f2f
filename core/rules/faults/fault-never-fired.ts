/**
 * `heal: everything` also ends the faults that still wait for their trigger. Those have tested nothing. A fault that
 * still waits at the end of the timeline fails the run outright, and one with `if possible` need not fire.
 */

import type { Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** The trigger of a fault has fired, or the fault was healed first. */
    'trigger-ended': { fault: string; trigger: Text; hasFired: boolean; isOptional: boolean };
  }
}

export const faultNeverFired: Rule = {
  code: 'check/fault-never-fired',
  effect: 'doubts',
  isAboutAllRuns: true,
  message:
    '`heal` ended the fault `{fault}` before it fired: its trigger ({trigger}) had not occurred',
  hint: 'Correct its trigger, or wait for it before `heal`. If it need not fire, add `if possible: true`.',
  judge: {
    'trigger-ended'({ fault, trigger, hasFired, isOptional }) {
      if (isOptional) return undefined;
      return hasFired ? 'withdrawn' : { facts: { fault, trigger } };
    },
  },
};

export function examples(): Example[] {
  const fault = {
    kind: 'trigger-ended',
    fault: 'kill',
    trigger: 'before `fsync`',
    hasFired: false,
    isOptional: false,
  } as const;
  return [
    {
      shows: 'it was healed first',
      observation: fault,
      gives: { says: '`kill` before it fired: its trigger (before `fsync`)' },
    },
    {
      shows: 'it has fired',
      observation: { ...fault, hasFired: true },
      gives: 'withdrawal',
    },
    {
      shows: 'it has `if possible`',
      observation: { ...fault, isOptional: true },
      gives: 'nothing',
    },
  ];
}
