/** `FSImage`: loads and saves the namespace, and accepts images from checkpointers. */

import type { System } from '../../../../core/plugin/index.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  type Configuration,
  JAVA,
  JavaException,
  type Logger,
} from '../../../hadoop-common/api.ts';
import { type NamespaceInfo, paddedTxId, writeAtomically } from '../../../journalnode/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { traceOf } from '../../trace.ts';
import type { FSEditLog } from '../edit-log/fs-edit-log.ts';
import { readImage, writeImage } from '../namesystem/fs-image.ts';
import type { Namesystem } from '../namesystem/namesystem.ts';
import type { ImageKind, NNStorage } from '../storage/nn-storage.ts';
import { newNamespaceInfo } from '../storage/storage-info.ts';
import { loadEdits } from './edits-loader.ts';
import { md5Mismatch, md5Of } from './md5-file.ts';

const LOGGER = 'namenode.FSImage';
const PROTOBUF = 'namenode.FSImageFormatProtobuf';
const RETENTION = 'namenode.NNStorageRetentionManager';

/** `SaveNamespaceCancelledException` */
export const SAVE_CANCELLED_EXCEPTION =
  'org.apache.hadoop.hdfs.server.namenode.SaveNamespaceCancelledException';

/** `Canceler`: checked between the steps of a checkpoint. */
export interface Canceler {
  readonly cancelled: string | undefined;
}

interface SaveOptions {
  readonly kind?: ImageKind;
  readonly canceler?: Canceler;
}

export class FSImage {
  isLoaded = false;

  constructor(
    private readonly sys: System,
    private readonly conf: Configuration,
    private readonly log: Logger,
    readonly storage: NNStorage,
    readonly editLog: FSEditLog,
  ) {}

  /** `FSImage.format`: formats the directories for a new file system. */
  async format(clusterId: string): Promise<NamespaceInfo> {
    const info = newNamespaceInfo(this.sys, clusterId);
    this.log.info(LOGGER, `Allocated new BlockPoolId: ${info.blockPoolId}`);
    await this.storage.format(info);
    return info;
  }

  /**
   * Loads the newest image, or that of `imageTxId`, and the edits after it. A standby accepts missing edits at the end.
   * @throws JavaException if there is no image, or a gap in the edits after it
   */
  async load(
    namesystem: Namesystem,
    { toAtLeastTxId, imageTxId }: { toAtLeastTxId: number; imageTxId?: number },
  ): Promise<void> {
    const images = this.storage.images();
    const newest = imageTxId ?? images[0]?.txid;
    if (newest === undefined)
      throw new JavaException(JAVA.fileNotFound, 'No valid image files found');

    const streams = await this.editLog.selectFinalized(newest + 1, toAtLeastTxId);
    if (streams.length === 0) this.log.info(LOGGER, 'No edit log streams selected.');

    for (const stream of streams) {
      this.log.info(LOGGER, `Planning to load edit log stream: ${stream.name}`);
    }

    const candidates = images.filter(({ txid }) => txid === newest);
    if (!candidates.some(({ path, txid }) => this.loadImage(namesystem, path, txid))) {
      throw ioError('Failed to load FSImage file, see error(s) above for more info.');
    }

    const wallMs = this.sys.disk.stat(candidates[0]!.path).modifiedMs;
    this.storage.mostRecentCheckpoint = { txid: newest, wallMs };
    await loadEdits(this.sys, this.log, namesystem, streams);
    this.editLog.lastWrittenTxId = namesystem.lastAppliedTxId;
    this.isLoaded = true;
  }

  /** The last transaction that this NameNode has written or, as a standby, applied. */
  lastAppliedOrWritten(namesystem: Namesystem): number {
    return this.editLog.mode === 'write'
      ? this.editLog.lastWrittenTxId
      : namesystem.lastAppliedTxId;
  }

  /** `FSImage.saveNamespace`: if a segment is open for writing, ends it first. */
  async saveNamespace(namesystem: Namesystem, options?: SaveOptions): Promise<void> {
    this.log.info(LOGGER, 'Save namespace ...');
    this.storage.restoreRemovedDirs();
    const isWriting = this.editLog.mode === 'write';
    if (isWriting) await this.editLog.endSegment();

    const txid = this.lastAppliedOrWritten(namesystem);
    try {
      await this.saveImage(namesystem, txid, options);
    } finally {
      if (isWriting) {
        await this.editLog.startSegment();
        await this.storage.writeSeenTxId(txid + 1);
      }
    }
  }

