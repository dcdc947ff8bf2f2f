/**
 * A total such as `acknowledged` never falls, so the work from before a fault meets a lower limit whatever the fault
 * has done. The check observes this if nothing at all has been added since the last fault.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'counted-only-old-work': { measure: string };
  }
}

export const oldWork: Rule = {
  code: 'check/old-work',
  effect: 'doubts',
  message: '`{measure}` has counted only operations from before the last fault',
  hint: 'Name the fault with `as`, and add `since` with that name. To check the earlier work, move the check before the fault.',
  judge: {
    'counted-only-old-work': ({ measure }) => ({ facts: { measure } }),
  },
};

export function examples(): Example[] {
  const afterKill = (process: string) => `
    workloads: { w: { workload: zookeeper/counters, host: c1, every: 1s } }
    timeline:
      - { wait: 5s }
      - { fault: kill, process: ${process} }
      - { wait: 10s }
      - { expect: { measure: w.acknowledged-writes, is: at least 1 } }
      - { heal: everything }
  `;
  return [
    {
      shows: 'no server is left',
      scenario: afterKill('each QuorumPeerMain'),
      gives: { says: 'only operations from before the last fault' },
    },
    {
      shows: 'the writes go on',
      scenario: afterKill('any follower QuorumPeerMain'),
      gives: 'nothing',
    },
  ];
}
