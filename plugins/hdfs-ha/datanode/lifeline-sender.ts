/** Tells a NameNode at its lifeline port that this DataNode is alive, for as long as a heartbeat is overdue. */

import { DaemonLoop, exceptionOf, type NetAddress, withJavaIo } from '../../hadoop-common/api.ts';
import {
  DATANODE_LIFELINE_PROTOCOL,
  type DatanodeLifelineProtocol,
  type DatanodeStatus,
} from '../protocols/datanode-protocol.ts';
import type { DataNode } from './datanode.ts';
import { DATANODE_LOG } from './log.ts';

/** Hadoop tries again at once, which would fill a run with failed calls. */
const RETRY_PAUSE_MS = 1_000;

/** The members of `NameNodeLink` that its lifeline uses. */
interface Link {
  readonly heartbeatDueMs: number;
  status(): DatanodeStatus;
}

export class LifelineSender {
  private readonly loop: DaemonLoop;

  constructor(
    private readonly datanode: DataNode,
    private readonly link: Link,
    private readonly address: NetAddress,
  ) {
    this.loop = new DaemonLoop(datanode.sys);
  }

  /** Runs from the link's first registration until `stop`. */
  async run(): Promise<void> {
    const { datanode, link, loop } = this;
    const { log, rpc, sys } = datanode;
    const namenode = rpc.proxy<DatanodeLifelineProtocol>(DATANODE_LIFELINE_PROTOCOL, this.address);
    const intervalMs = datanode.settings.lifelineMs;

    let answeredMs = sys.clock.monotonic();
    while (loop.running) {
      const restMs = Math.max(link.heartbeatDueMs, answeredMs) + intervalMs - sys.clock.monotonic();
      if (restMs > 0) {
        await loop.sleep(Math.ceil(restMs));
        continue;
      }
      const error = await exceptionOf(() => withJavaIo(() => namenode.sendLifeline(link.status())));
      if (error) {
        log.warn(DATANODE_LOG, `IOException in LifelineSender for ${link}`, error);
        await loop.sleep(RETRY_PAUSE_MS);
      } else answeredMs = sys.clock.monotonic();
    }
    log.info(DATANODE_LOG, `LifelineSender for ${link} exiting.`);
  }

  stop(): void {
    this.loop.stop();
  }
}
