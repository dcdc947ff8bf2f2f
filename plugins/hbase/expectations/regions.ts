/** `regions: orders, open: 4`: counts the regions that RegionServers have open. */

import { defineExpectation, t } from '../../../core/plugin/index.ts';
import { msg, render, term, withRemark } from '../../../core/plugin/internal.ts';
import { briefList } from '../../hadoop-common/api.ts';
import { OpenRegions } from '../measures/open-regions.ts';

export const regions = defineExpectation({
  summary: "Checks how many of a table's regions are open",
  options: {
    regions: t.text({ about: 'the table, or `all`' }),
    open: t.quantity(t.int(), {
      about: 'the number of its regions that are open on a RegionServer',
    }),
  },
  example: { regions: 'orders', open: 4 },
  commands: {
    'Regions by server': 'echo "status \'detailed\'" | hbase shell -n',
  },
  noCommand:
    "The master keeps listing a dead server's regions until its session expires. The check stops counting them immediately.",
  kinds: () => OpenRegions.kinds,
  namedSubject({ regions: table }, world) {
    if (table === 'all') return undefined;
    return { kind: term('table'), name: shortName(table), known: OpenRegions.tablesOfRun(world) };
  },
  check({ regions: written, open }, world) {
    const table = shortName(written);
    const state = OpenRegions.of(world);
    const paused = ['HRegionServer', 'HMaster']
      .flatMap((role) => world.processes(role))
      .filter(({ stopped }) => stopped);
    const count = state.countOpen(table);
    const all = open.test(count);
    const served = state.countOpen(table, paused);
    const total = msg`[regions-open] open regions of \`${table}\`: ${count}`;
    const hosts = briefList(state.hostsOf(table));

    if (world.test(open, served) === all.holds)
      return render({
        holds: all.holds,
        isRoutine: state.isMoving(table, world),
        saw: hosts ? withRemark(total, msg`[regions-open-on] , on ${hosts}`) : total,
      });

    const saw = msg`[regions-paused] ${served} regions are being served, and others are open on a paused server`;
    return render({ holds: 'unknown' as const, saw });
  },
});

/** HBase omits the default namespace from a table's name. */
function shortName(table: string): string {
  return table.replace(/^default:/, '');
}
