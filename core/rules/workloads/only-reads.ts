/**
 * A check of `acknowledged` after a fault is usually meant to show that the service works again. But a server without a
 * quorum may still answer reads. The check observes this as a doubt if it has `since` or `during`, and would not have
 * passed without the reads.
 *
 * Decided in plugins/basics/checks/measure.ts.
 */

import type { Example, Rule } from '../rule.ts';
import { factsOfMeasure } from './no-operations.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'counted-only-reads': { measure: string };
  }
}

export const onlyReads: Rule = {
  code: 'check/only-reads',
  effect: 'doubts',
  message: '`{measure}` has counted only reads, so it does not show that `{workload}` can write',
  hint: 'Check `{workload}.acknowledged-writes` instead. If only reads are meant to work, waive this note with `without`.',
  judge: {
    'counted-only-reads': ({ measure }) => ({ facts: factsOfMeasure(measure) }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'all successes since the fault were reads',
      observation: { kind: 'counted-only-reads', measure: 'w.acknowledged' },
      gives: { says: 'Check `w.acknowledged-writes`' },
    },
    {
      shows: 'the workload writes',
      scenario: `
        workloads: { w: { workload: zookeeper/counters, host: c1, every: 1s } }
        timeline:
          - { wait: 1s, as: later }
          - { expect: { measure: w.acknowledged, since: later, is: at least 3 }, within: 1m }
      `,
      gives: 'nothing',
    },
  ];
}
