/** Chooses a disk size that fits the space which the configuration reserves, since no source states disk sizes. */

import { type Assumption, weighedAsGuess } from '../../core/plugin/declarations/assumption.ts';
import type { HostPlan, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { DEFAULT_DISK_GB } from '../../core/scenario/validate/sections.ts';
import { assume } from './wordings.ts';

const GB = 1e9;
/** Ambari's advisor reserves an eighth of a volume. */
const DISK_PER_RESERVE = 8;

/** Undefined if no key reserves space. */
export function assumedDisk(
  plugins: readonly PluginDefinition[],
  hosts: readonly HostPlan[],
): { capacityGb: number; assumption: Assumption } | undefined {
  const reserves = hosts.flatMap((host) =>
    host.roles.flatMap((role) =>
      plugins.flatMap(({ importing }) => importing?.daemons?.[role]?.reservedSpace?.(host) ?? []),
    ),
  );
  const [largest] = reserves.filter(({ bytes }) => bytes > 0).sort((a, b) => b.bytes - a.bytes);
  if (!largest) return undefined;

  const capacityGb = Math.max(DEFAULT_DISK_GB, Math.ceil((DISK_PER_RESERVE * largest.bytes) / GB));
  const statement = assume('disk-size', { capacityGb, key: largest.key });

  return {
    capacityGb,
    assumption: { ...weighedAsGuess(statement), summary: `${capacityGb} GB disks` },
  };
}
