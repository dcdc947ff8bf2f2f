/**
 * `NNStorage`: `dfs.namenode.name.dir` with VERSION, seen_txid, images and segments in `current`,
 * and `in_use.lock` while in use.
 */

import { type System, SystemError } from '../../../../core/plugin/index.ts';
import { recordRefusal } from '../../../../core/plugin/internal.ts';
import { illegalState, ioError } from '../../../../core/stdlib/java/index.ts';
import { type Logger, tryMakeFolder, withJavaIo } from '../../../hadoop-common/api.ts';
import {
  describeDirectory,
  hasSomeData,
  inconsistentState,
  LAYOUT_VERSION,
  lockDirectory,
  NAMESPACE_KEYS,
  type NamespaceInfo,
  paddedTxId,
  readVersion,
  STORAGE_LOGGER,
  unlockDirectory,
  writeAtomically,
  writeProperties,
} from '../../../journalnode/api.ts';
import { hasPermission } from '../../../linux/api.ts';
import type { Formattable } from './confirm-format.ts';
import { checkLayout, checkUpgraded, describeIdConflict, parseVersion } from './storage-info.ts';

/** `NameNodeFile`: how the names of the images begin. */
const IMAGE_NAMES = { IMAGE: 'fsimage', IMAGE_ROLLBACK: 'fsimage_rollback' } as const;

export type ImageKind = keyof typeof IMAGE_NAMES;

export interface ImageFile {
  readonly kind: ImageKind;
  readonly path: string;
  readonly txid: number;
}

export class NNStorage {
  readonly dirs: readonly string[];
  private readonly forImages: readonly string[];
  /** Undefined if no directory has been formatted. */
  storedInfo: NamespaceInfo | undefined;
  private readonly locked: string[] = [];
  /** Directories disabled after a failed write (`removedStorageDirs`). */
  private readonly removed = new Set<string>();
  /** Directories that were empty at the start, and have no `VERSION` file until the next checkpoint. */
  private readonly newDirs: string[] = [];
  /** Whether disabled directories are tried again. */
  isRestoring = false;
  /** The newest checkpoint and its wall-clock time (`setMostRecentCheckpointInfo`). */
  mostRecentCheckpoint = { txid: 0, wallMs: 0 };

  constructor(
    private readonly sys: System,
    private readonly log: Logger,
    dirs: { readonly images: readonly string[]; readonly edits: readonly string[] },
  ) {
    this.dirs = [...new Set([...dirs.images, ...dirs.edits])];
    this.forImages = dirs.images;
  }

  /** @throws JavaException before the storage is formatted or loaded */
  get namespaceInfo(): NamespaceInfo {
    if (this.storedInfo) return this.storedInfo;
    throw illegalState('NameNode is not formatted.');
  }

  get usable(): readonly string[] {
    return this.dirs.filter((dir) => !this.removed.has(dir));
  }

  get imageDirs(): readonly string[] {
    return this.usable.filter((dir) => this.forImages.includes(dir));
  }

  static current(dir: string): string {
    return `${dir}/current`;
  }

  imagePath(dir: string, txid: number, kind: ImageKind = 'IMAGE'): string {
    return `${NNStorage.current(dir)}/${IMAGE_NAMES[kind]}_${paddedTxId(txid)}`;
  }

  checkpointPath(dir: string, txid: number): string {
    return `${NNStorage.current(dir)}/fsimage.ckpt_${paddedTxId(txid)}`;
  }

  /** The directories, for {@link confirmFormat}. */
  get formattables(): Formattable[] {
    return this.dirs.map((dir) => ({
      toString: () => describeDirectory(dir),
      hasSomeData: () => hasSomeData(this.sys, dir),
    }));
  }

  /** Clears every directory and writes the initial files. @throws JavaException */
  async format(info: NamespaceInfo): Promise<void> {
    this.storedInfo = info;
    for (const dir of this.dirs) {
      await this.formatDir(dir);
      this.log.info(STORAGE_LOGGER, `Storage directory ${dir} has been successfully formatted.`);
    }
  }

