/**
 * `failed` counts only the operations that were refused. A scenario that checks nothing else probably means all errors,
 * including the operations that got no response. A client that gets no response at all meets `failed: 0`.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** The scenario checks `failed` of this workload. `checkedMetrics` are all that it checks. */
    'failures-checked': {
      workload: string;
      checkedMetrics: readonly string[];
      unknownCount: number;
    };
  }
}

const COUNTING_UNKNOWN = ['unknown', 'errors', 'error-rate'];

export const unknownOperations: Rule = {
  code: 'check/unknown-operations',
  effect: 'doubts',
  message: '`failed` excludes operations that got no response, and `{workload}` had {count}',
  hint: 'Check `{workload}.errors`, which counts both.',
  judge: {
    'failures-checked'({ workload, checkedMetrics, unknownCount }) {
      const isCovered = checkedMetrics.some((name) => COUNTING_UNKNOWN.includes(name));
      return !isCovered && unknownCount > 0 && { facts: { workload, count: unknownCount } };
    },
  },
};

export function examples(): Example[] {
  const checked = {
    kind: 'failures-checked',
    workload: 'w',
    checkedMetrics: ['failed'],
    unknownCount: 2,
  } as const;
  return [
    {
      shows: 'two operations timed out',
      observation: checked,
      gives: { says: '`w` had 2' },
    },
    {
      shows: 'all got a response',
      observation: { ...checked, unknownCount: 0 },
      gives: 'nothing',
    },
    {
      shows: 'another check counts them',
      observation: { ...checked, checkedMetrics: ['failed', 'errors'] },
      gives: 'nothing',
    },
  ];
}
