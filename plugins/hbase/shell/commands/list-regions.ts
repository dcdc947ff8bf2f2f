/** `list_regions`: the regions of a table with their servers and loads. */

import { doubleText } from '../../../../core/stdlib/java/index.ts';
import { toStringBinary } from '../../protocols/bytes.ts';
import { argumentError, tableName } from '../arguments.ts';
import type { ShellCommand } from '../command.ts';
import { isHash, isList, rubyToString, type Value } from '../ruby/values.ts';

/** Column -> its smallest width. */
const COLUMNS: Readonly<Record<string, number>> = {
  SERVER_NAME: 12,
  REGION_NAME: 12,
  START_KEY: 10,
  END_KEY: 10,
  SIZE: 5,
  REQ: 5,
  LOCALITY: 10,
};

export const listRegions: ShellCommand = {
  takes: [1, 3],
  about: 'List the regions of a table with their servers, sizes and requests.',
  examples: [
    "list_regions 'table_name'",
    "list_regions 'table_name', 'server_name'",
    "list_regions 'table_name', {SERVER_NAME => 'server_name', LOCALITY_THRESHOLD => 0.8}",
    "list_regions 'table_name', '', ['SERVER_NAME', 'start_key']",
  ],
  async run(shell, table, options?: Value, chosen?: Value) {
    const name = tableName(table);
    const columns = isList(chosen) ? chosen.map(columnNamed) : Object.keys(COLUMNS);
    const admin = await shell.admin();
    if ((await admin.tableState(name)) !== 'ENABLED') {
      throw argumentError(`Table ${name} must be enabled.`);
    }

    const server = rubyToString((isHash(options) ? options.get('SERVER_NAME') : options) ?? null);
    const threshold = isHash(options) ? Number(options.get('LOCALITY_THRESHOLD') ?? 1) : 1;
    const { liveServers } = await admin.clusterStatus();
    const loads = new Map(
      liveServers.flatMap(({ serverName, regions }) =>
        regions.map((load) => [`${serverName} ${load.regionName}`, load] as const),
      ),
    );

    const rows: Readonly<Record<string, string>>[] = [];
    for (const { region, serverName } of await admin.regions(name)) {
      if (!serverName.startsWith(server)) continue;

      const regionName = toStringBinary(region.regionName);
      const load = loads.get(`${serverName} ${region.regionName}`);
      if (!load) {
        const problem = `Can not find all details for region: ${regionName} ,`;
        shell.console.line(`${problem} it may be disabled or in transition`);
      } else if (load.dataLocality > threshold) continue;

      rows.push({
        SERVER_NAME: serverName,
        REGION_NAME: regionName,
        START_KEY: toStringBinary(region.startKey),
        END_KEY: toStringBinary(region.endKey),
        SIZE: load ? String(load.storefileSizeMb) : '',
        REQ: load ? String(load.readRequests + load.writeRequests) : '',
        LOCALITY: load ? doubleText(load.dataLocality) : '',
      });
    }

    const widths = columns.map((column) =>
      Math.max(COLUMNS[column] ?? 0, ...rows.map((row) => (row[column] ?? '').length)),
    );
    const line = (cells: readonly string[]): void =>
      shell.console.line(cells.map((cell, at) => ` ${cell.padStart(widths[at] ?? 0)} |`).join(''));
    line(columns);
    line(widths.map((width) => '-'.repeat(width)));
    for (const row of rows) line(columns.map((column) => row[column] ?? ''));
    shell.console.line(` ${rows.length} rows`);
  },
};

function columnNamed(value: Value): string {
  const name = rubyToString(value).toUpperCase();
  if (name in COLUMNS) return name;
  const possible = Object.keys(COLUMNS).join(', ');
  throw argumentError(
    `${rubyToString(value)} is not a valid column. Possible values are ${possible}.`,
  );
}
