/** `FiCaSchedulerApp`: the requests and containers of one application attempt. */

import type { Allocation, ResourceRequest } from '../../protocols/application-master-protocol.ts';
import type { Submission } from '../../records/application.ts';
import type { Container, ContainerStatus } from '../../records/container.ts';
import { containerIdText, parseAttemptId } from '../../records/ids.ts';
import type { Resource } from '../../records/resource.ts';
import type { LiveContainer, SchedulerNode } from './scheduler-node.ts';

const ANY = '*';

export type WantedContainer = Pick<ResourceRequest, 'priority' | 'resource'>;

interface EndedContainer {
  readonly nodeId: string;
  readonly status: ContainerStatus;
}

export class SchedulerAttempt {
  readonly containers = new Map<string, LiveContainer>();
  /** Containers that were allocated or have ended since the last answer to the ApplicationMaster. */
  readonly allocated: Container[] = [];
  readonly completed: EndedContainer[] = [];
  /** The last `allocate` response, kept for resending in case it was lost. */
  sent: { readonly answer: Allocation; readonly ended: readonly EndedContainer[] } | undefined;
  /** Whether the queue has activated this attempt. An inactive attempt gets no containers. */
  isActive = false;
  /** Whether the next container is the one of its ApplicationMaster. */
  needsMaster = false;
  /** The hosts on which its ApplicationMaster wants no container. */
  blacklist: readonly string[] = [];
  /** The priority of its application. A higher one comes first. */
  priority: number;
  /** Containers that its ApplicationMaster released before their nodes had registered again. */
  readonly pendingReleases = new Set<string>();
  memorySeconds = 0;
  vcoreSeconds = 0;
  /** The number of containers allocated to this attempt so far. */
  started = 0;
  private readonly asks = new Map<string, ResourceRequest>();
  /** Heartbeats of non-preferred nodes that this attempt has skipped since its last allocation. */
  private missed = 0;

  constructor(
    readonly attemptId: string,
    public queue: string,
    readonly user: string,
    readonly submission: Pick<Submission, 'priority' | 'resource'>,
    private readonly epoch: number,
  ) {
    this.priority = submission.priority;
  }

  ask(requests: readonly ResourceRequest[]): void {
    for (const request of requests) {
      const key = `${request.priority} ${request.place}`;
      if (request.containers > 0) this.asks.set(key, request);
      else this.asks.delete(key);
    }
  }

  /** Resources that were asked for and not given yet. */
  get pending(): readonly ResourceRequest[] {
    return [...this.asks.values()].filter(({ place }) => place === ANY);
  }

  /**
   * The highest-priority request that this node can satisfy. With delay scheduling, a request with preferred
   * hosts accepts another node only after skipping `patience` node heartbeats.
   */
  wantedOn(
    node: SchedulerNode,
    patience: number,
    countsCores: boolean,
  ): (WantedContainer & { isLocal: boolean }) | undefined {
    if (this.blacklist.includes(node.host)) return undefined;

    const urgent = this.pending.toSorted((a, b) => a.priority - b.priority);
    for (const { priority, resource } of urgent) {
      if (!fits(resource, node.available, countsCores)) continue;
      const hosts = [...this.asks.values()].filter(
        (ask) => ask.priority === priority && ask.place !== ANY,
      );
      const isLocal = hosts.some(({ place }) => place === node.host);
      if (isLocal || hosts.length === 0) return { priority, resource, isLocal };
      this.missed++;
      if (this.missed > patience) return { priority, resource, isLocal };
    }

    return undefined;
  }

  /** Counts down the requests that a new container on this node satisfies. */
  serve(node: SchedulerNode, priority: number): void {
    this.missed = 0;
    for (const place of [ANY, node.host]) {
      const key = `${priority} ${place}`;
      const ask = this.asks.get(key);
      if (ask) this.ask([{ ...ask, containers: ask.containers - 1 }]);
    }
  }

  nextContainerId(): string {
    this.started++;
    const { epoch, started } = this;
    return containerIdText({ ...parseAttemptId(this.attemptId), epoch, container: started });
  }

  /** Adds the resource seconds that a container has used since its start. */
  account({ container, startTime }: LiveContainer, now: number): void {
    const seconds = (now - startTime) / 1_000;
    this.memorySeconds += Math.floor(seconds * container.resource.memoryMb);
    this.vcoreSeconds += Math.floor(seconds * container.resource.vcores);
  }
}

/** By default only memory counts (`DefaultResourceCalculator`). */
export function fits(wanted: Resource, available: Resource, countsCores: boolean): boolean {
  const hasCores = !countsCores || wanted.vcores <= available.vcores;
  return wanted.memoryMb <= available.memoryMb && hasCores;
}
