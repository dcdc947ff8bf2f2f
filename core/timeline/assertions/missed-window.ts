/** Says why a signal did not satisfy its window. */

import { msg, type Text } from '../../base/errors/message.ts';
import { formatPlainSeconds, formatSeconds } from '../../simulator/kernel/time.ts';
import type { Window, WindowDecision } from '../temporal/within.ts';

export type Miss = Exclude<WindowDecision, { kind: 'held' }>;

export function describeMiss(miss: Miss, { start, earliest, deadline }: Window): Text {
  const after = (time: number) => formatSeconds(time - start);
  switch (miss.kind) {
    case 'early':
      return msg`[held-after-sooner] it held after ${after(miss.at)}, sooner than ${after(earliest)}`;
    case 'broken':
      return msg`[not-as-expected] the check failed${msg`[only]  after holding for only ${formatPlainSeconds(miss.heldUs)}`}`;
    case 'unobserved':
      return msg`[not-observed] it was not observed in the first ${after(miss.before)}, so nobody can tell whether it came in time`;
    case 'late':
      if (miss.at !== undefined)
        return msg`[held-after-later] it held only after ${after(miss.at)}, later than ${after(deadline)}`;
      return msg`[not-as-expected] the check failed${deadline > start ? msg`[time-limit]  to hold within ${formatPlainSeconds(deadline - start)}` : ''}`;
  }
}
