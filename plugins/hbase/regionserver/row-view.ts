/** Read-only views for probes: a row from the region that has it, and whether a table has a region here. */

import type { System } from '../../../core/plugin/index.ts';
import { bytesOfText, textOfBytes } from '../protocols/bytes.ts';
import { containsRow } from '../protocols/names.ts';
import type { RegionInfo } from '../protocols/regions.ts';
import { RowFilter } from '../protocols/row-filter.ts';
import { MOVING } from '../routine-move.ts';
import type { Regions } from './regions.ts';

/** Exposes the `row` view. It takes `TABLE ROW`, and returns `MOVING` or null if the row is not on this server. */
export function exposeRows(sys: System, regions: Regions): void {
  sys.expose('has-table', (table) =>
    regions
      .all()
      .flatMap(({ region: { info } }) => (info.tableName === table ? info.encodedName : [])),
  );
  sys.expose('row', (argument) => {
    const [table, key = ''] = argument.split(/ (.*)/s);
    const row = bytesOfText(key);
    const hasRow = (info: RegionInfo) => info.tableName === table && containsRow(info, row);
    const found = regions.all().find(({ region }) => hasRow(region.info));
    if (!found) return regions.moving().some(hasRow) ? MOVING : null;

    const query = { columns: [], maxVersions: 1 };
    const cells = found.region.select(row, query, new RowFilter(undefined))?.cells ?? [];
    return Object.fromEntries(
      cells.map((cell) => [
        textOfBytes(`${cell.family}:${cell.qualifier}`),
        textOfBytes(cell.value),
      ]),
    );
  });
}
