/** `list_regions`: the regions of a table with their servers and loads. */

import { doubleText } from '../../../../core/stdlib/java/index.ts';
import type { RegionLocation } from '../../client/region-locations.ts';
import { toStringBinary } from '../../protocols/bytes.ts';
import type { RegionLoad } from '../../protocols/cluster-status.ts';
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

/** Cells by column. A missing cell is printed as empty. */
type Row = Readonly<Record<string, string>>;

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

    const { serverPrefix, maxLocality } = parseFilter(options);
    const { liveServers } = await admin.clusterStatus();
    const loads = new Map(
      liveServers.flatMap(({ serverName, regions }) =>
        regions.map((load) => [`${serverName} ${load.regionName}`, load] as const),
      ),
    );

    const rows: Row[] = [];
    for (const location of await admin.regions(name)) {
      const { region, serverName } = location;
      if (!serverName.startsWith(serverPrefix)) continue;

      const load = loads.get(`${serverName} ${region.regionName}`);
      if (load && load.dataLocality > maxLocality) continue;

      if (!load) {
        const problem = `Can not find all details for region: ${toStringBinary(region.regionName)} ,`;
        shell.console.line(`${problem} it may be disabled or in transition`);
      }
      rows.push(regionRow(location, load));
    }

    for (const line of tableLines(columns, rows)) shell.console.line(line);
  },
};

/** @param options a hash, or the name of a server */
function parseFilter(options: Value | undefined): { serverPrefix: string; maxLocality: number } {
  if (!isHash(options)) return { serverPrefix: rubyToString(options ?? null), maxLocality: 1 };
  return {
    serverPrefix: rubyToString(options.get('SERVER_NAME') ?? null),
    maxLocality: Number(options.get('LOCALITY_THRESHOLD') ?? 1),
  };
}

function regionRow({ region, serverName }: RegionLocation, load: RegionLoad | undefined): Row {
  const row = {
    SERVER_NAME: serverName,
    REGION_NAME: toStringBinary(region.regionName),
    START_KEY: toStringBinary(region.startKey),
    END_KEY: toStringBinary(region.endKey),
  };
  if (!load) return row;

  return {
    ...row,
    SIZE: String(load.storefileSizeMb),
    REQ: String(load.readRequests + load.writeRequests),
    LOCALITY: doubleText(load.dataLocality),
  };
}

function tableLines(columns: readonly string[], rows: readonly Row[]): string[] {
  const body = rows.map((row) => columns.map((column) => row[column] ?? ''));
  const widths = columns.map((column, at) =>
    Math.max(COLUMNS[column] ?? 0, ...body.map((cells) => cells[at]!.length)),
  );

  const rule = widths.map((width) => '-'.repeat(width));
  const align = (cells: readonly string[]) =>
    cells.map((cell, at) => ` ${cell.padStart(widths[at]!)} |`).join('');
  return [align(columns), align(rule), ...body.map(align), ` ${rows.length} rows`];
}

function columnNamed(value: Value): string {
  const name = rubyToString(value).toUpperCase();
  if (name in COLUMNS) return name;
  const possible = Object.keys(COLUMNS).join(', ');
  throw argumentError(
    `${rubyToString(value)} is not a valid column. Possible values are ${possible}.`,
  );
}
