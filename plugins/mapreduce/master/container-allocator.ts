/**
 * `RMContainerAllocator`: gets containers for tasks from the active ResourceManager. After a failover
 * it registers again and repeats what it still needs.
 */

import { DaemonLoop, type HadoopProcess, isJava, type Remote } from '../../hadoop-common/door.ts';
import type {
  ApplicationMasterProtocol,
  FinalStatus,
  ResourceRequest,
} from '../../yarn-ha/door.ts';
import {
  type Container,
  type ContainerStatus,
  difference,
  EXIT,
  masterProxy,
  NOTHING,
  type Resource,
  resourceText,
  YARN,
} from '../../yarn-ha/door.ts';
import { mapredKeys } from '../keys.ts';
import type { Job } from './job.ts';
import { progressOf } from './job-report.ts';
import type { TaskAttempt } from './task.ts';
import { memoryOf } from './task-size.ts';

const LOG = 'rm.RMContainerAllocator';
const COMMUNICATOR = 'rm.RMCommunicator';
const ANY = '*';
/** `yarn.app.mapreduce.am.scheduler.heartbeat.interval-ms` */
const HEARTBEAT_MS = 1_000;
/** `yarn.app.mapreduce.am.job.committer.commit-window` */
const COMMIT_WINDOW_MS = 10_000;
/** The rest of the progress belongs to the commit. */
const PROGRESS = { setup: 0.05, tasks: 0.9 } as const;
/** A lower number is more urgent. */
const PRIORITY = { urgentMap: 5, reduce: 10, map: 20 } as const;

/** Where clients and tasks reach this ApplicationMaster. */
export interface MasterAddress {
  readonly attemptId: string;
  readonly host: string;
  readonly rpcPort: number;
  readonly trackingUrl: string;
}

interface Waiting {
  readonly attempt: TaskAttempt;
  readonly priority: number;
  /** Hosts with its data, and {@link ANY}. */
  readonly places: readonly string[];
}

export class ContainerAllocator {
  private readonly master: Remote<ApplicationMasterProtocol>;
  private readonly loop: DaemonLoop;
  private waiting: Waiting[] = [];
  /** Reduce tasks before the slow start. */
  private pendingReduces: TaskAttempt[] = [];
  private readonly assigned = new Map<string, TaskAttempt>();
  /** `priority place`: requests that the ResourceManager has not heard of yet. */
  private changed = new Set<string>();
  private releases: string[] = [];
  private responseId = 0;
  private most: Resource = NOTHING;
  /** What the application can still get. */
  private headroom: Resource = NOTHING;
  private heardAt = 0;

  constructor(
    private readonly process: HadoopProcess,
    private readonly address: MasterAddress,
    private readonly assign: (attempt: TaskAttempt, container: Container) => void,
  ) {
    this.master = masterProxy(process);
    this.loop = new DaemonLoop(process.sys);
  }

  /** Whether the ResourceManager has answered lately. Only then may output be committed. */
  get isInTouch(): boolean {
    return this.process.sys.clock.monotonic() - this.heardAt <= COMMIT_WINDOW_MS;
  }

  /** @throws JavaException if the ResourceManager does not know the application attempt */
  async register(): Promise<void> {
    const { maximumCapability, queue } = await this.master.registerApplicationMaster(this.address);
    this.heard();
    const most = resourceText(maximumCapability);
    this.process.log.info(COMMUNICATOR, `maxContainerCapability: ${most}`);
    this.process.log.info(COMMUNICATOR, `queue: ${queue}`);
    this.most = maximumCapability;
  }

  request(attempt: TaskAttempt, isUrgent: boolean): void {
    const { isMap, split } = attempt.task;
    if (!isMap) this.pendingReduces.push(attempt);
    else if (isUrgent) this.add({ attempt, priority: PRIORITY.urgentMap, places: [ANY] });
    else this.add({ attempt, priority: PRIORITY.map, places: [...(split?.hosts ?? []), ANY] });
  }

