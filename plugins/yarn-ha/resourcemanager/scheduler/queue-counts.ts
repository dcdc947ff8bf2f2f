/** The counters of each queue since this ResourceManager became active. */

import { leavesOf, type Queue } from './queues.ts';

const ZEROS = {
  appsSubmitted: 0,
  appsCompleted: 0,
  appsFailed: 0,
  appsKilled: 0,
  containersAllocated: 0,
  containersReleased: 0,
};

type Counter = keyof typeof ZEROS;

const ENDS: Readonly<Record<string, Counter>> = {
  FINISHED: 'appsCompleted',
  FAILED: 'appsFailed',
  KILLED: 'appsKilled',
};

export class QueueCounts {
  private readonly queues = new Map<string, Record<Counter, number>>();

  /** Increments a counter. @param path the path of a leaf queue, such as `root.default` */
  add(path: string, what: Counter): void {
    const counts = this.queues.get(path) ?? { ...ZEROS };
    counts[what] += 1;
    this.queues.set(path, counts);
  }

  /** Counts a change of state. An application that ends before its first attempt is not counted. */
  application(
    { attempts, queuePath }: { readonly attempts: readonly unknown[]; readonly queuePath: string },
    state: string,
    event: string,
  ): void {
    if (state === 'ACCEPTED' && event !== 'ATTEMPT_FAILED') this.add(queuePath, 'appsSubmitted');
    const end = ENDS[state];
    if (end && event !== 'RECOVER' && attempts.length > 0) this.add(queuePath, end);
  }

  /** The counters of a queue, including the queues below it. */
  of(queue: Queue): Readonly<Record<Counter, number>> {
    const sum = { ...ZEROS };
    for (const { path } of leavesOf(queue)) {
      for (const [what, count] of Object.entries(this.queues.get(path) ?? {})) {
        sum[what as Counter] += count;
      }
    }
    return sum;
  }
}