  /** Writes an image to every image directory. @throws JavaException */
  async saveImage(
    namesystem: Namesystem,
    txid: number,
    { kind, canceler }: SaveOptions = {},
  ): Promise<void> {
    if (this.storage.imageDirs.length === 0) throw ioError('No image directories available!');

    const image = writeImage(namesystem);
    const digest = md5Of(image);
    await this.storage.inEveryImageDir(async (dir) => {
      const path = this.storage.checkpointPath(dir, txid);
      this.log.info(PROTOBUF, `Saving image file ${path} using no compression`);
      this.sys.disk.write(path, image, { isDelayed: true });
      // Hadoop syncs no image that it saves. But the built-in stage stands for a cluster that was formatted long ago.
      if (txid === 0 && this.sys.requestExtraSync?.() !== false) await this.sys.disk.fsync(path);

      const text = `Image file ${path} of size ${image.length} bytes saved in 0 seconds .`;
      this.log.info(PROTOBUF, text);
      await this.writeDigest(this.storage.imagePath(dir, txid, kind), digest);
    });

    if (canceler?.cancelled !== undefined) {
      await this.storage.inEveryImageDir(async (dir) =>
        this.sys.disk.remove(this.storage.checkpointPath(dir, txid)),
      );
      throw new JavaException(SAVE_CANCELLED_EXCEPTION, canceler.cancelled);
    }

    await this.storage.inEveryImageDir((dir) => this.renameCheckpoint(dir, txid, kind));
    await this.completeCheckpoint(txid, kind);
    traceOf(this.sys).observe('checkpoint', { txid, digest, from: this.sys.host.name });
  }

  /** Promotes a checkpoint, already stored in every image directory, to be the newest image. */
  async acceptCheckpoint(txid: number, digest: string, kind?: ImageKind): Promise<void> {
    await this.storage.inEveryImageDir((dir) => this.placeCheckpoint(dir, txid, digest, kind));
    await this.completeCheckpoint(txid, kind);
  }

  /** Writes a checkpoint's `.md5` file, and renames the checkpoint to `fsimage_…`. @throws SystemError */
  async placeCheckpoint(
    dir: string,
    txid: number,
    digest: string,
    kind?: ImageKind,
  ): Promise<void> {
    await this.writeDigest(this.storage.imagePath(dir, txid, kind), digest);
    await this.renameCheckpoint(dir, txid, kind);
  }

  /** At the end of a rolling upgrade, its image becomes an ordinary one. @throws JavaException */
  releaseRollbackImages(): Promise<void> {
    const { storage, sys } = this;
    const txids = new Set(storage.images().map(({ txid }) => txid));
    return storage.inEveryImageDir(async (dir) => {
      for (const txid of txids) {
        const [from, to] = [
          storage.imagePath(dir, txid, 'IMAGE_ROLLBACK'),
          storage.imagePath(dir, txid),
        ];
        if (!sys.disk.exists(from)) continue;
        const [digest = ''] = sys.disk.readText(`${from}.md5`).split(' ');
        await this.writeDigest(to, digest);
        await sys.disk.rename(from, to);
        sys.disk.remove(`${from}.md5`);
      }
    });
  }

  /** Deletes the images and edits beyond the configured retention. */
  async purgeOldStorage(): Promise<void> {
    const { conf, log, storage, sys } = this;
    const images = storage.images().filter(({ kind }) => kind === 'IMAGE');
    const txids = [...new Set(images.map(({ txid }) => txid))];
    const retained = txids.slice(0, conf.read(hdfsKeys['dfs.namenode.num.checkpoints.retained']));
    const oldest = retained.at(-1) ?? 0;
    log.info(RETENTION, `Going to retain ${retained.length} images with txid >= ${oldest}`);

    for (const { path, txid } of images) {
      if (txid >= oldest) continue;
      log.info(RETENTION, `Purging old image ${describeImage(path, txid)}`);
      sys.disk.remove(path);
      if (sys.disk.exists(`${path}.md5`)) sys.disk.remove(`${path}.md5`);
    }

    const purgeBelow = oldest + 1 - conf.read(hdfsKeys['dfs.namenode.num.extra.edits.retained']);
    if (purgeBelow > 0) await this.editLog.purgeLogsOlderThan(purgeBelow);
  }

  private renameCheckpoint(dir: string, txid: number, kind?: ImageKind): Promise<void> {
    const { storage, sys } = this;
    return sys.disk.rename(storage.checkpointPath(dir, txid), storage.imagePath(dir, txid, kind));
  }

  private async completeCheckpoint(txid: number, kind?: ImageKind): Promise<void> {
    this.storage.mostRecentCheckpoint = { txid, wallMs: this.sys.clock.wall() };
    await this.storage.completeNewDirs();
    if (kind !== 'IMAGE_ROLLBACK') await this.purgeOldStorage();
  }

  private writeDigest(image: string, digest: string): Promise<void> {
    return writeAtomically(this.sys, `${image}.md5`, `${digest} *${image.split('/').at(-1)}\n`);
  }

  private loadImage(namesystem: Namesystem, path: string, txid: number): boolean {
    const file = describeImage(path, txid);
    this.log.info(LOGGER, `Planning to load image: ${file}`);

    const image = this.sys.disk.read(path);
    const why = md5Mismatch(this.sys, path, image);
    if (why) {
      this.log.error(LOGGER, `Failed to load image from ${file}`, ioError(why));
      return false;
    }

    readImage(namesystem, image);
    namesystem.lastAppliedTxId = txid;
    this.log.info(PROTOBUF, 'Loaded FSImage in 0 seconds.');
    this.log.info(LOGGER, `Loaded image for txid ${txid} from ${path}`);
    return true;
  }
}

function describeImage(path: string, txid: number): string {
  return `FSImageFile(file=${path}, cpktTxId=${paddedTxId(txid)})`;
}
