/** `RMContainerAllocator`: requests containers for tasks, and reports completed containers to the job. */

import { msg } from '../../../core/plugin/internal.ts';
import { DaemonLoop, type HadoopProcess } from '../../hadoop-common/api.ts';
import {
  type Container,
  EXIT,
  type FinalStatus,
  MasterClient,
  type Resource,
  resourceText,
} from '../../yarn-ha/api.ts';
import type { MasterAddress } from '../../yarn-ha/public/index.ts';
import { mapredKeys } from '../keys.ts';
import type { Job } from './job.ts';
import { progressOf } from './job-report.ts';
import { NodeBlacklist } from './node-blacklist.ts';
import type { TaskAttempt } from './task.ts';
import { taskMemoryMb } from './task-size.ts';

const LOG = 'rm.RMContainerAllocator';
const COMMUNICATOR = 'rm.RMCommunicator';
/** `yarn.app.mapreduce.am.scheduler.heartbeat.interval-ms` */
const HEARTBEAT_MS = 1_000;
/** `yarn.app.mapreduce.am.job.committer.commit-window` */
const COMMIT_WINDOW_MS = 10_000;
/** The shares of setup and tasks in the job's progress. The commit accounts for the remainder. */
const PROGRESS = { setup: 0.05, tasks: 0.9 } as const;
/** A lower number is more urgent. */
const PRIORITY = { urgentMap: 5, reduce: 10, map: 20 } as const;

export class ContainerAllocator {
  readonly client: MasterClient<TaskAttempt>;
  readonly blacklist: NodeBlacklist;
  private readonly loop: DaemonLoop;
  /** Reduce attempts held back until the slow-start threshold is reached. */
  private pendingReduces: TaskAttempt[] = [];
  private lastContactMs = 0;
  /** When the registration or heartbeat in progress was sent. */
  callingSinceMs: number | undefined;

  constructor(
    private readonly process: HadoopProcess,
    address: MasterAddress,
    private readonly assign: (attempt: TaskAttempt, container: Container) => void,
  ) {
    const { log } = process;
    this.client = new MasterClient(process, address, {
      registered: (queue, most) => {
        this.noteContact();
        log.info(COMMUNICATOR, `maxContainerCapability: ${resourceText(most)}`);
        log.info(COMMUNICATOR, `queue: ${queue}`);
      },
      outOfSync: () =>
        log.info(
          LOG,
          'ApplicationMaster is out of sync with ResourceManager, hence resync and send outstanding requests.',
        ),
      unregistering: () =>
        log.info(COMMUNICATOR, 'Waiting for application to be successfully unregistered.'),
    });
    this.blacklist = new NodeBlacklist(process);
    this.loop = new DaemonLoop(process.sys);
  }

  /** Whether the ResourceManager has replied within the commit window, a precondition for committing output. */
  get isInTouch(): boolean {
    return this.process.sys.clock.monotonic() - this.lastContactMs <= COMMIT_WINDOW_MS;
  }

  register(): Promise<unknown> {
    this.callingSinceMs = this.process.sys.clock.monotonic();
    return this.client.register();
  }

  request(attempt: TaskAttempt, isUrgent: boolean): void {
    const { isMap, split } = attempt.task;
    const placement = isUrgent
      ? { priority: PRIORITY.urgentMap }
      : { priority: PRIORITY.map, hosts: split?.hosts };
    if (isMap) this.client.request(attempt, { ...this.resourceOf('map'), ...placement });
    else this.pendingReduces.push(attempt);
  }

  /** Forgets an attempt that needs no container any more. */
  withdraw(attempt: TaskAttempt): void {
    this.pendingReduces = this.pendingReduces.filter((pending) => pending !== attempt);
    this.client.cancel(attempt);
  }

  /** Sends a heartbeat every second until {@link stop}. @throws JavaException if this attempt is rejected */
  async run(job: Job): Promise<void> {
    while (this.loop.running) {
      await this.loop.sleep(HEARTBEAT_MS);
      if (!this.loop.running || this.killIfTooLarge(job)) return;
      this.startReduces(job);
      await this.heartbeat(job);
    }
  }

  stop(): void {
    this.loop.stop();
  }

  /** Unregisters, and returns once the ResourceManager has stored the final state. @throws JavaException */
  unregister(finalStatus: FinalStatus, diagnostics: string, historyUrl: string): Promise<void> {
    const { log } = this.process;
    log.info(COMMUNICATOR, `Setting job diagnostics to ${diagnostics}`);
    log.info(COMMUNICATOR, `History url is ${historyUrl}`);
    return this.client.finish(finalStatus, diagnostics, historyUrl);
  }

