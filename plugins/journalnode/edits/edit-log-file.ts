/** `FileJournalManager.EditLogFile`: segments in a directory of a JournalNode or NameNode. */

import type { System } from '../../../core/plugin/index.ts';
import { illegalState } from '../../../core/stdlib/java/index.ts';
import type { RemoteEditLog } from '../protocol.ts';
import { INVALID_TXID, paddedTxId, parseSegmentName, type SegmentName } from './segment-name.ts';
import { type SegmentScan, scanSegment } from './segment-scan.ts';

export interface EditLogFile extends SegmentName {
  /** Absolute path. */
  readonly path: string;
}

/** Sorted by first txid; empty if the directory is missing. */
export function listEditLogs(sys: System, dir: string): readonly EditLogFile[] {
  if (!sys.disk.exists(dir)) return [];
  const files: EditLogFile[] = [];
  for (const name of sys.disk.list(dir)) {
    const segment = parseSegmentName(name);
    if (segment) files.push({ ...segment, path: `${dir}/${name}` });
  }
  return files.sort((a, b) => a.firstTxId - b.firstTxId || a.lastTxId - b.lastTxId);
}

/** The segment that starts at `firstTxId`. @throws JavaException if there are two */
export function findEditLog(sys: System, dir: string, firstTxId: number): EditLogFile | undefined {
  const found = listEditLogs(sys, dir).filter((file) => file.firstTxId === firstTxId);
  if (found.length > 1) {
    throw illegalState(
      `More than one log segment in ${dir} starting at txid ${firstTxId}: ${found.map((file) => describeEditLog(file)).join(', ')}`,
    );
  }
  return found[0];
}

export function scanEditLog(sys: System, file: EditLogFile): SegmentScan {
  return scanSegment(sys.disk.read(file.path));
}

/** Lists the segments with edits from `sinceTxId` on. An in-progress segment is capped at `lastReadableTxId`. */
export function remoteEditLogs(
  sys: System,
  dir: string,
  sinceTxId: number,
  inProgressOk: boolean,
  lastReadableTxId = Number.POSITIVE_INFINITY,
): readonly RemoteEditLog[] {
  const logs: RemoteEditLog[] = [];
  for (const file of listEditLogs(sys, dir)) {
    let endTxId = file.lastTxId;
    if (file.inProgress) {
      if (!inProgressOk) continue;
      const scan = scanEditLog(sys, file);
      if (scan.hasCorruptHeader) continue;
      endTxId = Math.min(scan.lastTxId, lastReadableTxId);
    }
    if (file.firstTxId < sinceTxId && endTxId < sinceTxId) continue;
    logs.push({ startTxId: file.firstTxId, endTxId, isInProgress: file.inProgress });
  }

  return logs;
}

/** `EditLogFile(file=…,first=…,last=…,inProgress=true,hasCorruptHeader=false)` */
export function describeEditLog(
  { path, firstTxId, lastTxId, inProgress }: EditLogFile,
  scan?: SegmentScan,
): string {
  const last = scan?.lastTxId ?? lastTxId;
  const shown = last === INVALID_TXID ? `-${'12345'.padStart(18, '0')}` : paddedTxId(last);
  return `EditLogFile(file=${path},first=${paddedTxId(firstTxId)},last=${shown},inProgress=${inProgress},hasCorruptHeader=${scan?.hasCorruptHeader ?? false})`;
}
