/**
 * Tells the timeline which DataNodes `dfsadmin -report` lists as live. The report calls a node dead as soon as its
 * heartbeats have expired, minutes before the periodic check removes it. No event marks that moment, so a timer does.
 */

import type { System, Timer } from '../../../../core/plugin/index.ts';
import type { DatanodeDescriptor } from './block-info.ts';

/** A node is dead only after its last possible heartbeat, not at that instant. */
const JUST_AFTER_MS = 0.002;

interface LivenessSource {
  readonly expiryMs: number;
  isDead(node: DatanodeDescriptor): boolean;
}

export class LivenessReporter {
  /** The nodes that were last reported as live, with the address that was reported. */
  private readonly addresses = new Map<DatanodeDescriptor, string>();
  private nextExpiry: { readonly dueMs: number; readonly timer: Timer } | undefined;

  constructor(
    private readonly sys: System,
    private readonly source: LivenessSource,
  ) {}

  /** Call it whenever the node's liveness may have changed, as after a heartbeat. */
  update(node: DatanodeDescriptor): void {
    if (node.disallowed || this.source.isDead(node)) {
      this.remove(node);
      return;
    }

    const { address } = node.registration;
    if (this.addresses.get(node) !== address) {
      this.addresses.set(node, address);
      this.report(node, true);
    }
    this.wakeBy(node.lastUpdateMs + this.source.expiryMs + JUST_AFTER_MS);
  }

  remove(node: DatanodeDescriptor): void {
    if (this.addresses.delete(node)) this.report(node, false);
  }

  private report({ uuid, registration }: DatanodeDescriptor, isLive: boolean): void {
    this.sys.reportMember?.({ role: 'DataNode', host: registration.address, id: uuid, isLive });
  }

  /** One timer serves all nodes. If heartbeats have come meanwhile, it only arms the next. */
  private wakeBy(dueMs: number): void {
    if (this.nextExpiry && this.nextExpiry.dueMs <= dueMs) return;

    this.nextExpiry?.timer.cancel();
    const timer = this.sys.timer(dueMs - this.sys.clock.monotonic(), () => {
      this.nextExpiry = undefined;
      for (const node of [...this.addresses.keys()]) this.update(node);
    });
    this.nextExpiry = { dueMs, timer };
  }
}