  /** Forgets an attempt that needs no container any more. */
  withdraw(attempt: TaskAttempt): void {
    this.pendingReduces = this.pendingReduces.filter((one) => one !== attempt);
    const found = this.waiting.find((one) => one.attempt === attempt);
    if (found) this.remove(found);
  }

  /** Reports every second until {@link stop}. @throws JavaException when it is not wanted any more */
  async run(job: Job): Promise<void> {
    while (this.loop.running) {
      await this.loop.sleep(HEARTBEAT_MS);
      if (!this.loop.running) return;
      if (this.refuses(job)) return;
      this.startReduces(job);
      try {
        await this.heartbeat(job);
      } catch (error) {
        if (!isJava(error, YARN.notRegistered)) throw error;
        const text =
          'ApplicationMaster is out of sync with ResourceManager, hence resync and send outstanding requests.';
        this.process.log.info(LOG, text);
        this.responseId = 0;
        this.changed = new Set(this.waiting.flatMap(keysOf));
        await this.register();
      }
    }
  }

  stop(): void {
    this.loop.stop();
  }

  /** Returns when the end of the application is stored. @throws JavaException */
  async unregister(
    finalStatus: FinalStatus,
    diagnostics: string,
    historyUrl: string,
  ): Promise<void> {
    const { log, sys } = this.process;
    const { attemptId } = this.address;
    log.info(COMMUNICATOR, `Setting job diagnostics to ${diagnostics}`);
    log.info(COMMUNICATOR, `History url is ${historyUrl}`);
    const params = { attemptId, finalStatus, diagnostics, trackingUrl: historyUrl };
    for (;;) {
      try {
        const { isUnregistered } = await this.master.finishApplicationMaster(params);
        if (isUnregistered) return;
        log.info(COMMUNICATOR, 'Waiting for application to be successfully unregistered.');
        await sys.sleep(HEARTBEAT_MS);
      } catch (error) {
        if (!isJava(error, YARN.notRegistered)) throw error;
        await this.register();
      }
    }
  }

  // --- requests ------------------------------------------------------------------------------

  private add(one: Waiting): void {
    this.waiting.push(one);
    for (const key of keysOf(one)) this.changed.add(key);
  }

  private remove(one: Waiting): void {
    this.waiting = this.waiting.filter((other) => other !== one);
    for (const key of keysOf(one)) this.changed.add(key);
  }

  /** `scheduleReduces`: reduce tasks wait for the first maps, and let all maps go first. */
  private startReduces({ maps, completedMaps }: Job): void {
    if (this.pendingReduces.length === 0) return;
    const { conf, log } = this.process;
    const part = conf.read(mapredKeys['mapreduce.job.reduce.slowstart.completedmaps']);
    if (completedMaps < Math.ceil(part * maps.length)) return;
    if (this.waiting.some(({ priority }) => priority !== PRIORITY.reduce)) return;
    const count = this.pendingReduces.length;
    log.info(LOG, `All maps assigned. Ramping up all remaining reduces:${count}`);
    for (const attempt of this.pendingReduces) {
      this.add({ attempt, priority: PRIORITY.reduce, places: [ANY] });
    }
    this.pendingReduces = [];
  }

  /** `preemptReducesIfNeeded`: a reduce task must not keep the map from running that it waits for. */
  private preemptReduce(job: Job): void {
    const isWaiting = this.waiting.some(({ attempt }) => attempt.task.isMap);
    const running = [...this.assigned.values()].filter(({ isOver }) => !isOver);
    const left = difference(this.headroom, this.resourceOf('map'));
    const hasRoom = left.memoryMb >= 0 && left.vcores >= 0;
    if (!isWaiting || hasRoom || running.some(({ task }) => task.isMap)) return;
    const reduce = running.at(-1);
    if (!reduce) return;
    this.process.log.info(LOG, 'Going to preempt 1 due to lack of space for maps');
    job.killed(reduce, 'Reducer preempted to make room for pending map attempts');
  }

