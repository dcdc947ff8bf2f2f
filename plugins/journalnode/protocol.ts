/** The calls that JournalNodes serve. */

export interface NamespaceInfo {
  readonly layoutVersion: number;
  readonly namespaceId: number;
  readonly clusterId: string;
  readonly blockPoolId: string;
  readonly cTime: number;
}

export interface JournalRef {
  readonly journalId: string;
  readonly nameServiceId: string | null;
}

/** `RequestInfo`: sent with every call of a writer. */
export interface RequestInfo extends JournalRef {
  readonly epoch: number;
  readonly ipcSerialNumber: number;
  /** -1 if the writer does not know it yet. */
  readonly committedTxId: number;
}

export interface SegmentState {
  readonly startTxId: number;
  readonly endTxId: number;
  readonly isInProgress: boolean;
}

export interface PrepareRecoveryResponse {
  readonly segmentState?: SegmentState;
  readonly acceptedInEpoch?: number;
  readonly lastWriterEpoch: number;
  readonly lastCommittedTxId?: number;
}

/** A segment in a manifest. */
export type RemoteEditLog = SegmentState;

export interface EditBatch {
  readonly segmentTxId: number;
  readonly firstTxnId: number;
  readonly numTxns: number;
  readonly records: Uint8Array;
}

export interface EditLogManifest {
  readonly logs: readonly RemoteEditLog[];
  readonly committedTxId: number;
  readonly httpPort: number;
}

export interface QJournalProtocol {
  isFormatted(params: JournalRef): boolean;
  getJournalState(params: JournalRef): {
    readonly lastPromisedEpoch: number;
    readonly httpPort: number;
  };
  format(params: JournalRef & { nsInfo: NamespaceInfo; force: boolean }): null;
  newEpoch(params: JournalRef & { nsInfo: NamespaceInfo; epoch: number }): {
    readonly lastSegmentTxId?: number;
  };
  startLogSegment(params: RequestInfo & { txid: number; layoutVersion: number }): null;
  journal(params: RequestInfo & EditBatch): null;
  heartbeat(params: RequestInfo): null;
  finalizeLogSegment(params: RequestInfo & { startTxId: number; endTxId: number }): null;
  purgeLogsOlderThan(params: RequestInfo & { minTxIdToKeep: number }): null;
  prepareRecovery(params: RequestInfo & { segmentTxId: number }): PrepareRecoveryResponse;
  acceptRecovery(params: RequestInfo & { stateToAccept: SegmentState; fromUrl: string }): null;
  getEditLogManifest(
    params: JournalRef & { sinceTxId: number; inProgressOk: boolean },
  ): EditLogManifest;
  getJournaledEdits(params: JournalRef & { sinceTxId: number; maxTxns: number }): {
    readonly txnCount: number;
    readonly layoutVersion: number;
    readonly records: Uint8Array;
  };
  discardSegments(params: JournalRef & { startTxId: number }): null;
  getJournalCTime(params: JournalRef): number;
}

/** Used by JournalNodes to find the segments that they lack. */
export interface InterQJournalProtocol {
  getEditLogManifestFromJournal: QJournalProtocol['getEditLogManifest'];
}

export const QJOURNAL_PROTOCOL = 'org.apache.hadoop.hdfs.qjournal.protocol.QJournalProtocol';
export const INTER_QJOURNAL_PROTOCOL =
  'org.apache.hadoop.hdfs.qjournal.protocol.InterQJournalProtocol';
