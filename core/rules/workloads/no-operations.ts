/**
 * A metric such as `errors` is 0 only because the workload did nothing that could count. The check observes this as a
 * doubt, unless its limit would accept a 1 too.
 *
 * Sometimes 0 stands in for a value that nobody measured, and the metric says whether that matters:
 * - `lost` of a workload that never reads its writes back. The note only informs while the invariants would fail a run
 *   that loses data, and in a saved finding, which checks `lost` of every workload.
 * - A plugin's metric that never had a value. The note only informs, since some get one only if things go wrong.
 *
 * Decided in plugins/basics/checks/measure.ts.
 */

import type { Facts, Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'measured-idle-workload': { measure: string };
    /** A check has passed on the `assumed` value of a measurement. */
    'metric-assumed': { message: Text; hint: Text; isMinor: boolean };
  }
}

export const noOperations: Rule = {
  code: 'check/no-operations',
  effect: 'doubts',
  message: '`{measure}` is 0 only because `{workload}` performed no relevant operations',
  hint: 'Give the workload time to work, and add `{ measure: {workload}.acknowledged, is: at least 1 }`.',
  judge: {
    'measured-idle-workload': ({ measure }) => ({ facts: factsOfMeasure(measure) }),

    'metric-assumed': ({ message, hint, isMinor }) => ({
      message,
      hint,
      isMinor,
    }),
  },
};

export function factsOfMeasure(measure: string): Facts {
  return { measure, workload: measure.split('.')[0]! };
}

export function examples(): Example[] {
  const lost = {
    kind: 'metric-assumed',
    message: '`puts` does not count lost writes',
    hint: 'Use a workload that reads its writes back.',
  } as const;
  return [
    {
      shows: 'the workload has not begun',
      observation: { kind: 'measured-idle-workload', measure: 'w.errors' },
      gives: { says: '`w.errors` is 0 only because `w` performed' },
    },
    {
      shows: 'nothing else would notice a loss',
      observation: { ...lost, isMinor: false },
      gives: { says: 'does not count lost writes' },
    },
    {
      shows: 'the invariants would',
      observation: { ...lost, isMinor: true },
      gives: { says: 'reads its writes back', isMinor: true },
    },
  ];
}
