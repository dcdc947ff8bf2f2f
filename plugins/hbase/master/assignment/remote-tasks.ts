/** `RemoteProcedureDispatcher`: sends tasks to RegionServers in batches, and waits for their results. */

import type { RemoteError } from '../../protocols/client-service.ts';
import type { ServerName } from '../../protocols/regions.ts';
import type {
  CloseRegion,
  OpenRegion,
  RegionTransition,
  SplitWal,
} from '../../protocols/servers.ts';
import type { HBaseServer } from '../../server/hbase-server.ts';
import type { ServerManager } from '../server-manager.ts';

/** `hbase.procedure.remote.dispatcher.delay.msec` */
const DELAY_MS = 150;

export type Task =
  | ({ readonly kind: 'open' } & OpenRegion)
  | ({ readonly kind: 'close' } & CloseRegion)
  | ({ readonly kind: 'split' } & SplitWal);

/** The outcome of a task. `CRASHED` means that the server died and, for a region task, that its WALs are split. */
export type TaskResult =
  RegionTransition | { readonly code: 'DONE' | 'CRASHED' | 'ERROR'; readonly error?: RemoteError };

interface PendingTask {
  readonly kind: Task['kind'];
  readonly end: (how: TaskResult) => void;
}

export class RemoteTasks {
  private readonly queues = new Map<ServerName, Task[]>();
  private readonly waiting = new Map<ServerName, Map<number, PendingTask>>();

  constructor(
    private readonly server: HBaseServer,
    private readonly servers: ServerManager,
  ) {}

  run(server: ServerName, task: Task): Promise<TaskResult> {
    const { sys } = this.server;

    // Fail the task at once if the server is already dead, because it would never report back.
    const hasEnded =
      task.kind === 'split' ? !this.servers.isOnline(server) : this.servers.isGone(server);
    if (hasEnded) return Promise.resolve({ code: 'CRASHED' });

    const queue = this.queues.get(server);
    if (queue) queue.push(task);
    else {
      this.queues.set(server, [task]);
      sys.timer(DELAY_MS, () => void this.send(server));
    }

    return sys.promise((resolve) => {
      const tasks = this.waiting.get(server) ?? new Map<number, PendingTask>();
      this.waiting.set(server, tasks.set(task.procId, { kind: task.kind, end: resolve }));
    });
  }

  /** Completes a task. @returns false if no task is waiting, as for a late report from an earlier attempt */
  end(procId: number, server: ServerName, how: TaskResult): boolean {
    const waiting = this.waiting.get(server)?.get(procId);
    if (!waiting) return false;
    this.waiting.get(server)?.delete(procId);
    waiting.end(how);
    return true;
  }

  /** Completes a dead server's tasks of these kinds as `CRASHED`. Region tasks must wait until its WALs are split. */
  serverDied(server: ServerName, kinds: readonly Task['kind'][]): void {
    for (const [id, { kind }] of [...(this.waiting.get(server) ?? [])]) {
      if (kinds.includes(kind)) this.end(id, server, { code: 'CRASHED' });
    }
  }

  private async send(server: ServerName): Promise<void> {
    const tasks = this.queues.get(server) ?? [];
    this.queues.delete(server);
    const params = {
      master: this.server.serverName,
      openRegions: tasks.filter((task) => task.kind === 'open'),
      closeRegions: tasks.filter((task) => task.kind === 'close'),
      splitWals: tasks.filter((task) => task.kind === 'split'),
    };
    await this.servers.calls.send(server, (remote) => remote.executeProcedures(params));
  }
}
