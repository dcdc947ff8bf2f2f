/**
 * A JVM resolved a name only because its DNS cache still had it. The run is correct, but whether it passes may depend
 * on the age of that entry, and so on how long the cluster has been up.
 *
 * Decided in core/simulator/host/process/process-views.ts.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'resolved-only-from-cache': { name: string };
  }
}

export const cachedAddress: Rule = {
  code: 'check/cached-address',
  effect: 'doubts',
  message:
    "it resolved {name} only from its JVM's DNS cache, so the result may depend on the uptime",
  hint: 'Wait for 30 s after the name is gone, so that the entry has expired.',
  judge: {
    'resolved-only-from-cache': ({ name }) => ({ facts: { name } }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the name no longer resolves',
      observation: { kind: 'resolved-only-from-cache', name: 'm2' },
      gives: { says: 'resolved m2 only from' },
    },
    {
      shows: 'a reconnect finds a name that still resolves',
      scenario: `
        timeline:
          - { fault: restart, process: leader QuorumPeerMain }
          - { expect: { cluster: whole }, within: 1m }
      `,
      gives: 'nothing',
    },
  ];
}
