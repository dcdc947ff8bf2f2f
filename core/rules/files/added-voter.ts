/**
 * A host that was added to a cluster has become a voter through a plugin's default, although nobody gave it that role.
 * It was probably meant as a client, and it changes the size of the quorum that the scenario tests.
 *
 * This is a warning about the cluster. It makes a verdict unknown only after the built-in `running` stage.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** A host with a voting role that no `roles` has given it. */
    'unassigned-voter': {
      host: string;
      role: string;
      /** A computed property names the host, and none that the user has written. */
      isNamedByDefault: boolean;
    };
  }
}

export const addedVoter: Rule = {
  code: 'cluster/added-voter',
  effect: 'doubts',
  message: '`{host}` runs a voting `{role}`, because no host in this cluster has `roles`',
  hint: 'To make it a client, extend a built-in cluster (`quorate/zookeeper`), assign roles (`roles: [{role}]` on each server), or import your files (`conf: ./etc`).',
  judge: {
    'unassigned-voter': ({ host, role, isNamedByDefault }) =>
      isNamedByDefault && { facts: { host, role } },
  },
};

export function examples(): Example[] {
  const voter = { kind: 'unassigned-voter', host: 'c1', role: 'QuorumPeerMain' } as const;
  return [
    {
      shows: 'a default has put it into `zoo.cfg`',
      observation: { ...voter, isNamedByDefault: true },
      gives: { says: '`c1` runs a voting `QuorumPeerMain`' },
    },
    {
      shows: "the user's own `zoo.cfg` names it",
      observation: { ...voter, isNamedByDefault: false },
      gives: 'nothing',
    },
  ];
}
