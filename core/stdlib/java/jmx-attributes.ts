/** Notes when a command looks for an attribute of a bean at `/jmx` that the real daemon has and the simulated one lacks. */

import { msg } from '../../base/errors/message.ts';
import type { System } from '../../simulator/host/system.ts';

/** The commonly monitored attributes of the real beans, by the start of their `modelerType`. Some are modelled. */
const REAL_ATTRIBUTES: Readonly<Record<string, string>> = {
  RpcActivityForPort: `ReceivedBytes SentBytes RpcQueueTimeAvgTime RpcProcessingTimeAvgTime
    RpcAuthenticationFailures RpcAuthenticationSuccesses RpcAuthorizationFailures
    RpcAuthorizationSuccesses RpcClientBackoff RpcSlowCalls NumDroppedConnections
    RpcLockWaitTimeAvgTime`,
  NameNodeActivity: `CreateFileOps FilesCreated FilesAppended GetBlockLocations FilesRenamed
    GetListingOps DeleteFileOps FilesDeleted FileInfoOps AddBlockOps TransactionsNumOps
    TransactionsAvgTime SyncsNumOps SyncsAvgTime TransactionsBatchedInSync StorageBlockReportNumOps
    StorageBlockReportAvgTime SafeModeTime FsImageLoadTime GetImageAvgTime PutImageAvgTime
    TotalFileOps EditLogTailTimeAvgTime SuccessfulReReplications TimeoutReReplications`,
  FSNamesystem: `ScheduledReplicationBlocks BlockCapacity LockQueueLength ReadLockLongHoldCount
    WriteLockLongHoldCount HighestPriorityLowRedundancyECBlocks`,
  DataNodeActivity: `BytesWritten BytesRead BlocksWritten BlocksRead BlocksReplicated BlocksRemoved
    BlocksVerified BlockVerificationFailures ReadsFromLocalClient ReadsFromRemoteClient
    WritesFromLocalClient WritesFromRemoteClient FsyncCount VolumeFailures DatanodeNetworkErrors`,
  'Journal-': `Syncs60sNumOps Syncs60s99thPercentileLatencyMicros Syncs300s99thPercentileLatencyMicros
    BatchesWritten TxnsWritten BytesWritten BatchesWrittenWhileLagging LastJournalTimestamp`,
  'RegionServer,sub=Server': `compactionQueueLength largeCompactionQueueLength
    smallCompactionQueueLength flushQueueLength splitQueueLength percentFilesLocal blockCacheSize
    blockCacheFreeSize blockCacheCount blockCacheHitCount blockCacheMissCount blockCacheEvictionCount
    blockCacheCountHitPercent blockCacheExpressHitPercent updatesBlockedTime blockedRequestCount
    slowPutCount slowGetCount slowDeleteCount slowIncrementCount slowAppendCount flushedCellsCount
    compactedCellsCount majorCompactedCellsCount mutationsWithoutWALCount splitRequestCount`,
};

/** A response of `/jmx` names its beans within this many bytes. */
const HEAD_BYTES = 64;

/**
 * @param json any bytes, which are ignored unless they are a response of `/jmx`
 * @param words the arguments of the commands that read them
 */
export function noteAbsentAttributes(
  sys: System,
  json: Uint8Array,
  words: readonly string[],
): void {
  const decoder = new TextDecoder();
  if (!decoder.decode(json.subarray(0, HEAD_BYTES)).includes('"beans"')) return;

  const text = decoder.decode(json);
  const mentioned = new Set(words.flatMap((word) => word.match(/\w+/g) ?? []));
  for (const [, type] of text.matchAll(/"modelerType" ?: ?"([^"]*)"/g)) {
    for (const attribute of realAttributesOf(type!)) {
      if (mentioned.has(attribute) && !text.includes(`"${attribute}"`)) noteAbsent(sys, attribute);
    }
  }
}

/** For a request that has named an attribute, which the bean lacks. */
export function noteIfRealAttribute(sys: System, modelerType: string, attribute: string): void {
  if (realAttributesOf(modelerType).includes(attribute)) noteAbsent(sys, attribute);
}

function realAttributesOf(modelerType: string): string[] {
  const found = Object.entries(REAL_ATTRIBUTES).find(([start]) => modelerType.startsWith(start));
  return found?.[1].split(/\s+/) ?? [];
}

function noteAbsent(sys: System, attribute: string): void {
  const what = msg`[real-bean-has-attribute] the real bean has this attribute`;
  sys.caveat({ notModelled: `/jmx for ${attribute}`, what });
}
