/**
 * Unless the network is isolated, real processes talk to each other over the machine's own network. A partition or a
 * delay does not touch that traffic, so they survive it without having noticed.
 */

import type { Example, Rule } from '../rule.ts';
import { caseOf, isAboutTraffic } from './missed-effect.ts';

export const memberTraffic: Rule = {
  code: 'check/member-traffic',
  level: 3,
  since: '0.1.6',
  cases: {
    /** The process has no such role, or the fault is a plugin's. */
    'by-effect': { level: 4, since: '0.1.7' },
  },
  message:
    'it does not affect traffic between real processes, so the one on {host} still reaches the others',
  hint: 'Add `network: { isolated: true }` to the cluster. If only ZooKeeper traffic matters, write `between: [{host}, each QuorumPeerMain]`.',
  judge: {
    'effect-missed': (missed) =>
      isAboutTraffic(missed) && {
        case: caseOf(missed),
        facts: { fault: missed.fault, host: missed.host },
      },
  },
};

export function examples(): Example[] {
  const missed = {
    kind: 'effect-missed',
    fault: 'partition',
    host: 'm1',
    effect: 'link',
    isKnownFromRoles: true,
  } as const;
  return [
    {
      shows: 'a partition misses a member',
      observation: missed,
      gives: { says: 'the one on m1 still reaches the others' },
    },
    {
      shows: 'a name still resolves for a process that a step has started',
      observation: { ...missed, effect: 'names', isKnownFromRoles: false },
      gives: { case: 'by-effect', says: 'isolated: true' },
    },
    {
      shows: "a fault of the clock is another rule's",
      observation: { ...missed, effect: 'clock' },
      gives: 'nothing',
    },
  ];
}
