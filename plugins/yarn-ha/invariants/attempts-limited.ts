/** No application gets more attempts than allowed. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const attemptsLimited = defineInvariant({
  summary: 'an application never exceeds its attempt limit',
  start: () => undefined,
  on: {
    'attempt-begun'(_, { data }, fail) {
      if (Number(data.failures) < Number(data.most)) return;
      fail(
        msg`[begins-after-failures] ${data.attempt} begins after ${data.failures} failures, and ${data.most} are allowed`,
      );
    },
  },
});
