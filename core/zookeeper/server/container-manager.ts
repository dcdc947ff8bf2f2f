/**
 * Deletes empty containers and expired TTL nodes (`ContainerManager`), one by one, spread over
 * time. A node that has a child by then is kept.
 */

import { JavaStringSet } from '../../java/index.ts';
import type { System, Timer } from '../../machine/system.ts';
import { mutant } from '../mutants.ts';
import type { DataTree } from '../tree/data-tree.ts';
import { ttlOf } from '../tree/ephemeral-owner.ts';
import type { ZNode } from '../tree/node.ts';
import type { Logger } from './logger.ts';

export interface ContainerOptions {
  /** `znode.container.checkIntervalMs`; 0 disables the check. */
  readonly containerCheckIntervalMs: number;
  readonly containerMaxPerMinute: number;
  /** Maximum time for a container to get its first child; 0 means no limit. */
  readonly containerMaxNeverUsedIntervalMs: number;
}

export class ContainerManager {
  private timer: Timer | undefined;
  /** Monotonic time of the next check, in ms. The rate is fixed, however long a check takes. */
  private due: number;

  constructor(
    private readonly sys: System,
    private readonly tree: () => DataTree,
    private readonly options: ContainerOptions,
    private readonly logger: Logger,
    private readonly remove: (path: string) => void,
  ) {
    this.due = sys.clock.monotonic();
    this.wait();
  }

  stop(): void {
    this.timer?.cancel();
  }

  private wait(): void {
    const { containerCheckIntervalMs } = this.options;
    if (containerCheckIntervalMs <= 0) return;
    this.due += containerCheckIntervalMs;
    const delayMs = Math.max(0, this.due - this.sys.clock.monotonic());
    this.timer = this.sys.timer(delayMs, () => this.next(this.candidates(), 0));
  }

  /** Deletions are `getMinIntervalMs` apart. */
  private next(paths: readonly string[], at: number): void {
    const { containerMaxPerMinute } = this.options;
    const path = paths[at];
    if (path === undefined || containerMaxPerMinute === 0) return this.wait();
    this.logger.info('ContainerManager', `Attempting to delete candidate container: ${path}`);
    this.remove(path);
    const delayMs = Math.max(0, Math.trunc(60_000 / containerMaxPerMinute));
    this.timer = this.sys.timer(delayMs, () => this.next(paths, at + 1));
  }

  private candidates(): readonly string[] {
    const candidates = new JavaStringSet();
    const tree = this.tree();
    for (const path of tree.containers) {
      const node = tree.get(path);
      if (node !== undefined && this.isUsedUp(node)) candidates.add(path);
    }
    for (const path of tree.ttls) {
      const node = tree.get(path);
      if (node !== undefined && this.isOverdue(node)) candidates.add(path);
    }
    return candidates.list();
  }

  private isUsedUp(node: ZNode): boolean {
    if (node.childCount > 0) return false;
    if (node.stat.cversion > 0 || mutant(this.sys, 'clean-up-too-soon')) return true;
    const limitMs = this.options.containerMaxNeverUsedIntervalMs;
    return limitMs !== 0 && this.elapsedMs(node) > limitMs;
  }

  private isOverdue(node: ZNode): boolean {
    const isHasty = mutant(this.sys, 'clean-up-too-soon');
    const ttlMs = isHasty ? 1 : Number(ttlOf(node.stat.ephemeralOwner));
    return node.childCount === 0 && ttlMs !== 0 && this.elapsedMs(node) > ttlMs;
  }

  /** Wall clock time since the last change of the data. */
  private elapsedMs(node: ZNode): number {
    return Math.floor(this.sys.clock.wall()) - node.stat.mtime;
  }
}
