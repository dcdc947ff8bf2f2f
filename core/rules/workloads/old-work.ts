/**
 * A total such as `acknowledged` never falls, so the work from before a fault meets a lower limit whatever the fault
 * has done. The check observes this if nothing at all has been added since the last fault.
 *
 * Decided in plugins/basics/checks/measure.ts.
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
  const after = (step: string, check = '{ measure: w.acknowledged-writes, is: at least 1 }') => `
    workloads: { w: { workload: zookeeper/counters, host: c1, every: 1s } }
    timeline:
      - { wait: 5s }
      - ${step}
      - { wait: 10s }
      - { expect: ${check} }
      - { heal: everything }
  `;
  const killAll = '{ fault: kill, process: each QuorumPeerMain }';
  return [
    {
      shows: 'no server is left',
      scenario: after(killAll),
      gives: { says: 'only operations from before the last fault' },
    },
    {
      shows: 'a command stops one server after another',
      scenario: after('{ host: [m1, m2], run: zkServer.sh stop }'),
      gives: { says: 'only operations from before' },
    },
    {
      shows: 'the check is negated',
      scenario: after(killAll, '{ not: { measure: w.acknowledged-writes, is: 0 } }'),
      gives: { says: 'only operations from before' },
    },
    {
      shows: 'the writes go on',
      scenario: after('{ fault: kill, process: any follower QuorumPeerMain }'),
      gives: 'nothing',
    },
  ];
}
