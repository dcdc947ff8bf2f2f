/**
 * `ProcedureCoordinator`: has the RegionServers snapshot their regions concurrently. A RegionServer
 * that dies is not replaced: the coordinator waits for it until the time-out.
 */

import type { JavaException } from '../../../hadoop-common/api.ts';
import { textOfBytes } from '../../protocols/bytes.ts';
import { hbaseException } from '../../protocols/exceptions.ts';
import type { ServerName } from '../../protocols/regions.ts';
import { EXECUTE_PROCEDURES, type ExecuteProcedures } from '../../protocols/servers.ts';
import { encodeSnapshotZnode, type SnapshotDescription } from '../../protocols/snapshots.ts';
import type { HBaseServer } from '../../server/hbase-server.ts';
import { ignoreJava } from '../../server/remote-error.ts';
import { ensureBarrier } from '../../zookeeper/barrier-folders.ts';
import { ProcedureNodes } from '../../zookeeper/procedure-nodes.ts';

const TIMEOUT_KEY = 'hbase.snapshot.master.timeout.millis';

export class Coordinator {
  private readonly nodes: ProcedureNodes;
  private readonly waiting: Set<ServerName>;
  private readonly inBarrier = new Set<ServerName>();
  private startedMs = 0;
  private isLate = false;

  constructor(
    private readonly server: HBaseServer,
    private readonly snapshot: SnapshotDescription,
    members: readonly ServerName[],
  ) {
    this.nodes = new ProcedureNodes(server.sys, server.zk, snapshot.name);
    this.waiting = new Set(members);
  }

  /** The progress as the master logs it. */
  get status(): string {
    const list = (servers: ReadonlySet<string>) => `[${[...servers].join(', ')}]`;
    const members = `waiting=${list(this.waiting)} done=${list(this.inBarrier)}`;
    return `Procedure ${this.snapshot.name} { ${members} }`;
  }

  /** @throws JavaException if a member fails, or does not answer in time */
  async run(): Promise<void> {
    const { nodes, server, snapshot, waiting, inBarrier } = this;
    const { sys, zk, log } = server;
    const members = [...waiting];
    this.startedMs = sys.clock.wall();
    const timeoutMs = server.read(TIMEOUT_KEY);

    const late = (): void => {
      this.isLate = true;
      nodes.wake();
    };

    const label = `not all RegionServers take part in the snapshot ${snapshot.name}`;
    const timer = sys.timer(timeoutMs, late, { label, key: TIMEOUT_KEY });
    try {
      log.info('procedure.Procedure', `Starting procedure '${snapshot.name}'`);
      await ensureBarrier(zk, 'online-snapshot');
      // Clear any znodes left by a master that died during a snapshot of the same name.
      if (await nodes.exists(nodes.acquired)) await nodes.clear();
      await zk.create(nodes.acquired, encodeSnapshotZnode(snapshot));
      for (const member of members) void this.invite(member);

      await this.until(nodes.acquired, (present) => {
        for (const member of present) if (waiting.delete(member)) inBarrier.add(member);
        return waiting.size === 0;
      });
      await zk.create(nodes.reached, '');
      await this.until(nodes.reached, (present) => {
        for (const member of present) inBarrier.delete(member);
        return inBarrier.size === 0;
      });
    } finally {
      timer.cancel();
      const paths = `${nodes.acquired} ${nodes.reached} ${nodes.abort}`;
      log.info(
        'procedure.ZKProcedureUtil',
        `Clearing all znodes for procedure ${snapshot.name} including nodes ${paths}`,
      );
      await nodes.clear();
    }
  }

  /** Notifies a RegionServer by RPC, ignoring errors. In HBase, RegionServers watch ZooKeeper for this instead. */
  private async invite(member: ServerName): Promise<void> {
    const remote = this.server.remote<ExecuteProcedures>(EXECUTE_PROCEDURES, member);
    await remote.joinSnapshot({ name: this.snapshot.name }).catch(ignoreJava);
  }

  private async until(
    path: string,
    isDone: (present: readonly ServerName[]) => boolean,
  ): Promise<void> {
    for (;;) {
      const change = this.nodes.changed();
      const failure = await this.nodes.failure();
      if (failure !== undefined) {
        throw hbaseException('foreign', textOfBytes(failure));
      }
      if (isDone(await this.nodes.members(path))) return;
      if (this.isLate) throw this.timeout();
      await change;
    }
  }

  private timeout(): JavaException {
    const end = this.server.sys.clock.wall();
    const passed = `Start:${this.startedMs}, End:${end}, diff:${end - this.startedMs}`;
    const text = `Timeout elapsed! Source:Timeout caused Foreign Exception ${passed}, max:${this.server.read(TIMEOUT_KEY)} ms`;
    return hbaseException('procedureTimeout', text);
  }
}
