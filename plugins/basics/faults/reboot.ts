/** A planned restart of a host. Unlike with a loss of power, its daemons end in order and it loses no data. */

import { defineFault, t } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { powerOff } from './power-off.ts';

export const reboot = defineFault({
  summary:
    "Stops a host's daemons in order, syncs its disk, and boots it again after a minute or when `for` expires. The step ends once the host is off",
  options: { host: t.selector({ about: 'the host' }) },
  example: { fault: 'reboot', host: 'm2' },
  // Storms stop daemons and cut the power in separate steps.
  draw: () => undefined,
  noEffect: (world, { host }) =>
    powerOff.noEffect!(world, {
      host,
      torn: undefined,
      synced: undefined,
      'drop-unsynced': undefined,
    }),
  begin(world, { host }) {
    for (const name of world.hosts(host)) world.reboot(name);
  },
  end(world, { host }) {
    for (const name of world.hosts(host)) world.power(name, true);
  },
  describe: (world, { host }) =>
    world.hosts(host).map((name) => msg`[has-been-rebooting] ${name} has been rebooting`),
});
