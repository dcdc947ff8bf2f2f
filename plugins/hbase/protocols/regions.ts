/** Names of servers and regions. */

import type { Bytes } from './bytes.ts';

/** `<host>,<port>,<start code>`; the start code is the start time of the process in ms. */
export type ServerName = string;

/** `<qualifier>` in the namespace `default`, else `<namespace>:<qualifier>`. */
export type TableName = string;

/** `RegionInfo`, including the region's names, which are derived from its table, start key and id. */
export interface RegionInfo {
  readonly tableName: TableName;
  readonly startKey: Bytes;
  /** Empty for the last region of a table. */
  readonly endKey: Bytes;
  /** Creation time in ms. */
  readonly regionId: number;
  readonly offline: boolean;
  readonly split: boolean;
  /** `t2,g,1797607216083.2f9857293067e0802269e7a553e8982c.` */
  readonly regionName: Bytes;
  /** `2f9857293067e0802269e7a553e8982c` */
  readonly encodedName: string;
}

/** `RegionState.State` of `ClusterStatus.proto`. Omits 1 and 4, which only older HBase versions use. */
export const REGION_STATES = {
  OFFLINE: 0,
  OPENING: 2,
  OPEN: 3,
  CLOSING: 5,
  CLOSED: 6,
  SPLITTING: 7,
  SPLIT: 8,
  FAILED_OPEN: 9,
  FAILED_CLOSE: 10,
  MERGING: 11,
  MERGED: 12,
  SPLITTING_NEW: 13,
  MERGING_NEW: 14,
  ABNORMALLY_CLOSED: 15,
} as const;

export type RegionState = keyof typeof REGION_STATES;
