/** Trace writes of a real host that wait for the next event of its lane. */

import type { Lane } from '../../../core/simulator/kernel/lane.ts';

const PAUSE = () => {};

export class PendingActions {
  private readonly actions: (() => void)[] = [];
  private resumesAtUs = 0;

  constructor(private readonly lane: Lane) {}

  add(action: () => void): void {
    this.actions.push(action);
  }

  /** Holds back what follows until the timeline has seen what came before, and has begun its next step. */
  addPause(): void {
    this.actions.push(PAUSE);
  }

  runUntilPause(): void {
    const { lane, actions } = this;
    while (actions.length > 0 && lane.now >= this.resumesAtUs) {
      const action = actions.shift()!;
      action();
      if (action !== PAUSE) continue;
      this.resumesAtUs = lane.now + 2 * lane.lookahead;
      lane.at(this.resumesAtUs, () => this.runUntilPause());
    }
  }

  runAll(): void {
    for (const action of this.actions.splice(0)) action();
  }
}
