/** `yarn-ha.job-duration`: how long the slowest application took, from its submission to its end. */

import type { Period } from '../../../core/plugin/index.ts';
import { defineMeasure } from '../trace.ts';

interface Jobs {
  /** Application id -> its submission time, in microseconds. */
  readonly running: Map<string, number>;
  readonly ended: Period[];
}

const ENDS: readonly unknown[] = ['FINISHING', 'FINISHED', 'FAILED', 'KILLED'];

export const jobDuration = defineMeasure<Jobs>({
  about: "the longest time from an application's submission to its completion",
  unit: 'duration',
  start: () => ({ running: new Map(), ended: [] }),
  on: {
    application({ running, ended }, { time, data }) {
      const id = data.application;
      const from = running.get(id);
      if (data.state === 'NEW_SAVING') running.set(id, time);
      else if (from !== undefined && ENDS.includes(data.state)) {
        running.delete(id);
        ended.push({ from, to: time });
      }
    },
  },
  value({ running, ended }, periods, now) {
    const counts = (time: number) => periods.some(({ from, to }) => from <= time && time <= to);
    const done = ended.filter(({ to }) => counts(to)).map(({ from, to }) => to - from);
    const open = counts(now) ? [...running.values()].map((from) => now - from) : [];
    const longest = Math.max(...done, ...open);
    if (longest < 0) return undefined;
    return done.includes(longest) ? longest : { atLeast: longest };
  },
});
