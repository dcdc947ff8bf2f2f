/**
 * A fault killed the workload during the measured period. A dead client sees no errors and no outage, so an upper limit
 * on a metric is met by default. The check observes this as a doubt, unless a larger value could not have changed its
 * verdict.
 *
 * Decided in plugins/basics/checks/measure.ts.
 */

import type { Example, Rule } from '../rule.ts';
import { factsOfMeasure } from './no-operations.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'measured-dead-client': { measure: string };
  }
}

export const deadClient: Rule = {
  code: 'check/dead-client',
  effect: 'doubts',
  message: '`{workload}` was killed, so `{measure}` says nothing about the time after that',
  hint: 'Run the workload on a host that no fault hits, or check the metric before the client dies.',
  judge: {
    'measured-dead-client': ({ measure }) => ({ facts: factsOfMeasure(measure) }),
  },
};

export function examples(): Example[] {
  const scenario = (host: string) => `
    workloads: { w: { workload: zookeeper/counters, host: c1, every: 1s } }
    timeline: [{ wait: 3s }, { fault: power-off, host: ${host} }, { wait: 5s }]
    eventually: { measure: w.errors, is: at most 99 }
  `;
  return [
    {
      shows: "the fault hits the client's host",
      scenario: scenario('c1'),
      gives: { says: '`w` was killed, so `w.errors`' },
    },
    {
      shows: 'it hits a server',
      scenario: scenario('m1'),
      gives: 'nothing',
    },
  ];
}
