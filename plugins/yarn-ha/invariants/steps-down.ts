/** A ResourceManager that has lost contact with ZooKeeper stays active for one session time-out at most. */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import { msg, type Text } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

/** Allowance for the latency of timers and messages. */
const GRACE_US = 1_000_000;

/** Host of an active ResourceManager -> its deadline for becoming standby, in microseconds. */
type Actives = Map<string, number>;

function check(actives: Actives, { time }: TraceEvent, fail: (why: Text) => void) {
  for (const [host, limit] of actives) {
    if (time > limit) fail(msg`[still-active-without] ${host} is still active without ZooKeeper`);
  }
}

export const stepsDown = defineInvariant<Actives>({
  summary: 'a ResourceManager that loses ZooKeeper becomes standby after the session timeout',
  start: () => new Map(),
  on: {
    'contact-lost'(actives, { host, time, data }) {
      if (actives.has(host)) actives.set(host, time + Number(data.limitMs) * 1_000 + GRACE_US);
    },
    'lock-held'(actives, { host }) {
      if (actives.has(host)) actives.set(host, Number.POSITIVE_INFINITY);
    },
    'role/state'(actives, event, fail) {
      const { host, data } = event;
      if (data.role !== 'ResourceManager') return;
      actives.delete(host);
      if (data.state !== 'active') return;
      check(actives, event, fail);
      actives.set(host, Number.POSITIVE_INFINITY);
    },
    node: check,
    'process/exited'(actives, { host, data }) {
      if (data.program === 'ResourceManager') actives.delete(host);
    },
  },
});
