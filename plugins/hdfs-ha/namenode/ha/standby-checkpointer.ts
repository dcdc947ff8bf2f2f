/**
 * A standby saves an image after enough edits, enough time or the start of a rolling upgrade, and uploads it to the other NameNodes.
 * After a peer rejects an image, uploads to it pause until a quiet period has passed since its last
 * accepted upload. A failover cancels the checkpoint at its next step.
 */

import { type Condition, type Lock, publishCondition } from '../../../../core/plugin/index.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  DaemonLoop,
  exceptionOf,
  JavaException,
  resultOrException,
  withJavaIo,
  withLock,
} from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { checkPeriodMs } from '../image/check-period.ts';
import { failedCheckpoint, failedUpload } from '../image/checkpoint-condition.ts';
import { type Canceler, SAVE_CANCELLED_EXCEPTION } from '../image/fs-image.ts';
import { uploadImage } from '../image/transfer-fs-image.ts';
import type { NameNodeCore } from '../server/core.ts';
import type { RemoteNameNode } from '../startup/node-conf.ts';
import type { ImageKind } from '../storage/nn-storage.ts';

const LOGGER = 'ha.StandbyCheckpointer';
/** Hadoop tries again and again without a pause, until it has the image for a rollback. */
const ROLLBACK_PAUSE_MS = 1_000;

export class StandbyCheckpointer implements Canceler {
  /** The reason for cancelling the checkpoint. Set when the NameNode is about to change its HA state. */
  cancelled: string | undefined;
  private isRunning = true;
  /** Why the last checkpoint with new edits failed. */
  private failure: Condition | undefined;
  /** Stopping it ends the current sleep. */
  private alarm: DaemonLoop;
  private readonly acceptedMs = new Map<RemoteNameNode, number>();
  private readonly notBeforeMs = new Map<RemoteNameNode, number>();

  constructor(
    private readonly core: NameNodeCore,
    private readonly checkpointLock: Lock,
  ) {
    this.alarm = new DaemonLoop(core.sys);
  }

  stop(): void {
    this.isRunning = false;
    this.alarm.stop();
  }

  async run(): Promise<void> {
    const { log, namesystem, node, sys } = this.core;
    const [own, ...others] = [node, ...node.others].map(
      ({ http }) => `http://${http.host}:${http.port}`,
    );
    this.say(
      `Starting standby checkpoint thread...\nCheckpointing active NN to possible NNs: [${others.join(', ')}]\nServing checkpoints at ${own}`,
    );
    publishCondition(sys, 'checkpoint', () => this.isRunning && this.failure);

    const everyMs = checkPeriodMs(node.conf);
    const { upgrade } = namesystem;
    upgrade.onImageNeeded = () => this.alarm.stop();

    for (let lastMs = sys.clock.monotonic(); this.isRunning;) {
      if (!this.alarm.running) this.alarm = new DaemonLoop(sys);
      await this.alarm.sleep(upgrade.needsRollbackImage ? ROLLBACK_PAUSE_MS : everyMs);

      const { needsRollbackImage } = upgrade;
      const trigger = this.isRunning && this.occasion(lastMs);
      if (!trigger) continue;

      this.say(`Triggering ${trigger}`);
      if (this.cancelled) {
        this.say('But skipping this checkpoint since we are about to failover!');
        continue;
      }

      const startMs = sys.clock.monotonic();
      const error = await exceptionOf(() => withJavaIo(() => this.checkpoint()));
      if (!error) {
        lastMs = startMs;
        if (needsRollbackImage && this.core.image.storage.hasRollbackImage)
          upgrade.needsRollbackImage = false;
        this.say('Checkpoint finished successfully.');
      } else if (error.javaClass === SAVE_CANCELLED_EXCEPTION) {
        this.say(`Checkpoint was cancelled: ${error.message}`);
      } else {
        this.failure ??= failedCheckpoint(error);
        log.error(LOGGER, 'Exception in doCheckpoint', error);
      }
    }
  }

  private get unsaved(): number {
    const { image, namesystem } = this.core;
    return namesystem.lastAppliedTxId - image.storage.mostRecentCheckpoint.txid;
  }

  private occasion(lastMs: number): string | undefined {
    const { sys, namesystem, node } = this.core;
    if (namesystem.upgrade.needsRollbackImage) return 'a rollback fsimage for rolling upgrade.';
    const txns = node.conf.read(hdfsKeys['dfs.namenode.checkpoint.txns']);
    const period = node.conf.read(hdfsKeys['dfs.namenode.checkpoint.period']) / 1_000;
    const seconds = Math.floor((sys.clock.monotonic() - lastMs) / 1_000);
    const beyond = 'since the last checkpoint, which exceeds the configured';
    if (this.unsaved >= txns)
      return `checkpoint because there have been ${this.unsaved} txns ${beyond} threshold ${txns}`;
    if (seconds < period) return undefined;
    return `checkpoint because it has been ${seconds} seconds ${beyond} interval ${Math.floor(period)}`;
  }

  /** @throws JavaException, SystemError */
  private async checkpoint(): Promise<void> {
    const { image, namesystem, node, sys } = this.core;
    const { storage } = image;
    const kind = await withLock(this.checkpointLock, async (): Promise<ImageKind | undefined> => {
      if (this.unsaved === 0) return undefined;
      this.failure = undefined;
      const isFirstOfUpgrade = namesystem.upgrade.isRunning && !storage.hasRollbackImage;
      const kind = isFirstOfUpgrade ? 'IMAGE_ROLLBACK' : 'IMAGE';
      await image.saveNamespace(namesystem, { kind, canceler: this });
      return kind;
    });
    const { txid } = storage.mostRecentCheckpoint;

    if (!kind) {
      return this.say(
        `A checkpoint was triggered but the Standby Node has not received any transactions since the last checkpoint at txid ${txid}. Skipping...`,
      );
    }

    const bytes = sys.disk.read(storage.imagePath(storage.imageDirs[0]!, txid, kind));
    const errors: JavaException[] = [];
    for (const peer of node.others) {
      if (sys.clock.monotonic() < (this.notBeforeMs.get(peer) ?? 0)) continue;
      if (this.cancelled) throw new JavaException(SAVE_CANCELLED_EXCEPTION, this.cancelled);
      const error = await this.offer(peer, txid, bytes, kind);
      if (!error) continue;
      errors.unshift(error);
      this.failure = failedUpload(peer.http.host, error);
    }

    if (!errors[0]) return;
    throw ioError(`Exception during image upload\nCaused by: ${errors[0].text}`);
  }

  private async offer(peer: RemoteNameNode, txid: number, bytes: Uint8Array, kind: ImageKind) {
    const { image, node, sys } = this.core;
    const to = { http: peer.http, info: image.storage.namespaceInfo };
    const result = await resultOrException(() => uploadImage(this.core, to, txid, bytes, kind));
    if (result instanceof JavaException) return result;

    if (result === 'SUCCESS') this.acceptedMs.set(peer, sys.clock.monotonic());
    else {
      this.say(`Image upload rejected by the other NameNode: ${result}`);
      const quietMs =
        node.conf.read(hdfsKeys['dfs.namenode.checkpoint.period']) *
        node.conf.read(hdfsKeys['dfs.namenode.checkpoint.check.quiet-multiplier']);
      this.notBeforeMs.set(peer, (this.acceptedMs.get(peer) ?? 0) + quietMs);
    }

    return undefined;
  }

  private say(text: string): void {
    this.core.log.info(LOGGER, text);
  }
}
