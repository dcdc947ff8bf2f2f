/**
 * Unless the network is isolated, real processes talk to each other over the machine's own network. A partition or a
 * delay does not touch that traffic, so they survive it without having noticed.
 *
 * Decided in core/timeline/steps/missed-effects.ts.
 */

import type { Example, Rule } from '../rule.ts';
import { isAboutTraffic } from './missed-effect.ts';

export const memberTraffic: Rule = {
  code: 'check/member-traffic',
  effect: 'doubts',
  message:
    'it does not affect traffic between real processes, so the one on {host} still reaches the others',
  hint: 'Remove `isolated: false` from `network`. If only ZooKeeper traffic matters, write `between: [{host}, each QuorumPeerMain]`.',
  judge: {
    'effect-missed': (missed) =>
      isAboutTraffic(missed) && {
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
  } as const;
  return [
    {
      shows: 'a partition misses a member',
      observation: missed,
      gives: { says: 'the one on m1 still reaches the others' },
    },
    {
      shows: 'a name still resolves for a process that a step has started',
      observation: { ...missed, effect: 'names' },
      gives: { says: 'isolated: false' },
    },
    {
      shows: "a fault of the clock is another rule's",
      observation: { ...missed, effect: 'clock' },
      gives: 'nothing',
    },
  ];
}
