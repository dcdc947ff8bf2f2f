/**
 * Sleeps that end when a promise settles. All sleeps on a promise share a single `then` callback, because a
 * long-lived promise, such as a server's shutdown, would otherwise retain one callback for every sleep.
 */

type Wake = () => void;

export class PromiseWaiters {
  private readonly waiting = new WeakMap<PromiseLike<unknown>, Set<Wake>>();

  /** @returns a function that unregisters the sleep */
  add(until: PromiseLike<unknown>, wake: Wake): () => void {
    const existing = this.waiting.get(until);
    const wakes = existing ?? new Set<Wake>();
    wakes.add(wake);
    if (!existing) {
      this.waiting.set(until, wakes);
      const end = () => {
        this.waiting.delete(until);
        for (const waiter of wakes) waiter();
      };
      until.then(end, end);
    }
    return () => wakes.delete(wake);
  }
}
