/** `JournalManager`: stores edits, as `FileJournalManager` (local) or `QuorumJournalManager`. */

export interface EditRecord {
  /** `FSEditLogOpCodes` */
  readonly opcode: number;
  readonly txid: number;
  /** The encoded operation, opaque to journals. */
  readonly body: Uint8Array;
}

/** An open segment. */
export interface EditLogOutputStream {
  /** The stream's name in log messages. */
  readonly name: string;
  /** A description for web pages. Default: `name`. */
  report?(): string;
  /** Waits until the records are durable. @throws JavaException */
  append(records: readonly EditRecord[]): Promise<void>;
  /** Called when the segment is given up after an error. */
  abort?(): void;
}

export interface EditLogInputStream {
  /** The stream's name in log messages: a path, or URLs of JournalNodes. */
  readonly name: string;
  readonly firstTxId: number;
  /** -1 (`INVALID_TXID`) while in progress. */
  readonly lastTxId: number;
  readonly isInProgress: boolean;
  /** Reads the records up to the end or the first torn one. @throws JavaException */
  read(): Promise<readonly EditRecord[]>;
}

export interface EditSelection {
  readonly fromTxId: number;
  readonly inProgressOk: boolean;
  readonly onlyDurableTxns: boolean;
}

export interface JournalManager {
  /** For logs: `FileJournalManager(root=…)`, `QJM to [192.168.0.2:8485, …]`. */
  toString(): string;
  /** Makes this the only writer and recovers the last segment on all journals. */
  recoverUnfinalizedSegments(): Promise<void>;
  startLogSegment(txid: number, layoutVersion: number): Promise<EditLogOutputStream>;
  finalizeLogSegment(firstTxId: number, lastTxId: number): Promise<void>;
  /** All segments with transactions from `fromTxId` on, in order. */
  selectInputStreams(selection: EditSelection): Promise<readonly EditLogInputStream[]>;
  purgeLogsOlderThan(minTxIdToKeep: number): Promise<void>;
  close(): Promise<void>;
}
