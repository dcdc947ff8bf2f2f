/** `JournalManager`: stores edits, as `FileJournalManager` (local) or `QuorumJournalManager`. */

import type { NamespaceInfo } from '../protocol.ts';

export interface EditRecord {
  /** `FSEditLogOpCodes` */
  readonly opcode: number;
  readonly txid: number;
  /** The encoded operation, opaque to journals. */
  readonly body: Uint8Array;
}

/** An open segment. */
export interface EditLogOutputStream {
  /** For logs. */
  readonly name: string;
  /** For web pages; without it, the name says enough. */
  report?(): string;
  /** Waits until the records are durable. @throws JavaException */
  append(records: readonly EditRecord[]): Promise<void>;
  /** Called when the segment is given up after an error. */
  abort?(): void;
}

export interface EditLogInputStream {
  /** For logs: a path, or URLs of JournalNodes. */
  readonly name: string;
  readonly firstTxId: number;
  /** -1 (`INVALID_TXID`) while in progress. */
  readonly lastTxId: number;
  readonly isInProgress: boolean;
  /** Reads the records up to the end or the first torn one. @throws JavaException */
  read(): Promise<readonly EditRecord[]>;
}

export interface JournalManager {
  /** For logs: `FileJournalManager(root=…)`, `QJM to [192.168.0.2:8485, …]`. */
  toString(): string;
  format(nsInfo: NamespaceInfo, force: boolean): Promise<void>;
  hasSomeData(): Promise<boolean>;
  /** Makes this the only writer and recovers the last segment on all journals. */
  recoverUnfinalizedSegments(): Promise<void>;
  startLogSegment(txid: number, layoutVersion: number): Promise<EditLogOutputStream>;
  finalizeLogSegment(firstTxId: number, lastTxId: number): Promise<void>;
  /** All segments with transactions from `fromTxId` on, in order. */
  selectInputStreams(options: {
    readonly fromTxId: number;
    readonly inProgressOk: boolean;
    readonly onlyDurableTxns: boolean;
  }): Promise<readonly EditLogInputStream[]>;
  purgeLogsOlderThan(minTxIdToKeep: number): Promise<void>;
  discardSegments(startTxId: number): Promise<void>;
  close(): Promise<void>;
}
