/** The records of containers that the ResourceManager, NodeManagers and ApplicationMasters exchange. */

import type { Resource } from './resource.ts';

export interface Container {
  readonly containerId: string;
  /** `m1:36853` */
  readonly nodeId: string;
  /** `m1:8042` */
  readonly nodeHttpAddress: string;
  readonly resource: Resource;
  readonly priority: number;
  /** When its token expires, by the clock of the ResourceManager. Absent for a recovered container. */
  readonly expiresAt?: number;
  /** The time at which the ResourceManager that allocated it became active. */
  readonly rmIdentifier?: number;
}

/** `ContainerExitStatus`: exit statuses that YARN assigns itself, as opposed to process exit codes. */
export const EXIT = {
  /** The container has not ended. */
  invalid: -1000,
  /** Released or killed by the framework, or lost with its node. */
  aborted: -100,
  beyondVirtualMemory: -103,
  killedByResourceManager: -106,
} as const;

export interface ContainerStatus {
  readonly containerId: string;
  readonly state: 'RUNNING' | 'COMPLETE';
  readonly exitStatus: number;
  readonly diagnostics: string;
}

/** `NMContainerStatus`: what a NodeManager reports about a container when it registers. */
export interface RegisteredContainer extends ContainerStatus {
  readonly resource: Resource;
  readonly priority: number;
  readonly creationTime: number;
}

export interface ContainerReport {
  readonly container: Container;
  readonly state: 'NEW' | 'RUNNING' | 'COMPLETE';
  readonly startTime: number;
  /** 0 while the container is running. */
  readonly finishTime: number;
  readonly user: string;
}
