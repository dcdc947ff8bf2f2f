/** `ContainerLauncherImpl`: starts and stops the containers of tasks on their nodes. */

import {
  type HadoopProcess,
  JavaException,
  kerberosUserOf,
  type Remote,
  tokensText,
  userOf,
} from '../../hadoop-common/door.ts';
import type {
  Container,
  ContainerManagementProtocol,
  LaunchContext,
  LocalResource,
} from '../../yarn-ha/door.ts';
import { nodeProxy } from '../../yarn-ha/door.ts';
import { environmentOf, javaCommand } from '../client/master-submission.ts';
import { mapredKeys } from '../keys.ts';
import type { TaskAttempt } from './task.ts';
import { javaOptionsOf } from './task-size.ts';

const LOG = 'launcher.ContainerLauncherImpl';
const YARN_CHILD = 'org.apache.hadoop.mapred.YarnChild';

export class ContainerLauncher {
  constructor(
    private readonly process: HadoopProcess,
    /** Where tasks reach the ApplicationMaster. */
    private readonly port: number,
    private readonly localResources: readonly LocalResource[],
  ) {}

  /** @throws JavaException if the node does not take the container */
  async launch(attempt: TaskAttempt): Promise<void> {
    const { container } = attempt;
    if (!container) return;
    this.process.log.info(LOG, `Launching ${attempt.id}`);
    const launch = this.contextOf(attempt);
    const user = userOf(this.process.sys);
    await this.node(container).startContainer({ container, launch, user });
  }

  /** The process may be gone already, and its node, too. */
  async stop({ id, container }: TaskAttempt): Promise<void> {
    if (!container) return;
    this.process.log.info(LOG, `KILLING ${id}`);
    try {
      await this.node(container).stopContainer({ containerId: container.containerId });
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.process.log.warn(LOG, `cleanup failed for container ${container.containerId}`, error);
    }
  }

  private node({ nodeId }: Container): Remote<ContainerManagementProtocol> {
    return nodeProxy(this.process, nodeId);
  }

  private contextOf({ id, task }: TaskAttempt): LaunchContext {
    const { conf, sys } = this.process;
    const kind = task.isMap ? 'map' : 'reduce';
    const args = [sys.host.address, String(this.port), id];
    const tokens = kerberosUserOf(sys)?.tokens ?? [];
    return {
      command: javaCommand(javaOptionsOf(kind, conf), YARN_CHILD, ...args),
      environment: environmentOf(conf, conf.read(mapredKeys[`mapreduce.${kind}.env`])),
      localResources: this.localResources,
      services: ['mapreduce_shuffle'],
      ...(tokens.length > 0 && { tokens: tokensText(tokens) }),
    };
  }
}
