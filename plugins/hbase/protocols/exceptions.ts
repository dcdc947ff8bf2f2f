/** The Java classes of the exceptions in HBase's RPC responses, grouped by how a client reacts to them. */

import { JavaException } from '../../../core/stdlib/java/index.ts';

/** `DoNotRetryIOException` and its subclasses. */
export const DO_NOT_RETRY = {
  doNotRetry: 'org.apache.hadoop.hbase.DoNotRetryIOException',
  tableNotFound: 'org.apache.hadoop.hbase.TableNotFoundException',
  tableExists: 'org.apache.hadoop.hbase.TableExistsException',
  tableNotEnabled: 'org.apache.hadoop.hbase.TableNotEnabledException',
  tableNotDisabled: 'org.apache.hadoop.hbase.TableNotDisabledException',
  namespaceNotFound: 'org.apache.hadoop.hbase.NamespaceNotFoundException',
  namespaceExists: 'org.apache.hadoop.hbase.NamespaceExistException',
  constraint: 'org.apache.hadoop.hbase.constraint.ConstraintException',
  noSuchColumnFamily: 'org.apache.hadoop.hbase.regionserver.NoSuchColumnFamilyException',
  unknownRegion: 'org.apache.hadoop.hbase.UnknownRegionException',
  doNotRetryRegion: 'org.apache.hadoop.hbase.client.DoNotRetryRegionException',
  mergeRegion: 'org.apache.hadoop.hbase.exceptions.MergeRegionException',
  invalidFamilyOperation: 'org.apache.hadoop.hbase.InvalidFamilyOperationException',
  snapshot: 'org.apache.hadoop.hbase.snapshot.HBaseSnapshotException',
  snapshotExists: 'org.apache.hadoop.hbase.snapshot.SnapshotExistsException',
  snapshotMissing: 'org.apache.hadoop.hbase.snapshot.SnapshotDoesNotExistException',
  snapshotUnknown: 'org.apache.hadoop.hbase.snapshot.UnknownSnapshotException',
  snapshotCreation: 'org.apache.hadoop.hbase.snapshot.SnapshotCreationException',
  snapshotCorrupted: 'org.apache.hadoop.hbase.snapshot.CorruptedSnapshotException',
  snapshotExpired: 'org.apache.hadoop.hbase.snapshot.SnapshotTTLExpiredException',
  snapshotRestore: 'org.apache.hadoop.hbase.snapshot.RestoreSnapshotException',
  quotaExceeded: 'org.apache.hadoop.hbase.quotas.QuotaExceededException',
  peerNotFound: 'org.apache.hadoop.hbase.ReplicationPeerNotFoundException',
} as const;

export const HBASE_EXCEPTION = {
  ...DO_NOT_RETRY,

  // After these, the client looks up the region's location again.
  notServingRegion: 'org.apache.hadoop.hbase.NotServingRegionException',
  /** `Region moved to: hostname=… port=… startCode=…. As of locationSeqNum=….` */
  regionMoved: 'org.apache.hadoop.hbase.exceptions.RegionMovedException',
  regionOpening: 'org.apache.hadoop.hbase.exceptions.RegionOpeningException',
  serverStopped: 'org.apache.hadoop.hbase.regionserver.RegionServerStoppedException',
  serverNotRunningYet: 'org.apache.hadoop.hbase.ipc.ServerNotRunningYetException',

  // After these, the client waits and retries.
  pleaseHold: 'org.apache.hadoop.hbase.PleaseHoldException',
  masterNotRunning: 'org.apache.hadoop.hbase.MasterNotRunningException',
  regionTooBusy: 'org.apache.hadoop.hbase.RegionTooBusyException',
  callQueueTooBig: 'org.apache.hadoop.hbase.CallQueueTooBigException',
  wrongRegion: 'org.apache.hadoop.hbase.regionserver.WrongRegionException',
  failedServer: 'org.apache.hadoop.hbase.ipc.FailedServerException',
  noServerForRegion: 'org.apache.hadoop.hbase.client.NoServerForRegionException',
  rpcThrottling: 'org.apache.hadoop.hbase.quotas.RpcThrottlingException',

  // After these, the client opens a new scanner that resumes after the last row.
  unknownScanner: 'org.apache.hadoop.hbase.UnknownScannerException',
  scannerReset: 'org.apache.hadoop.hbase.exceptions.ScannerResetException',
  outOfOrderScannerNext: 'org.apache.hadoop.hbase.exceptions.OutOfOrderScannerNextException',

  /** A procedure, or the wait for one, has run out of time. */
  timeout: 'org.apache.hadoop.hbase.exceptions.TimeoutIOException',

  // Causes of a failed snapshot.
  foreign: 'org.apache.hadoop.hbase.errorhandling.ForeignException',
  procedureTimeout: 'org.apache.hadoop.hbase.errorhandling.TimeoutException',
} as const;

export function hbaseException(kind: keyof typeof HBASE_EXCEPTION, message: string): JavaException {
  return new JavaException(HBASE_EXCEPTION[kind], message);
}
