/** `RMStateStore`: stores applications and attempts, so that a new active ResourceManager can recover them. */

import { create, toBinary } from '@bufbuild/protobuf';
import { msg } from '../../../../core/plugin/internal.ts';
import { KeeperException } from '../../../../core/plugin/zookeeper.ts';
import { type HadoopProcess, JavaException, toJavaException } from '../../../hadoop-common/api.ts';
import { isHaEnabled } from '../../client/rm-addresses.ts';
import { isMutantOn } from '../../mutants.ts';
import { EpochSchema, VersionSchema } from '../../proto/recovery_pb.ts';
import { applicationIdText, parseAttemptId } from '../../records/ids.ts';
import { traceOf } from '../../trace.ts';
import { decodeApplication, encodeApplication } from './application-message.ts';
import { decodeAttempt, encodeAttempt, type TokenSecrets } from './attempt-message.ts';
import { NULL_POINTER, parseRecord } from './message-parts.ts';
import { storeKeys } from './security-records.ts';
import type { StateBackend } from './state-backend.ts';
import type { StoredApplication, StoredAttempt } from './stored-records.ts';

const LOGGER = 'recovery.RMStateStore';
const APPLICATIONS = 'RMAppRoot';
const NOT_DRAINED = {
  notModelled: 'yarn.dispatcher.drain-events.timeout',
  what: msg`[steps-down-with-writes] a ResourceManager that becomes standby does not wait for the open writes of its store`,
};

export interface RecoveredApplication {
  readonly application: StoredApplication;
  readonly attempts: readonly StoredAttempt[];
}

export class RMStateStore {
  /** Serializes the writes, as Hadoop's single dispatcher thread does. */
  private queue: Promise<unknown> = Promise.resolve();
  pendingWrites = 0;
  /** When the write in progress began. */
  writingSinceMs: number | undefined;
  /** The error of the last write that failed. Whatever waits for that write waits forever. */
  lostWrite: JavaException | undefined;
  private isDraining = false;
  /** With high availability, a write that fails is the last one. */
  private isFenced = false;
  private epoch = 0;
  private hasLiveAttempt = false;

  /** @param failed called when a write fails. That write's promise then never settles. */
  constructor(
    private readonly process: HadoopProcess,
    private readonly backend: StateBackend,
    private readonly secrets: TokenSecrets,
    private readonly failed: (why: JavaException) => void,
  ) {}

  /** Returns the epoch of this activation: 0 for the first. */
  async open(): Promise<number> {
    const { backend } = this;
    const { log } = this.process;
    const own = { majorVersion: 1, minorVersion: backend.isFileSystem ? 3 : 5 };
    await backend.open();

    const version = await backend.read('RMVersionNode');
    const { majorVersion, minorVersion } = version ? parseRecord(VersionSchema, version) : own;

    if (version) log.info(LOGGER, `Loaded RM state version info ${majorVersion}.${minorVersion}`);
    else {
      log.info(LOGGER, `Storing RM state version info ${majorVersion}.${minorVersion}`);
      await backend.write('RMVersionNode', toBinary(VersionSchema, create(VersionSchema, own)));
    }

    if (majorVersion !== own.majorVersion) {
      throw new JavaException(
        'org.apache.hadoop.yarn.server.resourcemanager.recovery.RMStateVersionIncompatibleException',
        `Expecting RM state version ${own.majorVersion}.${own.minorVersion}, but loading version ${majorVersion}.${minorVersion}`,
      );
    }

    const stored = await backend.read('EpochNode');
    const next = Number(stored ? parseRecord(EpochSchema, stored).epoch : 0n);
    const epoch = isMutantOn(this.process.sys, 'keep-epoch') ? Math.max(0, next - 1) : next;
    this.epoch = epoch;

    const data = create(EpochSchema, { epoch: BigInt(epoch + 1) });
    await backend.write('EpochNode', toBinary(EpochSchema, data));
    return epoch;
  }

