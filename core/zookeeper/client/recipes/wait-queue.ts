/**
 * A queue of sessions that wait for their turn. Each watches only the nearest blocking znode ahead
 * (no herd effect). A client whose session expires while waiting rejoins at the back of the queue.
 */
import type { Client } from '../client.ts';
import { AwaitableWatcher, Deadline, deleteOwnEphemeral, retrying } from '../loss.ts';
import type { Data, NodeData } from '../operations.ts';
import { Held } from './held.ts';
import {
  createProtected,
  listNodes,
  type ProtectedNode,
  type SequentialNode,
} from './protected-node.ts';

export class WaitQueue {
  constructor(
    private readonly zk: Client,
    private readonly path: string,
    private readonly kind: string,
    /** Whether a znode of this kind blocks the sessions behind it. */
    private readonly blocks = (_kind: string) => true,
  ) {}

  /** Waits until no blocking znode is ahead. Undefined if that takes longer than `waitMs`. */
  async acquire(data: Data, waitMs?: number): Promise<Held | undefined> {
    const deadline = new Deadline(this.zk.sys, waitMs);
    for (;;) {
      const ownNode = await createProtected(this.zk, this.path, this.kind, data);
      const turn = await this.waitForTurn(ownNode, deadline);
      if (turn === 'come') {
        const held = await this.hold(ownNode);
        if (held) return held;
      } else if (turn === 'late') {
        await deleteOwnEphemeral(this.zk, ownNode.path, ownNode.session);
        return undefined;
      }
    }
  }

  waiting(): Promise<readonly SequentialNode[]> {
    return listNodes(this.zk, this.path);
  }

  async first(): Promise<(NodeData & { readonly path: string }) | undefined> {
    for (;;) {
      const [place] = await this.waiting();
      if (!place) return undefined;
      const path = `${this.path}/${place.name}`;
      const node = await retrying(this.zk, () => this.zk.tryGet(path));
      if (node) return { ...node, path };
    }
  }

  private async waitForTurn(
    ownNode: ProtectedNode,
    deadline: Deadline,
  ): Promise<'come' | 'late' | 'gone'> {
    for (;;) {
      const line = await this.waiting();
      const at = line.findIndex(({ name }) => ownNode.path === `${this.path}/${name}`);
      if (at < 0) return 'gone';
      const ahead = line.slice(0, at).findLast(({ kind }) => this.blocks(kind));
      if (!ahead) return 'come';
      if (deadline.isOver) return 'late';
      const changed = new AwaitableWatcher(this.zk.sys);
      const path = `${this.path}/${ahead.name}`;
      const stat = await retrying(this.zk, () => this.zk.exists(path, changed.watcher));
      if (stat) await deadline.wait(changed);
    }
  }

  /** Starts to monitor the session, then returns the held lock, or undefined if its znode is gone. */
  private async hold(ownNode: ProtectedNode): Promise<Held | undefined> {
    for (;;) {
      const lost = this.zk.lost(ownNode.path);
      const stat = await retrying(this.zk, () => this.zk.exists(ownNode.path));
      if (stat?.ephemeralOwner !== ownNode.session) {
        lost.settle('it never was held');
        return undefined;
      }
      const isShared = !this.blocks(this.kind);
      if (!lost.settled)
        return new Held(this.zk, ownNode, lost, isShared ? ownNode.path : this.path);
    }
  }
}