  /**
   * Locks the directories, and clears those without a `VERSION` file. Returns whether there were any.
   * @param isUpgrade whether the NameNode was started with `-rollingUpgrade started`
   * @throws JavaException if a directory is missing or locked, or all directories are empty
   */
  async open(isUpgrade = false): Promise<boolean> {
    for (const dir of this.dirs) {
      this.checkAccess(dir, 'storage');
      await withJavaIo(() => this.lock(dir));
    }

    const empty = await withJavaIo(() => this.dirs.filter((dir) => !this.readVersion(dir)));
    if (!this.storedInfo) throw ioError('NameNode is not formatted.');
    if (isUpgrade && this.storedInfo.layoutVersion !== LAYOUT_VERSION)
      throw ioError(recordRefusal(this.sys, 'hdfs namenode', 'an upgrade of the layout version'));

    checkUpgraded(this.storedInfo);
    for (const dir of empty) {
      this.log.info('namenode.FSImage', `Storage directory ${dir} is not formatted.`);
      this.log.info('namenode.FSImage', 'Formatting ...');
      await withJavaIo(() => this.clear(dir));
      this.newDirs.push(dir);
    }
    return empty.length > 0;
  }

  /** Marks the new directories as formatted, once they have an image. @throws JavaException */
  completeNewDirs(): Promise<void> {
    return this.inEach(this.newDirs.splice(0), async (dir) => {
      await this.writeVersion(dir);
      this.log.info(
        'namenode.FSImage',
        `Wrote VERSION in the new storage, ${NNStorage.current(dir)}`,
      );
    });
  }

  /** @throws JavaException */
  private checkAccess(dir: string, kind: 'storage' | 'checkpoint'): void {
    const problem = this.whyUnusable(dir);
    if (problem === undefined) return;
    this.log.warn(STORAGE_LOGGER, problem);
    throw inconsistentState(dir, `${kind} directory does not exist or is not accessible.`);
  }

  private whyUnusable(dir: string): string | undefined {
    const { disk } = this.sys;
    if (!disk.exists(dir)) return `Storage directory ${dir} does not exist`;
    if (disk.stat(dir).kind !== 'directory') return `${dir} is not a directory`;
    const canWrite = hasPermission(this.sys, dir, 'write');
    return canWrite ? undefined : `Cannot access storage directory ${dir}`;
  }

  /** @throws JavaException */
  private formatDir(dir: string): Promise<void> {
    return withJavaIo(async () => {
      this.clear(dir);
      await this.writeVersion(dir);
      await writeAtomically(this.sys, `${NNStorage.current(dir)}/seen_txid`, '0\n');
    });
  }

  private clear(dir: string): void {
    const { disk } = this.sys;
    const current = NNStorage.current(dir);
    if (disk.exists(current)) disk.remove(current, { recursive: true });
    disk.mkdir(current, { parents: true });
  }

  /** `CheckpointStorage.recoverCreate`: like {@link open}, but creates missing directories. */
  async openForCheckpoints(): Promise<void> {
    for (const dir of this.dirs) {
      tryMakeFolder(this.sys, dir);
      this.checkAccess(dir, 'checkpoint');
      await withJavaIo(() => this.lock(dir));
      this.readVersion(dir);
    }
  }

  /** For a SecondaryNameNode: stores the ids of its NameNode. @throws JavaException */
  async adopt(info: NamespaceInfo): Promise<void> {
    this.storedInfo = info;
    for (const dir of this.dirs) {
      await withJavaIo(async () => {
        this.sys.disk.mkdir(NNStorage.current(dir), { parents: true });
        await this.writeVersion(dir);
      });
    }
  }

  /** `unlockAll`, on a clean JVM exit. */
  unlock(): void {
    for (const dir of this.locked.splice(0)) unlockDirectory(this.sys, dir);
  }

  /** All images, newest first. Skips directories with a corrupt `seen_txid`. */
  images(): readonly ImageFile[] {
    const found: ImageFile[] = [];
    for (const dir of this.imageDirs) {
      const current = NNStorage.current(dir);
      if (!this.sys.disk.exists(current)) continue;
      if (Number.isNaN(this.seenTxId(dir))) {
        const text = `Unable to determine the max transaction ID seen by ${describeDirectory(dir)}`;
        this.log.warn('namenode.FSImageTransactionalStorageInspector', text);
        continue;
      }

      for (const name of this.sys.disk.list(current)) {
        const [, rollback, txid] = /^fsimage_(rollback_)?(\d{19})$/.exec(name) ?? [];
        const kind = rollback ? 'IMAGE_ROLLBACK' : 'IMAGE';
        if (txid) found.push({ kind, path: `${current}/${name}`, txid: Number(txid) });
      }
    }

    return found.sort((a, b) => b.txid - a.txid);
  }

