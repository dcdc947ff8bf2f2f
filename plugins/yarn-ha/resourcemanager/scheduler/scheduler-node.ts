/** The scheduler's view of a node: its size, and the containers on it. */

import type { Container } from '../../records/container.ts';
import { type Resource, subtractResources, sumResources } from '../../records/resource.ts';

export interface LiveContainer {
  readonly container: Container;
  readonly attemptId: string;
  readonly startTime: number;
  /** ACQUIRED: the ApplicationMaster has fetched it, but the node has not reported it yet. */
  state: 'ALLOCATED' | 'ACQUIRED' | 'RUNNING';
}

export class SchedulerNode {
  readonly containers = new Map<string, LiveContainer>();

  constructor(
    readonly nodeId: string,
    readonly httpAddress: string,
    readonly capability: Resource,
  ) {}

  get host(): string {
    return this.nodeId.slice(0, this.nodeId.indexOf(':'));
  }

  get used(): Resource {
    return sumResources([...this.containers.values()].map(({ container }) => container.resource));
  }

  get available(): Resource {
    return subtractResources(this.capability, this.used);
  }
}
