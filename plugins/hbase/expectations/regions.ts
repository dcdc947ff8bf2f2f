/** `regions: orders, open: 4`: counts the regions that RegionServers have open. */

import { defineExpectation, t } from '../../../core/plugin/index.ts';
import { msg, render } from '../../../core/plugin/internal.ts';
import { OpenRegions } from '../measures/open-regions.ts';

export const regions = defineExpectation({
  summary: 'How many regions of a table are open',
  options: {
    regions: t.text({ about: 'the table, or `all`' }),
    open: t.quantity(t.int(), { about: 'how many of its regions a RegionServer has open' }),
  },
  example: { regions: 'orders', open: 4 },
  commands: {
    'Regions by server': 'echo "status \'detailed\'" | hbase shell -n',
  },
  noCommand:
    'The master lists the regions of a dead server until its session expires. The check stops counting them at once.',
  kinds: () => OpenRegions.kinds,
  check({ regions: table, open }, world) {
    const state = OpenRegions.of(world);
    const paused = ['HRegionServer', 'HMaster']
      .flatMap((role) => world.processes(role))
      .filter(({ stopped }) => stopped);
    const count = state.countOpen(table);
    const all = open.test(count);
    const served = state.countOpen(table, paused);
    if (world.test(open, served) === all.holds)
      return render({
        holds: all.holds,
        saw: msg`[regions-open] open regions of \`${table}\`: ${count}`,
      });
    const saw = msg`[regions-paused] ${served} regions are being served, and others are open on a paused server`;
    return render({ holds: 'unknown' as const, saw });
  },
});
