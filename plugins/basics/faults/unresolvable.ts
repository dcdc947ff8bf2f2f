/** Removes a host's names from DNS. The host stays reachable by address, and open connections are unaffected. */

import { defineFault, t } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';

export const unresolvable = defineFault({
  summary: "Makes a host's names unresolvable from all other hosts",
  options: { host: t.selector({ about: 'the host whose names do not resolve' }) },
  example: { fault: 'unresolvable', host: 'm2', for: '1m' },
  noEffect: (world) =>
    world.cluster.hosts.length > 1 ? undefined : msg`[no-other-host] there is no other host`,
  begin(world, { host }) {
    for (const name of world.hosts(host)) world.setResolvable(name, false);
  },
  end(world, { host }) {
    for (const name of world.hosts(host)) world.setResolvable(name, true);
  },
  describe: (world, { host }) =>
    world
      .hosts(host)
      .map((name) => msg`[has-been-unresolvable] other hosts have been unable to resolve ${name}`),
});
