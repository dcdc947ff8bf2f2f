/** Leadership: an epoch has only one leader (`Leadership1` in Zab's TLA+ specification). */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const leadership = defineInvariant({
  summary: 'an epoch has at most one established leader',
  start: () => new Map<number, string>(),
  on: {
    established: (leaders, { host, data }, fail) => {
      const { epoch } = data;
      const first = leaders.get(epoch);
      if (first !== undefined)
        fail(msg`[epoch-two-leaders] epoch ${epoch} has two leaders: ${first}, then ${host}`);
      leaders.set(epoch, host);
    },
  },
});