  get hasRollbackImage(): boolean {
    return this.images().some(({ kind }) => kind === 'IMAGE_ROLLBACK');
  }

  /** The highest value in the `seen_txid` files. */
  maxSeenTxId(): number {
    return Math.max(0, ...this.usable.map((dir) => this.seenTxId(dir) || 0));
  }

  private seenTxId(dir: string): number {
    const path = `${NNStorage.current(dir)}/seen_txid`;
    return this.sys.disk.exists(path) ? Number.parseInt(this.sys.disk.readText(path), 10) : 0;
  }

  /** Writes `seen_txid` in every directory: the txid up to which a later startup must find edits. */
  async writeSeenTxId(txid: number): Promise<void> {
    await this.inEach(this.usable, (dir) =>
      writeAtomically(this.sys, `${NNStorage.current(dir)}/seen_txid`, `${txid}\n`),
    );
  }

  setRestoring(isOn: boolean): void {
    this.log.warn(STORAGE_LOGGER, `set restore failed storage to ${isOn}`);
    this.isRestoring = isOn;
  }

  /** Re-enables the disabled directories that exist. A directory that is still broken is disabled again on use. */
  restoreRemovedDirs(): void {
    const { log, removed, sys } = this;
    if (!this.isRestoring || removed.size === 0) return;
    log.info(
      STORAGE_LOGGER,
      `NNStorage.attemptRestoreRemovedStorage: check removed(failed) storage. removedStorages size = ${removed.size}`,
    );
    for (const dir of [...removed].filter((path) => sys.disk.exists(path))) {
      log.info(STORAGE_LOGGER, `restoring dir ${dir}`);
      removed.delete(dir);
    }
  }

  /** Runs `act` in each image directory, and disables those where it fails. @throws JavaException if none is left */
  async inEveryImageDir(act: (dir: string) => Promise<void>): Promise<void> {
    await this.inEach(this.imageDirs, act);
    if (this.imageDirs.length > 0) return;
    throw ioError('Failed to save in any storage directories while saving namespace.');
  }

  /** Stores a received image under its temporary name. @throws JavaException */
  writeCheckpoint(txid: number, image: Uint8Array): Promise<void> {
    return this.inEveryImageDir(async (dir) => {
      const path = this.checkpointPath(dir, txid);
      this.sys.disk.write(path, image);
      await this.sys.disk.fsync(path);
    });
  }

  /** Disables the directories where `act` fails. @throws JavaException if none is left */
  private async inEach(
    dirs: readonly string[],
    act: (dir: string) => Promise<void>,
  ): Promise<void> {
    for (const dir of dirs) {
      try {
        await act(dir);
      } catch (error) {
        if (!(error instanceof SystemError)) throw error;
        this.log.error(
          STORAGE_LOGGER,
          `Error reported on storage directory ${describeDirectory(dir)}`,
        );
        this.log.warn(STORAGE_LOGGER, `About to remove corresponding storage: ${dir}`);
        this.removed.add(dir);
      }
    }
    if (this.usable.length === 0) throw ioError('All the storage failed while writing to storage');
  }

  private writeVersion(dir: string): Promise<void> {
    const info = this.namespaceInfo;
    return writeProperties(this.sys, `${NNStorage.current(dir)}/VERSION`, {
      namespaceID: info.namespaceId,
      clusterID: info.clusterId,
      cTime: info.cTime,
      storageType: 'NAME_NODE',
      blockpoolID: info.blockPoolId,
      layoutVersion: info.layoutVersion,
    });
  }

  /** Returns false if the directory has no `VERSION` file. */
  private readVersion(dir: string): boolean {
    const path = `${NNStorage.current(dir)}/VERSION`;
    if (!this.sys.disk.exists(path)) return false;
    const values = readVersion(this.sys, dir, NAMESPACE_KEYS);
    if (!values.blockpoolID) throw inconsistentState(dir, 'file VERSION has no block pool Id.');
    const info = parseVersion(values);
    if (!info) throw inconsistentState(dir, 'file VERSION is invalid.');
    checkLayout(dir, info.layoutVersion, LAYOUT_VERSION);
    const conflict = this.storedInfo && describeIdConflict(this.storedInfo, info);
    if (conflict) throw inconsistentState(dir, conflict);
    this.storedInfo = info;
    return true;
  }

  private async lock(dir: string): Promise<void> {
    await lockDirectory(this.sys, this.log, dir, 'NameNode');
    this.locked.push(dir);
  }
}
