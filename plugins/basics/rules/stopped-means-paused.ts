/**
 * `fault: stop` ends a process, but `is: stopped` means that it is paused, as in `ps`. So "never stopped" is true of a
 * daemon that has exited. The check observes this as a doubt, which counts only if reading the word as "gone" would
 * have changed the verdict.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    'exited-not-stopped': { program: string; hosts: readonly string[] };
  }
}

export const stoppedMeansPaused: Rule = {
  code: 'check/stopped-means-paused',
  level: 2,
  since: '0.1.5',
  message: '`stopped` means paused, so it does not match the {program} that has exited on {hosts}',
  hint: 'Write `is: gone` for a process that has exited, or `is: paused` for one that is suspended.',
  judge: {
    'exited-not-stopped': ({ program, hosts }) => ({ facts: { program, hosts: hosts.join(', ') } }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the daemons have exited',
      observation: { kind: 'exited-not-stopped', program: 'DataNode', hosts: ['m1', 'm2'] },
      gives: { says: 'the DataNode that has exited on m1, m2' },
    },
    {
      shows: 'the daemon is running',
      scenario: `
        timeline: [{ expect: { not: { process: QuorumPeerMain, host: m1, is: stopped } } }]
      `,
      gives: 'nothing',
    },
  ];
}
