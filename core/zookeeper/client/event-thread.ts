/**
 * A client's event thread (`ClientCnxn.EventThread`). Each reply and watch event is delivered in its own simulator
 * event, so that promise continuations run in between. A session event that repeats the last state is dropped.
 */
import type { System } from '../../simulator/host/system.ts';
import { Code } from '../protocol/codes.ts';
import { KeeperState } from '../protocol/opcodes.ts';
import type { WatchedEvent, Watcher } from './events.ts';
import type { Unwatch, Watches } from './watches.ts';

export class EventThread {
  private readonly waiting: (() => void)[] = [];
  private lastState: number = KeeperState.disconnected;

  constructor(
    private readonly sys: System,
    private readonly watches: Watches,
    private readonly defaultWatcher: Watcher,
    private readonly onIdle: () => void,
  ) {}

  /** Queues an event for its current watchers. The default watcher also gets session events. */
  queueEvent(event: WatchedEvent): void {
    if (event.path === null && event.state === this.lastState) return;
    const watchers = this.watches.trigger(event);
    this.notify(
      event.path === null ? new Set([this.defaultWatcher, ...watchers]) : watchers,
      event,
    );
  }

  /** Removes watches and notifies their watchers. `err` is the reply's code. @returns the caller's error code */
  unwatch(unwatch: Unwatch, err: number): number {
    const gone = err === Code.connectionLoss || err === Code.sessionExpired;
    const state = gone ? KeeperState.disconnected : KeeperState.syncConnected;
    const removed = this.watches.remove(unwatch, err);
    for (const [type, watchers] of removed.toNotify) {
      this.notify(watchers, { type, state, path: unwatch.path });
    }
    return removed.err;
  }

  private notify(watchers: ReadonlySet<Watcher>, event: WatchedEvent): void {
    this.lastState = event.state;
    this.add(() => {
      for (const watcher of watchers) watcher(event);
    });
  }

  add(delivery: () => void): void {
    this.waiting.push(delivery);
    if (this.waiting.length === 1) this.sys.soon(() => this.next());
  }

  /** Delivers the first item. The item is dequeued only afterwards, so that `add` does not schedule a second event. */
  private next(): void {
    this.waiting[0]?.();
    this.waiting.shift();
    if (this.waiting.length > 0) this.sys.soon(() => this.next());
    else this.onIdle();
  }
}
