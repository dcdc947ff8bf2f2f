/** The programs of HBase other than its servers, by the simple names of their Java classes. */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { hbaseFsck } from '../shell/hbase-fsck.ts';
import { hbaseShell } from '../shell/hbase-shell.ts';
import { canary } from './canary.ts';
import { createSnapshot } from './create-snapshot.ts';
import { exportSnapshot } from './export-snapshot.ts';
import { regionMover } from './region-mover.ts';
import { rowCounter } from './row-counter.ts';
import { snapshotInfo } from './snapshot-info.ts';

export const tools: Readonly<Record<string, CommandDefinition>> = {
  HBaseShell: hbaseShell,
  HBaseFsck: hbaseFsck,
  CanaryTool: canary,
  CreateSnapshot: createSnapshot,
  ExportSnapshot: exportSnapshot,
  RegionMover: regionMover,
  RowCounter: rowCounter,
  SnapshotInfo: snapshotInfo,
};
