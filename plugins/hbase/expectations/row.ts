/** `{ row: anna, table: orders, column: "item:name", is: tea }`: checks a row on the RegionServer that hosts it. */

import { defineExpectation, t } from '../../../core/plugin/index.ts';
import {
  matcherToMessage,
  msg,
  nearestStrictly,
  render,
  term,
  withRemark,
} from '../../../core/plugin/internal.ts';
import { hostsOf } from '../../hadoop-common/api.ts';
import { absenceConflict, CONTAINS_OPTION, textMatcher } from '../../zookeeper/api.ts';
import { MOVING } from '../routine-move.ts';

/** Column -> its newest value. */
type RowView = Readonly<Record<string, string>>;

export const row = defineExpectation({
  summary: 'Checks whether a table row exists, and the value of a column',
  options: {
    row: t.text({ about: 'its key' }),
    table: t.text({ about: 'the table, such as `orders` or `shop:orders`' }),
    column: t.text({
      about: 'checks only this column, written as `family:qualifier`',
      optional: true,
    }),
    exists: t.bool({ about: 'whether the row has a cell', default: 'true' }),
    is: t.matcher(undefined, { about: "the cell's latest value", optional: true }),
    contains: CONTAINS_OPTION,
  },
  example: { row: 'anna', table: 'orders', column: 'item:name', is: 'tea' },
  commands: {
    Cells: "echo \"get '<table>', '<row>'\" | hbase shell -n",
  },
  conflict: (options) => absenceConflict(options, ['is', 'contains']),
  kinds: () => [],
  probes: ({ row, table }, { cluster }) =>
    hostsOf(cluster, 'HRegionServer').map((host) => {
      const argument = `${table.replace(/^default:/, '')} ${row}`;
      return { kind: 'view', host, program: 'HRegionServer', view: 'row', argument };
    }),
  check(options, world, answers) {
    const { row, table, column, exists } = options;
    const is = textMatcher(options);

    const [view, ...others] = answers.filter(
      (answer) => answer !== null && answer !== MOVING,
    ) as RowView[];
    // A server that has not yet noticed its death still answers the clients that know no better.
    if (others.some((other) => JSON.stringify(other) !== JSON.stringify(view))) {
      const saw = msg`[regionservers-disagree] several RegionServers have the row ${row}, and they disagree`;
      return render({ holds: 'unknown' as const, saw });
    }
    if (!view) {
      const saw = msg`[no-regionserver-region] no RegionServer has an open region of ${table} for the row ${row}`;
      return render({
        holds: 'unknown' as const,
        saw,
        isRoutine: answers.includes(MOVING),
        absent: `the row ${row} of ${table} was never served`,
      });
    }

    const cells = Object.entries(view).filter(([name]) => column === undefined || name === column);
    const isThere = cells.some(([, value]) => !exists || !is || world.test(is, value));
    const seen = cells.map(([name, value]) => `${name}=${value}`).join(', ');
    const hint = is && !isThere ? msg`[saw-expected]  (expected ${matcherToMessage(is)})` : '';

    const similar = column && cells.length === 0 && nearestStrictly(column, Object.keys(view));
    const remark = exists && similar ? msg`[similar-column] ; it has ${similar}` : '';

    return render({
      holds: isThere === exists,
      saw: withRemark(
        msg`[row] ${row} has ${seen || msg`[no-cells] no ${column ?? term('cells')}`}${hint}`,
        remark,
      ),
    });
  },
});
