/**
 * A metric such as `errors` is 0 only because the workload did nothing that could count. The check observes this as a
 * doubt, unless its limit would accept a 1 too.
 *
 * `lost` is 0 for a workload that never reads its writes back. That note only informs while the invariants would fail a
 * run that loses data, and in a saved finding, which checks `lost` of every workload.
 */

import { type Facts, msg, type Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'measured-idle-workload': { measure: string };
    /** `lost` was checked for a workload that does not count it. `explanation` says so. */
    'losses-uncounted': {
      explanation: Text;
      /** No invariant is turned off and no step has accepted a loss, or the scenario is a saved finding. */
      isLossCaughtAnyway: boolean;
    };
  }
}

export const READ_WRITES_BACK = msg`[use-counting-workload] Remove the check, or use a workload that reads its writes back.`;

export const noOperations: Rule = {
  code: 'check/no-operations',
  level: 1,
  since: '0.1.0',
  cases: {
    /** The workload cannot count `lost` at all. */
    'not-counted': { level: 5, since: '0.1.9' },
  },
  message: '`{measure}` is 0 only because `{workload}` performed no relevant operations',
  hint: 'Give the workload time to work, and add `{ measure: {workload}.acknowledged, is: at least 1 }`.',
  judge: {
    'measured-idle-workload': ({ measure }) => ({ facts: factsOfMeasure(measure) }),

    'losses-uncounted': ({ explanation, isLossCaughtAnyway }) => ({
      case: 'not-counted',
      message: explanation,
      hint: READ_WRITES_BACK,
      isMinor: isLossCaughtAnyway,
    }),
  },
};

export function factsOfMeasure(measure: string): Facts {
  return { measure, workload: measure.split('.')[0]! };
}

export function examples(): Example[] {
  const lost = {
    kind: 'losses-uncounted',
    explanation: '`puts` does not count lost writes',
  } as const;
  return [
    {
      shows: 'the workload has not begun',
      observation: { kind: 'measured-idle-workload', measure: 'w.errors' },
      gives: { says: '`w.errors` is 0 only because `w` performed' },
    },
    {
      shows: 'nothing else would notice a loss',
      observation: { ...lost, isLossCaughtAnyway: false },
      gives: { case: 'not-counted', says: 'does not count lost writes' },
    },
    {
      shows: 'the invariants would',
      observation: { ...lost, isLossCaughtAnyway: true },
      gives: { case: 'not-counted', says: 'reads its writes back', isMinor: true },
    },
  ];
}
