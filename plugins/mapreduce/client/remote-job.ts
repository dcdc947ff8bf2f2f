/**
 * The client's proxy for a job. Calls go to the ApplicationMaster while the application runs, and to the
 * JobHistoryServer if it has finished or is unknown. Otherwise they are answered from the application report.
 * A failed call is retried after a new lookup: without limit for an ApplicationMaster, else up to three attempts.
 */

import {
  type HadoopProcess,
  JAVA,
  JavaException,
  parseAddress,
  type Remote,
  remoteOf,
} from '../../hadoop-common/api.ts';
import type { ApplicationReport, YarnClient } from '../../yarn-ha/api.ts';
import { applicationIdOf } from '../ids.ts';
import { mapredKeys } from '../keys.ts';
import {
  HS_CLIENT_PROTOCOL,
  type HSClientProtocol,
  type JobState,
  MR_CLIENT_PROTOCOL,
  type MRClientProtocol,
} from '../protocols/mr-client-protocol.ts';

const LOG = 'mapred.ClientServiceDelegate';
/** `yarn.app.mapreduce.client.max-retries` */
const MAX_FAILURES = 3;
/** `yarn.app.mapreduce.client-am.ipc.max-retries` */
const CONNECT_RETRIES = 3;
const RETRY_MS = 100;
const NO_ADDRESS_MS = 2_000;

type JobProxy = Remote<MRClientProtocol>;

export class RemoteJob {
  /** The calls throw IOException when all attempts have failed. */
  readonly ask: JobProxy = remoteOf((method, params) => this.call(method, params, MAX_FAILURES));
  /** The latest application report; undefined if the ResourceManager does not know the application. */
  application: ApplicationReport | undefined;
  private source: JobProxy | undefined;

  constructor(
    private readonly process: HadoopProcess,
    readonly jobId: string,
    private readonly yarn: YarnClient,
  ) {}

  private async call(method: string, params: unknown, attemptsLeft: number): Promise<unknown> {
    try {
      const isSettled = ['RUNNING', 'FINISHED'].includes(this.application?.state ?? '');
      if (!this.source || !isSettled) this.source = await this.lookUp();
      return await this.source[method as keyof JobProxy](params as never);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      const left =
        this.source && this.application?.state === 'RUNNING' ? attemptsLeft : attemptsLeft - 1;
      this.source = undefined;
      if (left === 0) throw new JavaException(JAVA.io, error.text);
      await this.process.sys.sleep(RETRY_MS);
      return this.call(method, params, left);
    }
  }

  private async lookUp(): Promise<JobProxy> {
    const { sys, rpc } = this.process;
    const report = await this.yarn.status(applicationIdOf(this.jobId));
    this.application = report;

    switch (report?.state) {
      case undefined:
        return this.history(
          `Could not get Job info from RM for job ${this.jobId}. Redirecting to job history server.`,
        );
      case 'FINISHED':
        return this.history(
          `Application state is completed. FinalApplicationStatus=${report.finalStatus}. Redirecting to job history server`,
        );
      case 'RUNNING': {
        const { host, rpcPort: port } = report;
        if (port <= 0) return sys.sleep(NO_ADDRESS_MS).then(() => this.lookUp());
        return rpc.proxy(MR_CLIENT_PROTOCOL, { host, port }, { connectRetries: CONNECT_RETRIES });
      }
      default:
        return withoutTasks(report!);
    }
  }

  private history(why: string): JobProxy {
    const { conf, log, rpc } = this.process;
    log.info(LOG, why);
    const address = parseAddress(conf.read(mapredKeys['mapreduce.jobhistory.address']), 10_020);
    const server = rpc.proxy<HSClientProtocol>(HS_CLIENT_PROTOCOL, address);
    return remoteOf(async (method, params) => {
      if (method === 'killJob') return null;
      const request = { ...(params as object), jobId: this.jobId };
      return server[method as keyof HSClientProtocol](request as never);
    });
  }
}

/** Derives the state of a job from the state of its application. */
export function jobStateOf({ state, finalStatus }: ApplicationReport): JobState {
  if (state === 'FINISHED') return finalStatus === 'UNDEFINED' ? 'FAILED' : finalStatus;
  return state === 'RUNNING' || state === 'FAILED' || state === 'KILLED' ? state : 'PREP';
}

function withoutTasks(application: ApplicationReport): JobProxy {
  const { diagnostics } = application;
  const report = { state: jobStateOf(application), mapProgress: 0, reduceProgress: 0, diagnostics };
  const answers: Readonly<Record<string, unknown>> = { getJobReport: report, getCounters: {} };
  return remoteOf(async (method) => answers[method] ?? []);
}