  /** Ends a job whose tasks are larger than any container. */
  private refuses(job: Job): boolean {
    for (const kind of ['map', 'reduce'] as const) {
      const tasks = kind === 'map' ? job.maps : job.reduces;
      const resource = this.resourceOf(kind);
      const left = difference(this.most, resource);
      if (tasks.length === 0 || (left.memoryMb >= 0 && left.vcores >= 0)) continue;
      const what =
        kind === 'map' ? 'The required MAP capability is' : 'REDUCE capability required is';
      const details = `${kind}ResourceRequest: ${resourceText(resource)} maxContainerCapability:${resourceText(this.most)}`;
      const why = 'more than the supported max container capability in the cluster';
      job.conclude('KILLED', `${what} ${why}. Killing the Job. ${details}`);
    }
    return job.end === 'KILLED';
  }

  private asks(): ResourceRequest[] {
    return [...this.changed].map((key) => {
      const [priority = '', place = ''] = key.split(' ');
      const kind = Number(priority) === PRIORITY.reduce ? 'reduce' : 'map';
      const containers = this.waiting.filter((one) => keysOf(one).includes(key)).length;
      return { priority: Number(priority), place, resource: this.resourceOf(kind), containers };
    });
  }

  private resourceOf(kind: 'map' | 'reduce'): Resource {
    const { conf } = this.process;
    const vcores = conf.read(mapredKeys[`mapreduce.${kind}.cpu.vcores`]);
    return { memoryMb: memoryOf(kind, conf), vcores };
  }

  // --- heartbeats ----------------------------------------------------------------------------

  private async heartbeat(job: Job): Promise<void> {
    const { attemptId } = this.address;
    const asks = this.asks();
    const { releases, responseId } = this;
    this.changed = new Set();
    this.releases = [];
    const progress = PROGRESS.setup + PROGRESS.tasks * progressOf(job);
    const answer = await this.master.allocate({ attemptId, responseId, progress, asks, releases });
    this.heard();
    this.responseId = answer.responseId;
    for (const status of answer.completed) this.completed(job, status);
    if (answer.allocated.length > 0) {
      this.process.log.info(LOG, `Got allocated containers ${answer.allocated.length}`);
    }
    for (const container of answer.allocated) this.place(container);
    this.headroom = answer.headroom;
    this.preemptReduce(job);
  }

  private heard(): void {
    this.heardAt = this.process.sys.clock.monotonic();
  }

  /** Gives a container to a task whose data is on its node, or to the first one that waits. */
  private place(container: Container): void {
    const { log } = this.process;
    const host = container.nodeId.split(':')[0] as string;
    const fitting = this.waiting.filter(({ priority }) => priority === container.priority);
    const found = fitting.find(({ places }) => places.includes(host)) ?? fitting[0];
    if (!found) {
      log.info(LOG, `Releasing unassigned container ${container.containerId}`);
      this.releases.push(container.containerId);
      return;
    }
    this.remove(found);
    this.assigned.set(container.containerId, found.attempt);
    log.info(LOG, `Assigned container ${container.containerId} to ${found.attempt.id}`);
    this.assign(found.attempt, container);
  }

  private completed(job: Job, { containerId, exitStatus, diagnostics }: ContainerStatus): void {
    this.process.log.info(LOG, `Received completed container ${containerId}`);
    const attempt = this.assigned.get(containerId);
    this.assigned.delete(containerId);
    if (!attempt) return;
    if (exitStatus === EXIT.aborted) job.killed(attempt, diagnostics);
    else job.failed(attempt, diagnostics);
  }
}

function keysOf({ priority, places }: Waiting): string[] {
  return places.map((place) => `${priority} ${place}`);
}
