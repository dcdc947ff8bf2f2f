/** No container id is allocated twice, not even by different ResourceManagers. */

import { msg } from '../../../core/plugin/internal.ts';
import { attemptIdText, parseContainerId } from '../records/ids.ts';
import { defineInvariant } from '../trace.ts';

export const containersOnce = defineInvariant({
  summary: 'no container ID is issued twice',
  start: () => ({ byAttempt: new Map<unknown, Set<unknown>>(), launched: new Set<unknown>() }),
  background: {
    attempt({ launched }, { data }) {
      if (data.state === 'LAUNCHED') launched.add(data.attempt);
    },
    // An attempt that was never stored begins again, and may repeat the id of its unused container.
    'attempt-begun'({ byAttempt, launched }, { data }) {
      if (!launched.has(data.attempt)) byAttempt.delete(data.attempt);
    },
  },
  on: {
    'container-allocated'({ byAttempt }, { host, data }, fail) {
      const attempt = attemptIdText(parseContainerId(String(data.container)));
      const allocated = byAttempt.get(attempt) ?? new Set();
      if (allocated.has(data.container))
        fail(msg`[gave-out-second] ${host} gave out ${data.container} a second time`);
      byAttempt.set(attempt, allocated.add(data.container));
    },
  },
});
