/** `ContainerManagementProtocol`: starts and stops containers on a NodeManager. */

import type { LaunchContext } from '../records/application.ts';
import type { Container } from '../records/container.ts';

export interface ContainerManagementProtocol {
  /** @throws YarnException */
  startContainer(params: { container: Container; launch: LaunchContext; user: string }): void;
  stopContainer(params: { containerId: string }): void;
}

export const CONTAINER_MANAGEMENT_PROTOCOL =
  'org.apache.hadoop.yarn.api.ContainerManagementProtocolPB';
