/**
 * A check passed during an outage, and would have become false had a later step not ended it. The scenario's claim is
 * true, so the note only informs. It is given only if the time before the check merely happened to pass, and no `wait`
 * states it.
 *
 * Decided in core/timeline/watch/judge/waits.ts.
 */

import { formatPlainSeconds, SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `incidentalWaitUs` is the time between the fault and the check, unless the scenario has stated it. */
    'check-saved-by-repair': { incidentalWaitUs: number | undefined };
  }
}

export const briefOutage: Rule = {
  code: 'check/brief-outage',
  effect: 'informs',
  message:
    'the check came only {time} after the fault, and a later step ended the outage, so it shows nothing about a longer one',
  hint: 'Put a `wait` before the check that is as long as the outage to be survived.',
  judge: {
    'check-saved-by-repair': ({ incidentalWaitUs }) =>
      incidentalWaitUs !== undefined && { facts: { time: formatPlainSeconds(incidentalWaitUs) } },
  },
};

export function examples(): Example[] {
  const saved = { kind: 'check-saved-by-repair' } as const;
  return [
    {
      shows: 'the outage was as long as a command happened to take',
      observation: { ...saved, incidentalWaitUs: 2 * SECOND },
      gives: { says: 'came only 2 s after the fault' },
    },
    {
      shows: 'a `wait` says how long the outage is',
      observation: { ...saved, incidentalWaitUs: undefined },
      gives: 'nothing',
    },
  ];
}
