/**
 * Agreement: if one server delivers a and another delivers b, the first delivers b or the second
 * delivers a. So every served or established history is a prefix of the longest one, or extends it.
 */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventWith } from '../trace.ts';
import { type Fail, hex, ServerHistories, zxidOf } from './history.ts';

interface LongestHistory {
  readonly servers: ServerHistories;
  /** The longest delivered history. */
  end: number;
}

function checkAndExtend(longest: LongestHistory, event: EventWith<'zxid'>, fail: Fail): void {
  const { servers, end } = longest;
  if (servers.isAlone(event)) return;
  const zxid = zxidOf(event);
  if (servers.histories.contains(end, zxid)) return;
  if (!servers.histories.contains(zxid, end)) {
    fail(msg`[where-delivered] ${event.host} is at ${hex(zxid)}, where ${hex(end)} was delivered`);
  }
  longest.end = zxid;
}

export const agreement = defineInvariant({
  summary: 'for any two servers, one has applied every transaction that the other has',
  start: (): LongestHistory => ({ servers: new ServerHistories(), end: 0 }),
  on: {
    established: (longest, event, fail) => {
      longest.servers.histories.establish(event);
      checkAndExtend(longest, event, fail);
    },
    serving: (longest, event, fail) => {
      longest.servers.recordMode(event);
      checkAndExtend(longest, event, fail);
    },
    delivered: checkAndExtend,
  },
});
