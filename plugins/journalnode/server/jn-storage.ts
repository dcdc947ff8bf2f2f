/** `JNStorage`: the directory of one journal: file paths, format state and namespace. */

import type { System } from '../../../core/plugin/index.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import type { Logger } from '../../hadoop-common/api.ts';
import { listEditLogs } from '../edits/edit-log-file.ts';
import { LAYOUT_VERSION } from '../edits/edit-log-header.ts';
import { finalizedName, inProgressName, parseSegmentName } from '../edits/segment-name.ts';
import type { NamespaceInfo } from '../protocol.ts';
import {
  checkEmpty,
  checkUnlocked,
  describeDirectory,
  NAMESPACE_KEYS,
  readVersion,
  STORAGE_LOGGER,
  writeProperties,
} from '../storage-files.ts';

/** Contents of `VERSION`. */
export type JournalIdentity = Pick<NamespaceInfo, 'namespaceId' | 'clusterId' | 'cTime'>;

export function hasFormattedJournal({ disk }: System, editsDir: string): boolean {
  return disk.list(editsDir).some((id) => disk.exists(`${editsDir}/${id}/current/VERSION`));
}

export class JNStorage {
  readonly current: string;
  /** Undefined if the journal is not formatted. */
  identity: JournalIdentity | undefined;
  /** The last txid of each segment that this process has found or finalized, by path. Only inspection.ts reads it. */
  readonly finalized = new Map<string, number>();

  /** `analyzeStorage`: reads the existing state. @throws JavaException if `VERSION` is incomplete */
  constructor(
    private readonly sys: System,
    private readonly log: Logger,
    readonly root: string,
  ) {
    this.current = `${root}/current`;
    this.analyze();
  }

  get isFormatted(): boolean {
    return this.identity !== undefined;
  }

  toString(): string {
    return describeDirectory(this.root);
  }

  inProgressPath(firstTxId: number): string {
    return `${this.current}/${inProgressName(firstTxId)}`;
  }

  finalizedPath(firstTxId: number, lastTxId: number): string {
    return `${this.current}/${finalizedName(firstTxId, lastTxId)}`;
  }

  paxosPath(segmentTxId: number): string {
    return `${this.current}/paxos/${segmentTxId}`;
  }

  syncLogPath(segmentTxId: number, epoch: number): string {
    return `${this.inProgressPath(segmentTxId)}.epoch=${epoch}`;
  }

  get editsSyncDir(): string {
    return `${this.root}/edits.sync`;
  }

  /** Deletes existing data. @throws JavaException, SystemError */
  async format(nsInfo: NamespaceInfo, force: boolean): Promise<void> {
    const { disk } = this.sys;
    if (!force) checkEmpty(this.sys, this.root);
    this.log.info(STORAGE_LOGGER, `Formatting journal ${this} with nsid: ${nsInfo.namespaceId}`);
    this.identity = undefined;
    this.finalized.clear();
    if (disk.exists(this.current)) disk.remove(this.current, { recursive: true });
    disk.mkdir(`${this.current}/paxos`, { parents: true });

    await writeProperties(this.sys, `${this.current}/VERSION`, {
      namespaceID: nsInfo.namespaceId,
      clusterID: nsInfo.clusterId,
      cTime: nsInfo.cTime,
      storageType: 'JOURNAL_NODE',
      layoutVersion: LAYOUT_VERSION,
    });
    this.analyze();
  }

  /** @throws JavaException */
  checkConsistentNamespace({ namespaceId, clusterId }: NamespaceInfo): void {
    const mine = this.identity;
    if (mine?.namespaceId !== namespaceId) {
      throw ioError(
        `Incompatible namespaceID for journal ${this}: NameNode has nsId ${namespaceId} but storage has nsId ${mine?.namespaceId ?? 0}`,
      );
    }
    if (mine.clusterId !== clusterId) {
      throw ioError(
        `Incompatible clusterID for journal ${this}: NameNode has clusterId '${clusterId}' but storage has clusterId '${mine.clusterId}'`,
      );
    }
  }

  /** `purgeDataOlderThan`: deletes old segments and their Paxos records. @throws SystemError */
  purgeOlderThan(minTxIdToKeep: number): void {
    for (const name of this.sys.disk.list(this.current)) {
      const segment = parseSegmentName(name) ?? parseSegmentName(name.replace(/\.empty$/, ''));
      const last = segment?.inProgress ? segment.firstTxId : segment?.lastTxId;
      if (last !== undefined && last < minTxIdToKeep) this.purge(`${this.current}/${name}`);
    }
    for (const [path, lastTxId] of this.finalized)
      if (lastTxId < minTxIdToKeep) this.finalized.delete(path);

    const paxos = `${this.current}/paxos`;
    for (const name of this.sys.disk.list(paxos)) {
      if (/^\d+$/.test(name) && Number(name) < minTxIdToKeep) this.purge(`${paxos}/${name}`);
    }
  }

  private purge(path: string): void {
    this.log.info('server.JNStorage', `Purging no-longer needed file ${path}`);
    this.sys.disk.remove(path);
  }

  private analyze(): void {
    const { disk } = this.sys;
    if (disk.exists(this.root)) this.lock();
    if (!disk.exists(`${this.current}/VERSION`)) return;
    const { namespaceID, clusterID, cTime } = readVersion(this.sys, this.root, NAMESPACE_KEYS);
    this.identity = {
      namespaceId: Number(namespaceID),
      clusterId: clusterID!,
      cTime: Number(cTime),
    };
    disk.mkdir(`${this.current}/paxos`, { parents: true });

    for (const { path, lastTxId, inProgress } of listEditLogs(this.sys, this.current))
      if (!inProgress) this.finalized.set(path, lastTxId);
  }

  private lock(): void {
    checkUnlocked(this.sys, this.log, this.root, 'JournalNode');

    const holder = `${this.sys.pid}@${this.sys.host.name}`;
    const path = `${this.root}/in_use.lock`;
    this.sys.disk.write(path, holder);
    this.sys.disk.markDisposable?.(path);
    this.log.info(STORAGE_LOGGER, `Lock on ${path} acquired by nodename ${holder}`);
  }
}
