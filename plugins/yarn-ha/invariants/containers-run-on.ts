/** Containers keep running during a failover of the ResourceManager. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const containersRunOn = defineInvariant({
  summary: 'containers keep running while another ResourceManager takes over',
  start: () => undefined,
  on: {
    'container-stopped'(_, { host, data }, fail) {
      if (data.why === 'resync')
        fail(
          msg`[stopped-because-failover] ${host} stopped ${data.container} because of a failover`,
        );
    },
  },
});
