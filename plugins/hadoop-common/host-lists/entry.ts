/** What a list of hosts says, whatever its format. */

import type { JavaException } from '../../../core/stdlib/java/index.ts';

/** `DatanodeInfo.AdminStates` */
export const LISTED_STATES = [
  'NORMAL',
  'DECOMMISSION_INPROGRESS',
  'DECOMMISSIONED',
  'ENTERING_MAINTENANCE',
  'IN_MAINTENANCE',
] as const;

export interface HostEntry {
  /** A name or an address. In a text, `:port` may follow it. */
  readonly name: string;
  /** Only in XML: the time limit of a graceful decommissioning. A negative one means no limit. */
  readonly timeoutSeconds?: number | undefined;
  /** Only in JSON, like the rest. Undefined means `NORMAL`. */
  readonly state?: (typeof LISTED_STATES)[number] | undefined;
  readonly port?: number | undefined;
  /** Wall-clock time. Undefined means never. */
  readonly maintenanceEndsMs?: number | undefined;
  readonly upgradeDomain?: string | undefined;
}

export interface HostList {
  readonly entries: readonly HostEntry[];
  /** What a daemon throws for this file. */
  readonly error?: JavaException;
  /** What a NameNode only warns of. Of an invalid file, it takes the entries that it could read. */
  readonly flaw?: 'empty' | 'legacy' | 'invalid';
  /** Whether text follows the JSON array. Hadoop does not read it. */
  readonly hasUnreadTail?: boolean;
}

export function isNormal({ state = 'NORMAL' }: HostEntry): boolean {
  return state === 'NORMAL';
}
