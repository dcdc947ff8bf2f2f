/**
 * The loop of a SecondaryNameNode: fetches the edits of the NameNode, adds them to the last image, and sends
 * the new image back.
 */

import { publishCondition } from '../../../core/plugin/index.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import {
  DaemonLoop,
  type DaemonProcess,
  ioException,
  type JavaException,
  type Remote,
} from '../../hadoop-common/api.ts';
import {
  finalizedName,
  type NamespaceInfo,
  type RemoteEditLog,
  writeAtomically,
} from '../../journalnode/api.ts';
import { hdfsKeys } from '../keys/index.ts';
import { checkPeriodMs } from '../namenode/image/check-period.ts';
import { failedCheckpoint } from '../namenode/image/checkpoint-condition.ts';
import { loadEdits } from '../namenode/image/edits-loader.ts';
import { traceNamespaceDigest } from '../namenode/image/list-files.ts';
import { md5Of } from '../namenode/image/md5-file.ts';
import { downloadEdits, downloadImage, uploadImage } from '../namenode/image/transfer-fs-image.ts';
import { createNameNodeParts } from '../namenode/server/assemble.ts';
import type { NameNodeCore } from '../namenode/server/core.ts';
import { type NodeConf, pathsOf } from '../namenode/startup/node-conf.ts';
import { NNStorage } from '../namenode/storage/nn-storage.ts';
import {
  type CheckpointSignature,
  NAMENODE_PROTOCOL,
  type NamenodeProtocol,
} from '../protocols/namenode-protocol.ts';

export const SECONDARY_LOGGER = 'namenode.SecondaryNameNode';

export class Checkpointer {
  private readonly loop: DaemonLoop;
  private readonly node: NodeConf;
  private readonly namenode: Remote<NamenodeProtocol>;
  private core: NameNodeCore;
  /** True once the namespace has been loaded, even partly. */
  private isUsed = false;
  private lastCheckpointMs = 0;
  /** Consecutive failed merges. After a failure, the namespace is loaded again. */
  private mergeErrors = 0;

  constructor(
    private readonly process: DaemonProcess,
    node: NodeConf,
  ) {
    const nameDirs = pathsOf(node.conf.read(hdfsKeys['dfs.namenode.checkpoint.dir']));
    const editsDirs = pathsOf(node.conf.read(hdfsKeys['dfs.namenode.checkpoint.edits.dir']));
    this.node = { ...node, nameDirs, editsDirs, requiredEditsDirs: [] };
    this.loop = new DaemonLoop(process.sys);
    this.namenode = process.rpc.proxy<NamenodeProtocol>(
      NAMENODE_PROTOCOL,
      node.serviceRpc ?? node.rpc,
    );
    this.core = createNameNodeParts(process, this.node, { reads: 'local' }).core;
  }

  /** @throws JavaException if another process has locked the storage directory */
  async open(): Promise<void> {
    const { log, conf } = this.process;
    await this.core.image.storage.openForCheckpoints();
    const seconds = Math.floor(conf.read(hdfsKeys['dfs.namenode.checkpoint.period']) / 1_000);
    const txns = conf.read(hdfsKeys['dfs.namenode.checkpoint.txns']);
    const period = `${seconds} secs (${Math.floor(seconds / 60)} min)`;
    log.info(SECONDARY_LOGGER, `Checkpoint Period   :${period}`);
    log.info(SECONDARY_LOGGER, `Log Size Trigger    :${txns} txns`);
  }

  async run(): Promise<void> {
    const { sys, conf, log } = this.process;
    let failure: JavaException | undefined;
    publishCondition(sys, 'checkpoint', () => failure && failedCheckpoint(failure));

    while (this.loop.running) {
      await this.loop.sleep(checkPeriodMs(conf));
      try {
        const now = sys.clock.monotonic();
        if (await this.isDue(now)) {
          await this.checkpoint();
          this.lastCheckpointMs = now;
        }
        failure = undefined;
      } catch (error) {
        failure = ioException(error);
        log.error(SECONDARY_LOGGER, 'Exception in doCheckpoint', failure);
        if (this.mergeErrors > conf.read(hdfsKeys['dfs.namenode.checkpoint.max-retries'])) {
          log.error(SECONDARY_LOGGER, `Merging failed ${this.mergeErrors} times.`);
          this.process.terminate(1);
        }
      }
    }
  }

  private async isDue(now: number): Promise<boolean> {
    const { conf } = this.process;
    const last = this.core.image.storage.mostRecentCheckpoint.txid;
    const open = (await this.namenode.getTransactionId({})) - last;
    if (open >= conf.read(hdfsKeys['dfs.namenode.checkpoint.txns'])) return true;
    return now >= this.lastCheckpointMs + conf.read(hdfsKeys['dfs.namenode.checkpoint.period']);
  }

