/** `AdminService`: the calls of administrators to a RegionServer. */

import type { Bytes } from './bytes.ts';
import type { RegionInfo } from './regions.ts';

export type CompactionState = 'NONE' | 'MINOR' | 'MAJOR';

export interface AdminService {
  /** Returns the names of the regions that the RegionServer serves. */
  getOnlineRegion(params: Record<string, never>): readonly Bytes[];
  flushRegion(params: { regionName: Bytes; family?: string }): void;
  compactRegion(params: { regionName: Bytes; major: boolean; family?: string }): void;
  /** @returns whether compactions were on */
  compactionSwitch(params: { enabled: boolean }): boolean;
  /** The kind of compaction that is running on the region. */
  getCompactionState(params: { regionName: Bytes }): CompactionState;
  /** Reads a region's store files before the region moves to this server. */
  warmupRegion(params: { region: RegionInfo; families: readonly string[] }): void;
  rollWALWriter(params: Record<string, never>): void;
  stopServer(params: { reason: string }): void;
}

export const ADMIN_SERVICE = 'AdminService';
