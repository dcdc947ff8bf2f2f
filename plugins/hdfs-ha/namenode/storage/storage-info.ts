/** The identity of a storage: ids that must be the same in all its directories. */

import type { System } from '../../../../core/plugin/index.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import { JavaException, randomUuid } from '../../../hadoop-common/api.ts';
import { LAYOUT_VERSION, type NamespaceInfo, type Properties } from '../../../journalnode/api.ts';
import { traceOf } from '../../trace.ts';

/** `StorageInfo.toColonSeparatedString`: identifies a storage in image requests. */
export function storageInfoParameter(info: NamespaceInfo): string {
  return [info.layoutVersion, info.namespaceId, info.cTime, info.clusterId].join(':');
}

/** `NNStorage.newNamespaceInfo`: for a file system that is being formatted. */
export function newNamespaceInfo(sys: System, clusterId: string): NamespaceInfo {
  const random = sys.random('NNStorage.newNamespaceInfo');
  const now = sys.clock.wall();
  return {
    layoutVersion: LAYOUT_VERSION,
    namespaceId: random.int(1, 0x7fffffff),
    clusterId,
    blockPoolId: `BP-${random.int(0, 0x7fffffff)}-${sys.host.address}-${now}`,
    cTime: now,
  };
}

/** `NNStorage.newClusterID`: `CID-` and a random UUID. */
export function newClusterId(sys: System): string {
  return `CID-${randomUuid(sys, 'NNStorage.newClusterID')}`;
}

export function observeStorageIds(sys: System, info: NamespaceInfo): void {
  const { namespaceId, clusterId, blockPoolId: poolId } = info;
  traceOf(sys).observe('storage-ids', { namespaceId, clusterId, poolId });
}

/** Parses the values of a `VERSION` file; undefined if one is missing. */
export function parseVersion(values: Properties): NamespaceInfo | undefined {
  const { clusterID: clusterId, blockpoolID: blockPoolId } = values;
  const info = {
    layoutVersion: Number(values.layoutVersion),
    namespaceId: Number(values.namespaceID),
    cTime: Number(values.cTime),
  };
  if (clusterId === undefined || blockPoolId === undefined) return undefined;
  if (!Object.values(info).every(Number.isSafeInteger)) return undefined;
  return { ...info, clusterId, blockPoolId };
}

/** Newer layout versions are lower numbers. @throws JavaException if a later release wrote the storage */
export function checkLayout(dir: string, stored: number, own: number): void {
  if (Number.isNaN(stored) || stored >= own) return;
  throw new JavaException(
    'org.apache.hadoop.hdfs.server.common.IncorrectVersionException',
    `Unexpected version of storage directory ${dir}. Reported: ${stored}. Expecting = ${own}.`,
  );
}

/** @throws JavaException for files that an earlier release has written */
export function checkUpgraded({ layoutVersion }: NamespaceInfo): void {
  if (layoutVersion === LAYOUT_VERSION) return;
  throw ioError(
    `\nFile system image contains an old layout version ${layoutVersion}.\nAn upgrade to version ${LAYOUT_VERSION} is required.\nPlease restart NameNode with the "-rollingUpgrade started" option if a rolling upgrade is already started; or restart NameNode with the "-upgrade" option to start a new upgrade.`,
  );
}

/** Returns the message for a directory whose ids differ from the known ids. The misspelling is Hadoop's. */
export function describeIdConflict(known: NamespaceInfo, other: NamespaceInfo): string | undefined {
  if (known.namespaceId !== other.namespaceId) return 'namespaceID is incompatible with others.';
  if (known.clusterId !== other.clusterId) return 'cluster Id is incompatible with others.';
  if (known.blockPoolId === other.blockPoolId) return undefined;
  return `Unexepcted blockpoolID ${other.blockPoolId} . Expected ${known.blockPoolId}`;
}
