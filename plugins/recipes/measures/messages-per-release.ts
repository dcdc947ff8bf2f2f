/**
 * `recipes.messages-per-release`: the cost of handing over a lock. It grows with the number of waiting
 * clients for the naive lock, but not for the queue.
 */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import { defineMeasure } from '../trace.ts';

interface Seen {
  /** Times in microseconds, in order. */
  readonly messages: number[];
  readonly releases: number[];
}

function message({ messages }: Seen, { process, time }: TraceEvent): void {
  if (process === 'lock-user') messages.push(time);
}

export const messagesPerRelease = defineMeasure<Seen>({
  about: 'the average number of messages between ZooKeeper and its clients per lock release',
  unit: 'count',
  start: () => ({ messages: [], releases: [] }),
  on: {
    'zookeeper/client-asked': message,
    'zookeeper/client-answered': message,
    'zookeeper/client-notified': message,
    'lock-released': ({ releases }, { time }) => void releases.push(time),
  },
  /** Counts from the first to the last release of each period. */
  value({ messages, releases }, periods) {
    let count = 0;
    let passes = 0;
    for (const { from, to } of periods) {
      const [first, ...others] = releases.filter((time) => from <= time && time < to);
      const last = others.at(-1);
      if (first === undefined || last === undefined) continue;
      count += messages.filter((time) => first <= time && time < last).length;
      passes += others.length;
    }
    return passes === 0 ? undefined : Math.round(count / passes);
  },
});