  /** Rolls the NameNode's edit log, merges the edits into a new image, and uploads it. @throws JavaException */
  private async checkpoint(): Promise<void> {
    const { sys, log } = this.process;
    const signature = await this.namenode.rollEditLog({});
    checkSameCluster(signature, this.core.image.storage.storedInfo ?? signature);

    const isNew = await this.takeImage(signature);
    const sinceTxId = signature.mostRecentCheckpointTxId + 1;
    const edits = await this.namenode.getEditLogManifest({ sinceTxId });
    for (const edit of edits) await this.takeEdits(signature, edit);

    const { image, namesystem } = this.core;
    log.info(
      'namenode.Checkpointer',
      `Checkpointer about to load edits from ${edits.length} stream(s).`,
    );

    const txid = signature.curSegmentTxId - 1;
    try {
      await this.merge(txid, isNew ? signature.mostRecentCheckpointTxId : undefined);
      this.mergeErrors = 0;
    } catch (error) {
      this.mergeErrors += 1;
      throw error;
    }
    traceNamespaceDigest(namesystem, signature.namespaceId, txid);

    const bytes = sys.disk.read(image.storage.imagePath(image.storage.imageDirs[0]!, txid));
    await uploadImage(this.core, { http: this.node.http, info: signature }, txid, bytes);
    log.warn(SECONDARY_LOGGER, `Checkpoint done. New Image Size: ${bytes.length}`);
  }

  /** Loads the image if one was downloaded, applies the edits up to `txid`, and saves. @throws JavaException */
  private async merge(txid: number, imageTxId: number | undefined): Promise<void> {
    const { sys, log } = this.process;
    const { image, namesystem } = this.core;
    this.isUsed = true;
    image.editLog.openForRead();
    if (imageTxId !== undefined) await image.load(namesystem, { toAtLeastTxId: txid, imageTxId });
    else {
      const streams = await image.editLog.selectFinalized(namesystem.lastAppliedTxId + 1, txid);
      await loadEdits(sys, log, namesystem, streams);
    }
    await image.saveImage(namesystem, txid);
  }

  /** Downloads the NameNode's image unless it equals the last local checkpoint. Returns true if downloaded. */
  private async takeImage(signature: CheckpointSignature): Promise<boolean> {
    const { sys, log } = this.process;
    const { mostRecentCheckpointTxId: txid } = signature;
    const isIntact = this.isUsed && this.mergeErrors === 0;
    if (isIntact && this.core.image.storage.mostRecentCheckpoint.txid === txid) {
      log.info(SECONDARY_LOGGER, 'Image has not changed. Will not download image.');
      return false;
    }

    log.info(SECONDARY_LOGGER, 'Image has changed. Downloading updated image from NN.');
    if (this.isUsed)
      this.core = createNameNodeParts(this.process, this.node, { reads: 'local' }).core;
    this.isUsed = false;

    const { storage } = this.core.image;
    await storage.adopt(signature);

    const bytes = await downloadImage(
      this.core,
      { http: this.node.http, info: signature },
      txid,
      false,
    );
    await storage.inEveryImageDir(async (dir) => {
      sys.disk.write(storage.checkpointPath(dir, txid), bytes);
      await this.core.image.placeCheckpoint(dir, txid, md5Of(bytes));
    });
    return true;
  }

  private async takeEdits(info: CheckpointSignature, edits: RemoteEditLog): Promise<void> {
    const { sys } = this.process;
    const { startTxId, endTxId } = edits;
    const paths = this.node.editsDirs.map(
      (dir) => `${NNStorage.current(dir)}/${finalizedName(startTxId, endTxId)}`,
    );
    if (paths.every((path) => sys.disk.exists(path))) return;
    const bytes = await downloadEdits(this.core, { http: this.node.http, info }, edits);
    for (const path of paths) await writeAtomically(sys, path, bytes);
  }
}

/** Compares the cluster's ids, ignoring the layout version and cTime. @throws JavaException if they differ */
function checkSameCluster(theirs: NamespaceInfo, own: NamespaceInfo): void {
  const ids = ['namespaceId', 'clusterId', 'blockPoolId'] as const;
  if (ids.every((id) => theirs[id] === own[id])) return;
  const { layoutVersion, namespaceId, cTime, clusterId, blockPoolId } = theirs;
  const expected = [own.layoutVersion, own.namespaceId, own.cTime, own.clusterId, own.blockPoolId];
  const lines = [
    'Inconsistent checkpoint fields.',
    `LV = ${layoutVersion} namespaceID = ${namespaceId} cTime = ${cTime} ; clusterId = ${clusterId} ; blockpoolId = ${blockPoolId}.`,
    `Expecting respectively: ${expected.join('; ')}.`,
  ];
  throw ioError(lines.join('\n'));
}
