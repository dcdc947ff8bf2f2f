/** `ContainerLauncherImpl`: starts and stops the containers of tasks on their nodes. */

import { type HadoopProcess, JavaException } from '../../hadoop-common/api.ts';
import type { InternalLaunch, LocalResource, MasterClient } from '../../yarn-ha/api.ts';
import { containerEnvironment, javaCommand } from '../client/master-submission.ts';
import { mapredKeys } from '../keys.ts';
import type { TaskAttempt } from './task.ts';
import { javaOptionsOf } from './task-size.ts';

const LOG = 'launcher.ContainerLauncherImpl';
const YARN_CHILD = 'org.apache.hadoop.mapred.YarnChild';

export class ContainerLauncher {
  constructor(
    private readonly process: HadoopProcess,
    private readonly client: MasterClient<TaskAttempt>,
    /** The ApplicationMaster's port for calls from tasks. */
    private readonly port: number,
    private readonly localResources: readonly LocalResource[],
  ) {}

  /** @throws JavaException if the NodeManager does not start the container */
  async launch(attempt: TaskAttempt): Promise<void> {
    const { container } = attempt;
    if (!container) return;
    this.process.log.info(LOG, `Launching ${attempt.id}`);
    await this.client.startContainer(container, this.launchOf(attempt));
  }

  /** Stops the attempt's container. Errors are only logged, because the process or its node may already be gone. */
  async stop({ id, container, diagnostics }: TaskAttempt): Promise<void> {
    if (!container) return;
    this.process.log.info(LOG, `KILLING ${id}`);
    try {
      await this.client.stopContainer(container);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      const text = `cleanup failed for container ${container.containerId} : ${error}`;
      diagnostics.push(text);
      this.process.log.warn(LOG, text);
    }
  }

  private launchOf({ id, task: { kind } }: TaskAttempt): InternalLaunch {
    const { conf, sys } = this.process;
    const args = [sys.host.address, String(this.port), id];
    return {
      command: javaCommand(javaOptionsOf(kind, conf), YARN_CHILD, ...args),
      env: containerEnvironment(conf, conf.read(mapredKeys[`mapreduce.${kind}.env`])),
      localResources: this.localResources,
      services: ['mapreduce_shuffle'],
    };
  }
}
