/**
 * `shutdown -r +5` only schedules a reboot. If the run ends first, its checks saw a cluster to which nothing has
 * happened.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** Observed when the run ends. */
    'scheduled-shutdown': { host: string; hasBegun: boolean };
  }
}

export const shutdownNeverBegan: Rule = {
  code: 'check/shutdown-never-began',
  effect: 'doubts',
  message: 'the run ends before {host} goes down',
  hint: 'Use `now` as its time, or let the checks wait until the host has gone down.',
  judge: {
    'scheduled-shutdown': ({ host, hasBegun }) => !hasBegun && { facts: { host } },
  },
};

export function examples(): Example[] {
  const shutdown = { kind: 'scheduled-shutdown', host: 'm1' } as const;
  return [
    {
      shows: 'it is still to come',
      observation: { ...shutdown, hasBegun: false },
      gives: { says: 'before m1 goes down' },
    },
    {
      shows: 'the host is going down',
      observation: { ...shutdown, hasBegun: true },
      gives: 'nothing',
    },
  ];
}