  private async heartbeat(job: Job): Promise<void> {
    const { log } = this.process;
    const progress = PROGRESS.setup + PROGRESS.tasks * progressOf(job);
    this.callingSinceMs = this.process.sys.clock.monotonic();

    const answer = await this.client.heartbeat(progress, this.blacklist.hosts);
    const { completed, allocated, surplus, headroom, nodes } = answer;
    this.noteContact();
    if (nodes) this.blacklist.setClusterSize(nodes);
    if (answer.unusableNodes) this.noteMapsOn(answer.unusableNodes, job);

    for (const { task, container, exitStatus, diagnostics } of completed) {
      log.info(LOG, `Received completed container ${container.containerId}`);
      if (exitStatus === EXIT.aborted) void job.abandon(task, 'KILLED', diagnostics);
      else job.failed(task, diagnostics);
    }

    const count = allocated.length + surplus.length;
    if (count > 0) log.info(LOG, `Got allocated containers ${count}`);

    for (const { task, container } of allocated) {
      // A container that completed in this heartbeat may have ended the job.
      if (task.isOver) this.client.release(container);
      else {
        log.info(LOG, `Assigned container ${container.containerId} to ${task.id}`);
        this.assign(task, container);
      }
    }

    for (const unused of surplus)
      log.info(LOG, `Releasing unassigned container ${unused.containerId}`);
    if (headroom) this.preemptReduce(job, headroom);
  }

  /** `actOnUnusableNode`. Here, a finished map runs again only after failed fetches. */
  private noteMapsOn(nodeIds: readonly string[], { end, maps, reduces }: Job): void {
    if (end !== undefined || reduces.every(({ successful }) => successful)) return;

    if (maps.some(({ successful }) => nodeIds.includes(successful?.container?.nodeId ?? '')))
      this.process.sys.caveat({
        notModelled: msg`[unusable-node-maps] the rerun of maps from an unusable node`,
        what: msg`[real-job-reruns-maps] a real job runs them again at once, even if their output has been fetched`,
        isMinor: true,
      });
  }

  private noteContact(): void {
    this.callingSinceMs = undefined;
    this.lastContactMs = this.process.sys.clock.monotonic();
  }

  /** `scheduleReduces`: requests reduce containers once enough maps have finished, giving maps precedence. */
  private startReduces({ maps, completedMaps }: Job): void {
    if (this.pendingReduces.length === 0) return;
    const { conf, log } = this.process;
    const part = conf.read(mapredKeys['mapreduce.job.reduce.slowstart.completedmaps']);
    if (completedMaps < Math.ceil(part * maps.length)) return;
    if (this.client.waitingTasks.some(({ task }) => task.isMap)) return;
    const count = this.pendingReduces.length;
    log.info(LOG, `All maps assigned. Ramping up all remaining reduces:${count}`);
    for (const attempt of this.pendingReduces) {
      this.client.request(attempt, { ...this.resourceOf('reduce'), priority: PRIORITY.reduce });
    }
    this.pendingReduces = [];
  }

  /** `preemptReducesIfNeeded`: kills a reduce task to free resources for a waiting map task. */
  private preemptReduce(job: Job, headroom: Resource): void {
    const isWaiting = this.client.waitingTasks.some(({ task }) => task.isMap);
    const running = this.client.assignedTasks.filter(({ isOver }) => !isOver);
    const hasRoom = fitsIn(this.resourceOf('map'), headroom);
    if (!isWaiting || hasRoom || running.some(({ task }) => task.isMap)) return;
    const reduce = running.at(-1);
    if (!reduce) return;
    this.process.log.info(LOG, 'Going to preempt 1 due to lack of space for maps');
    void job.abandon(reduce, 'KILLED', 'Reducer preempted to make room for pending map attempts');
  }

  /** Kills the job if its tasks need more than the maximum container size. Returns whether it did. */
  private killIfTooLarge(job: Job): boolean {
    for (const kind of ['map', 'reduce'] as const) {
      const tasks = kind === 'map' ? job.maps : job.reduces;
      const resource = this.resourceOf(kind);
      if (tasks.length === 0 || fitsIn(resource, this.client.most)) continue;
      const what =
        kind === 'map' ? 'The required MAP capability is' : 'REDUCE capability required is';
      const details = `${kind}ResourceRequest: ${resourceText(resource)} maxContainerCapability:${resourceText(this.client.most)}`;
      const why = 'more than the supported max container capability in the cluster';
      job.conclude('KILLED', `${what} ${why}. Killing the Job. ${details}`);
    }
    return job.end === 'KILLED';
  }

  private resourceOf(kind: 'map' | 'reduce'): Resource {
    const { conf } = this.process;
    const vcores = conf.read(mapredKeys[`mapreduce.${kind}.cpu.vcores`]);
    return { memoryMb: taskMemoryMb(kind, conf), vcores };
  }
}

function fitsIn(resource: Resource, room: Resource): boolean {
  return resource.memoryMb <= room.memoryMb && resource.vcores <= room.vcores;
}
