/** Thread pools: a fixed number of tasks runs at a time, and the others wait in order. */

export class Workers {
  private readonly queue: (() => Promise<void>)[] = [];
  private busy = 0;

  constructor(private readonly count: number) {}

  run(task: () => Promise<void>): void {
    this.queue.push(task);
    if (this.busy < this.count) void this.work();
  }

  private async work(): Promise<void> {
    this.busy += 1;
    for (let task = this.queue.shift(); task; task = this.queue.shift()) await task();
    this.busy -= 1;
  }
}

/** Calls `work` for each item, `threads` at a time, and waits for all. */
export async function inParallel<T>(
  threads: number,
  items: readonly T[],
  work: (item: T) => Promise<void>,
): Promise<void> {
  const left = items.values();
  const worker = async (): Promise<void> => {
    for (const item of left) await work(item);
  };
  await Promise.all(Array.from({ length: threads }, worker));
}
