/**
 * `cluster: redundant` asks the plugin of every role. If one declares no `redundancy`, the check stays unknown for
 * ever, and so can never violate a `never`.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** The plugins of the roles that the cluster's hosts run. */
    'redundancy-check': {
      systems: readonly { role: string; plugin: string; declaresRedundancy: boolean }[];
    };
  }
}

export const neverRedundant: Rule = {
  code: 'check/never-redundant',
  effect: 'doubts',
  message:
    'the check can never pass, because `{role}` is running and its plugin `{plugin}` does not declare `redundancy`',
  hint: 'Declare `redundancy` in the plugin, or use `cluster: whole` and your own checks.',
  judge: {
    'redundancy-check'({ systems }) {
      const silent = systems.find(({ declaresRedundancy }) => !declaresRedundancy);
      return silent && { facts: { role: silent.role, plugin: silent.plugin } };
    },
  },
};

export function examples(): Example[] {
  const zookeeper = { role: 'QuorumPeerMain', plugin: 'zookeeper', declaresRedundancy: true };
  const shop = { role: 'Till', plugin: 'shop', declaresRedundancy: false };
  return [
    {
      shows: 'one plugin that cannot answer is enough',
      observation: { kind: 'redundancy-check', systems: [zookeeper, shop] },
      gives: { says: '`Till` is running and its plugin `shop`' },
    },
    {
      shows: 'all plugins can answer',
      observation: { kind: 'redundancy-check', systems: [zookeeper] },
      gives: 'nothing',
    },
  ];
}
