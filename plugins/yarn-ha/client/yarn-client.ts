/** `YarnClient`: implements `quorate/plugin/yarn`, and gives built-in frameworks the full application reports. */

import {
  type HadoopProcess,
  kerberosUserOf,
  type Remote,
  type Token,
} from '../../hadoop-common/api.ts';
import { getDelegationToken } from '../../hdfs-ha/api.ts';
import { yarnKeys } from '../keys/index.ts';
import type { ApplicationClientProtocol } from '../protocols/application-client-protocol.ts';
import type { Application, Yarn } from '../public/types.ts';
import type { ApplicationReport, AttemptReport } from '../records/application.ts';
import type { NodeReport } from '../records/node.ts';
import { findApplication, killApplication, submitApplication } from './applications.ts';
import {
  containerResource,
  type InternalLaunch,
  launchContext,
  statLocalResources,
  withHdfs,
} from './launch-context.ts';
import { clientProxy } from './proxies.ts';

const ENDS: readonly ApplicationReport['state'][] = ['FINISHED', 'FAILED', 'KILLED'];
const POLL_MS = 1_000;

export interface InternalApplication extends Application, InternalLaunch {
  /** An id from {@link YarnClient.newApplicationId}, for callers that need it to name files before submitting. */
  readonly applicationId?: string;
  /** In a queue, a higher priority comes first. Default: 0. */
  readonly priority?: number;
  /** Defaults to a new HDFS delegation token with Kerberos, and to no tokens without. */
  readonly tokens?: readonly Token[];
}

export class YarnClient implements Yarn {
  private readonly manager: Remote<ApplicationClientProtocol>;

  constructor(private readonly process: HadoopProcess) {
    this.manager = clientProxy(process);
  }

  async newApplicationId(): Promise<string> {
    return (await this.manager.getNewApplication({})).applicationId;
  }

  async submit(application: InternalApplication): Promise<ApplicationReport> {
    const { name, type = 'YARN', queue = 'default', maxAttempts = 0 } = application;
    const tags = [...new Set(application.tags?.map((tag) => tag.toLowerCase()))];
    const files = await statLocalResources(this.process, application);
    const tokens = application.tokens ?? (await this.newTokens());
    const master = launchContext(application, files, tokens);

    return submitApplication(this.process, this.manager, {
      applicationId: application.applicationId ?? (await this.newApplicationId()),
      ...(tags.length > 0 && { tags }),
      name,
      type,
      queue,
      priority: application.priority ?? 0,
      maxAttempts,
      resource: containerResource(application),
      master,
    });
  }

  status(applicationId: string): Promise<ApplicationReport | undefined> {
    return findApplication(this.manager, applicationId);
  }

  async ended(applicationId: string): Promise<ApplicationReport> {
    for (;;) {
      const report = await this.manager.getApplicationReport({ applicationId });
      if (hasEnded(report)) return report;
      await this.process.sys.sleep(POLL_MS);
    }
  }

  list(types?: readonly string[]): Promise<readonly ApplicationReport[]> {
    return this.manager.getApplications(types ? { types } : {});
  }

  attempts(applicationId: string): Promise<readonly AttemptReport[]> {
    return this.manager.getApplicationAttempts({ applicationId });
  }

  async runningQueues(): Promise<readonly string[]> {
    const root = await this.manager.getQueueInfo({ queue: 'root', recursive: true });
    return root?.runningLeaves ?? [];
  }

  runningNodes(): Promise<readonly NodeReport[]> {
    return this.manager.getClusterNodes({ states: ['RUNNING'] });
  }

  kill(applicationId: string): Promise<void> {
    return killApplication(this.process, this.manager, applicationId);
  }

  close(): void {
    this.process.rpc.close();
  }

  /** With Kerberos, fetches an HDFS delegation token, because containers have no Kerberos ticket. */
  private async newTokens(): Promise<readonly Token[]> {
    const { sys, conf } = this.process;
    if (!kerberosUserOf(sys) || !conf.get('fs.defaultFS')?.startsWith('hdfs:')) return [];
    const renewer = conf.read(yarnKeys['yarn.resourcemanager.principal']) ?? '';
    const token = await withHdfs(this.process, (fs) => getDelegationToken(fs.client, renewer));
    return token ? [token] : [];
  }
}

export function hasEnded({ state }: ApplicationReport): boolean {
  return ENDS.includes(state);
}
