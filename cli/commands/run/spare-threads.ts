/** Lends the cores that no job uses to the independent replays of a strict run. */

import type { RunPool } from '../../../features/run/pool/run-pool.ts';

/** A new thread must load and optimize its code, so it would not speed up replays that end sooner than this. */
const BORROW_AFTER_MS = 1_000;

export class SpareThreads {
  private lent = 0;

  /** @param jobs the threads that the runs themselves use */
  constructor(
    private readonly pool: Pick<RunPool, 'growTo'>,
    private readonly jobs: number,
    private readonly spare: number,
  ) {}

  /**
   * Runs the tasks on the caller's thread, and on spare ones if they take long. No task ever waits in the pool, where its
   * time limit would already be running.
   */
  async runAll<T>(tasks: readonly (() => Promise<T>)[]): Promise<T[]> {
    const results: T[] = [];
    let next = 0;
    const work = async () => {
      while (next < tasks.length) {
        const index = next++;
        results[index] = await tasks[index]!();
      }
    };

    const helpers: Promise<void>[] = [];
    const timer = setTimeout(() => {
      while (next < tasks.length && this.lent < this.spare) helpers.push(this.borrow(work));
    }, BORROW_AFTER_MS);

    await work().finally(() => clearTimeout(timer));
    await Promise.all(helpers);
    return results;
  }

  private borrow(work: () => Promise<void>): Promise<void> {
    this.pool.growTo(this.jobs + ++this.lent);
    const done = work().finally(() => this.lent--);
    // Avoid an unhandled rejection until the caller awaits it.
    done.catch(() => {});
    return done;
  }
}
