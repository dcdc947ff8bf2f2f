/**
 * The cluster lists a plugin whose system is meant to run from the start, but no host has any of its roles. The
 * scenario then passes without that system.
 *
 * This is a warning about the cluster. It fails a strict run only after the built-in `running` stage, since a timeline
 * that starts from another stage may set up the daemons itself.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'listed-system': {
      plugin: string;
      role: string;
      isRunning: boolean;
      /** Whether `quorate/PLUGIN` is a built-in cluster. */
      hasNamedCluster: boolean;
    };
  }
}

export const noDaemon: Rule = {
  code: 'cluster/no-daemon',
  effect: 'doubts',
  message: 'no host runs a daemon of the plugin `{plugin}`, so that system is not started',
  hint: 'Use a built-in cluster (`quorate/{plugin}`), assign roles (`roles: [{role}, …]`), or import your files (`conf: ./etc`).',
  judge: {
    'listed-system'({ plugin, role, isRunning, hasNamedCluster }) {
      if (isRunning) return undefined;
      return { facts: { plugin, role }, hint: hasNamedCluster ? undefined : giveRole(role) };
    },
  },
};

export function giveRole(role: string): Text {
  return msg`[give-role] Assign one of the plugin's roles to a host, as in \`roles: [${role}]\`.`;
}

export function examples(): Example[] {
  const system = {
    kind: 'listed-system',
    plugin: 'hbase',
    role: 'HMaster',
    hasNamedCluster: true,
  } as const;
  return [
    {
      shows: 'a built-in system has a cluster to suggest',
      observation: { ...system, isRunning: false },
      gives: { says: '`quorate/hbase`' },
    },
    {
      shows: "a user's system has none",
      observation: { ...system, isRunning: false, hasNamedCluster: false },
      gives: { says: "Assign one of the plugin's roles" },
    },
    {
      shows: 'a host runs one of its roles',
      observation: { ...system, isRunning: true },
      gives: 'nothing',
    },
  ];
}
