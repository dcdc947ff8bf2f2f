/** `AMLauncher`: asks a NodeManager to start the container of an ApplicationMaster. */

import { addressOf, type HadoopProcess } from '../../hadoop-common/api.ts';
import { nodeProxy } from '../client/node-proxy.ts';
import type { Submission } from '../records/application.ts';
import type { Container } from '../records/container.ts';
import { resourceText } from '../records/resource.ts';

const LOGGER = 'amlauncher.AMLauncher';

interface LaunchRequest {
  readonly attemptId: string;
  readonly submission: Submission;
  readonly submitTime: number;
  readonly user: string;
}

/** @throws JavaException if the NodeManager refuses or does not answer */
export async function launchMaster(
  process: HadoopProcess,
  container: Container,
  { attemptId, submission, submitTime, user }: LaunchRequest,
): Promise<void> {
  const { log } = process;
  const text = `${describe(process, container)} for AM ${attemptId}`;
  log.info(LOGGER, `Setting up container ${text}`);

  const environment = {
    ...submission.master.environment,
    APPLICATION_WEB_PROXY_BASE: `/proxy/${submission.applicationId}`,
    APP_SUBMIT_TIME_ENV: String(submitTime),
  };
  const launch = { ...submission.master, environment };
  await nodeProxy(process, container.nodeId).startContainer({ container, launch, user });
  log.info(LOGGER, `Done launching container ${text}`);
}

function describe({ sys }: HadoopProcess, container: Container): string {
  const { containerId, nodeId, nodeHttpAddress, resource, priority } = container;
  const [host = '', port] = nodeId.split(':');
  const service = `${addressOf(sys, host) ?? host}:${port}`;
  return `Container: [ContainerId: ${containerId}, AllocationRequestId: -1, Version: 0, NodeId: ${nodeId}, NodeHttpAddress: ${nodeHttpAddress}, Resource: ${resourceText(resource)}, Priority: ${priority}, Token: Token { kind: ContainerToken, service: ${service} }, ExecutionType: GUARANTEED, ]`;
}
