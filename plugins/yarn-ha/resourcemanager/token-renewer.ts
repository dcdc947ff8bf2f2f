/** `DelegationTokenRenewer`: renews an application's tokens, and cancels them when the application ends. */

import type { Timer } from '../../../core/plugin/index.ts';
import {
  type HadoopProcess,
  JavaException,
  parseTokenFile,
  type Token,
  tokenText,
} from '../../hadoop-common/api.ts';
import { cancelToken, DistributedFileSystem } from '../../hdfs-ha/api.ts';
import type { Submission } from '../records/application.ts';

const LOGGER = 'security.DelegationTokenRenewer';

export class TokenRenewer {
  private readonly timers = new Map<string, Timer[]>();
  private fs: DistributedFileSystem | undefined;

  constructor(private readonly process: HadoopProcess) {}

  /** Renews the tokens of a new application. @returns an error message if that fails */
  async failureOf(submission: Submission): Promise<string | undefined> {
    try {
      await this.add(submission);
      return undefined;
    } catch (error) {
      if (error instanceof JavaException) return `Failed to renew token: ${error.message}`;
      throw error;
    }
  }

  /** @throws JavaException */
  private async add({ applicationId, master }: Submission): Promise<void> {
    if (master.tokens === undefined) return;
    this.timers.set(applicationId, []);
    for (const token of parseTokenFile(master.tokens)) await this.renew(applicationId, token);
  }

  /** Renews the tokens of an application that was recovered from the state store. */
  async recover(submission: Submission): Promise<void> {
    const failure = `Failed to renew the tokens of ${submission.applicationId}`;
    await this.logged(failure, () => this.add(submission));
  }

  /** Cancels the tokens of an application that has ended. */
  async remove({ applicationId, master }: Submission): Promise<void> {
    const timers = this.timers.get(applicationId);
    if (!timers || master.tokens === undefined) return;
    for (const timer of timers) timer.cancel();
    this.timers.delete(applicationId);
    for (const token of parseTokenFile(master.tokens)) {
      await this.logged(`Failed to cancel token: ${tokenText(token)}`, () =>
        cancelToken(this.client, token),
      );
    }
  }

  /** Called when this ResourceManager becomes standby. */
  stop(): void {
    for (const timer of [...this.timers.values()].flat()) timer.cancel();
    this.timers.clear();
  }

  private get client() {
    this.fs ??= DistributedFileSystem.of(this.process.sys, this.process.conf);
    return this.fs.client;
  }

  /** Renews a token now, and again after nine tenths of its remaining life. */
  private async renew(applicationId: string, token: Token): Promise<void> {
    const { log, sys } = this.process;
    const { identifier } = token;
    const expiryMs = await this.client.namenode.renewDelegationToken({ identifier });
    const text = `${tokenText(token)};exp=${expiryMs}; apps=[${applicationId}]`;
    log.info(LOGGER, `Renewed delegation-token= [${text}]`);

    const timers = this.timers.get(applicationId);
    // The application has ended meanwhile, or this ResourceManager is no longer active.
    if (!timers) return;

    const lastsMs = expiryMs - sys.clock.wall();
    const timer = sys.timer(Math.floor(lastsMs * 0.9), () => {
      void this.logged(`Failed to renew token: ${tokenText(token)}`, () =>
        this.renew(applicationId, token),
      );
    });
    timers.push(timer);
  }

  private async logged(failure: string, task: () => Promise<void>): Promise<void> {
    try {
      await task();
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.process.log.error(LOGGER, failure, error);
    }
  }
}
