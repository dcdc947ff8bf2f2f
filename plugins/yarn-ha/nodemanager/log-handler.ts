/** `LogHandler`: a node holds on to an application that has ended until its logs are uploaded, or due for deletion. */

import { SystemError } from '../../../core/plugin/index.ts';
import { type HadoopProcess, SHUTDOWN_TIMEOUT_MS } from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';
import type { LogAction, LogUploader } from './log-aggregation.ts';

/** How long `NonAggregatingLogHandler` waits at a stop for the deletions that it has scheduled. */
const DELETION_WAIT_MS = 10_000;

export class LogHandler {
  private readonly retainMs: number;
  /** Application id -> the result of creating its directory in HDFS. */
  private readonly preparations = new Map<string, Promise<LogAction>>();
  /** Application id -> its upload, while that runs. */
  private readonly uploads = new Map<string, Promise<void>>();
  /** Application id -> the monotonic time at which its logs expire. */
  private readonly expiries = new Map<string, number>();

  /** @param uploader undefined without log aggregation */
  constructor(
    private readonly process: HadoopProcess,
    private readonly logDirs: readonly string[],
    private readonly uploader: LogUploader | undefined,
  ) {
    this.retainMs = process.conf.read(yarnKeys['yarn.nodemanager.log.retain-seconds']);
  }

  get aggregates(): boolean {
    return this.uploader !== undefined;
  }

  applicationStarted(applicationId: string, user: string): void {
    if (!this.uploader) return;
    this.preparations.set(applicationId, this.uploader.prepare(applicationId, user));
  }

  applicationEnded(applicationId: string, user: string): void {
    if (!this.uploader) {
      this.expiries.set(applicationId, this.nowMs + this.retainMs);
      return;
    }
    const done = this.aggregate(this.uploader, applicationId, user).then(() => {
      this.uploads.delete(applicationId);
    });
    this.uploads.set(applicationId, done);
  }

  private async aggregate(
    uploader: LogUploader,
    applicationId: string,
    user: string,
  ): Promise<void> {
    const preparation = this.preparations.get(applicationId);
    this.preparations.delete(applicationId);

    const action = await preparation;
    if (action === 'upload') return uploader.upload(applicationId, user);
    if (action === 'keep') return;
    for (const dir of this.logDirs) this.tryDelete(`${dir}/${applicationId}`);
  }

  deleteExpired(): void {
    for (const [applicationId, expiryMs] of this.expiries) {
      if (expiryMs > this.nowMs) return;
      this.expiries.delete(applicationId);
      for (const dir of this.logDirs) this.tryDelete(`${dir}/${applicationId}`);
    }
  }

  private tryDelete(path: string): void {
    try {
      this.process.sys.disk.remove(path, { recursive: true });
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
    }
  }

  /** The applications whose logs are still to be uploaded or deleted. */
  get pending(): readonly string[] {
    const retained = [...this.expiries].filter(([, expiryMs]) => expiryMs > this.nowMs);
    return [...this.uploads.keys(), ...retained.map(([applicationId]) => applicationId)];
  }

  /** Waits for the uploads that run, or for the deletions that are scheduled. */
  async stop(): Promise<void> {
    const { sys } = this.process;
    if (this.pending.length === 0) return;
    if (this.uploader) {
      const uploaded = Promise.all(this.uploads.values()).then(() => {});
      return sys.sleep(SHUTDOWN_TIMEOUT_MS, uploaded);
    }
    const lastExpiryMs = Math.max(...this.expiries.values());
    await sys.sleep(Math.min(DELETION_WAIT_MS, lastExpiryMs - this.nowMs));
  }

  private get nowMs(): number {
    return this.process.sys.clock.monotonic();
  }
}