  async load(): Promise<readonly RecoveredApplication[]> {
    const { backend } = this;
    const found: RecoveredApplication[] = [];
    for (const name of await backend.list(APPLICATIONS)) {
      const path = `${APPLICATIONS}/${name}`;
      if (!name.startsWith('application_')) continue;

      const bytes = await backend.read(path);
      if (!bytes && !backend.isFileSystem) continue;

      const attempts: StoredAttempt[] = [];
      for (const attempt of await backend.list(path)) {
        const data = await backend.read(`${path}/${attempt}`);
        if (data) attempts.push(decodeAttempt(data));
      }

      if (bytes) found.push({ application: decodeApplication(bytes), attempts });
      else if (attempts.length > 0) throw new JavaException(NULL_POINTER);
    }

    this.hasLiveAttempt = found.some(({ attempts }) => attempts.some(({ final }) => !final));
    return found;
  }

  async storeKeys(): Promise<void> {
    await storeKeys(this.process.sys, this.backend, this.hasLiveAttempt);
  }

  storeApplication(application: StoredApplication, isNew: boolean): Promise<void> {
    const id = application.submission.applicationId;
    this.process.log.info(LOGGER, `${isNew ? 'Storing' : 'Updating'} info for app: ${id}`);
    return this.enqueue(`${isNew ? 'storing' : 'updating'} app: ${id}`, () =>
      this.backend.write(`${APPLICATIONS}/${id}`, encodeApplication(application)),
    );
  }

  storeAttempt(attempt: StoredAttempt, user: string): Promise<void> {
    const { attemptId, final } = attempt;
    const path = `${APPLICATIONS}/${applicationIdText(parseAttemptId(attemptId))}/${attemptId}`;
    return this.enqueue(`${final ? 'updating' : 'storing'} appAttempt: ${attemptId}`, () =>
      this.backend.write(path, encodeAttempt(attempt, user, this.secrets)),
    );
  }

  removeApplication(applicationId: string): Promise<void> {
    this.process.log.info(LOGGER, `Removing info for app: ${applicationId}`);
    return this.enqueue(`removing app: ${applicationId}`, () =>
      this.backend.remove(`${APPLICATIONS}/${applicationId}`),
    );
  }

  /** @param drainMs how long to wait for the writes that are queued. New ones are ignored meanwhile. */
  async close(drainMs: number): Promise<void> {
    const { log, sys } = this.process;
    if (this.pendingWrites > 0 && drainMs > 0) {
      this.isDraining = true;
      log.info(
        'event.AsyncDispatcher',
        'AsyncDispatcher is draining to stop, ignoring any new events.',
      );
      await sys.sleep(drainMs, this.queue);
    } else if (this.pendingWrites > 0 && !this.isFenced) sys.caveat(NOT_DRAINED);
    await this.backend.close();
  }

  private async enqueue(what: string, task: () => Promise<void>): Promise<void> {
    const { sys } = this.process;
    if (this.isDraining) return sys.forever();
    this.pendingWrites++;
    const written = this.queue.then(() => !this.isFenced && this.write(what, task));
    this.queue = written;
    const isWritten = await written;
    this.pendingWrites--;
    if (!isWritten || this.isDraining) await sys.forever();
  }

  /** @returns whether the write succeeded */
  private async write(what: string, task: () => Promise<void>): Promise<boolean> {
    const { conf, log, sys } = this.process;
    try {
      traceOf(sys).observe('yarn-ha/write-begun', { epoch: this.epoch });
      this.writingSinceMs = sys.clock.monotonic();
      await task();
      traceOf(sys).observe('yarn-ha/write-done', { epoch: this.epoch });
      return true;
    } catch (error) {
      if (!(error instanceof KeeperException || error instanceof JavaException)) throw error;
      const why = toJavaException(error);
      log.error(LOGGER, `Error ${what}`, why);
      log.error(LOGGER, 'State store operation failed ', why);
      this.isFenced = isHaEnabled(conf);
      this.lostWrite = why;
      this.failed(why);
      return false;
    } finally {
      this.writingSinceMs = undefined;
    }
  }
}
