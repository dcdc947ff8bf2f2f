/** Formats cells, regions and times as `get` and `scan` print them. */

import { longOfBytes, textOfBytes, toStringBinary } from '../protocols/bytes.ts';
import type { Cell } from '../protocols/cells.ts';
import { readRegionInfo } from '../protocols/messages.ts';
import { META_TABLE } from '../protocols/names.ts';
import type { RegionInfo, TableName } from '../protocols/regions.ts';
import type { ShownColumn } from './arguments.ts';
import { notModelled } from './ruby/errors.ts';

/** `cf:a` */
export function columnText({ family, qualifier }: Cell): string {
  return `${toStringBinary(family)}:${toStringBinary(qualifier)}`;
}

/** `timestamp=2026-12-18T15:20:20.820, value=value1` */
export function cellText(cell: Cell, table: TableName, columns: readonly ShownColumn[]): string {
  const time = `timestamp=${localDateTime(cell.timestamp)}`;
  if (cell.type !== 'Put') return `${time}, type=${cell.type}`;
  return `${time}, value=${valueText(cell, table, columns)}`;
}

function valueText(cell: Cell, table: TableName, columns: readonly ShownColumn[]): string {
  const { family, qualifier, value } = cell;
  if (table === META_TABLE && family === 'info') {
    if (/^(?:regioninfo|split[AB]|merge.*)$/.test(qualifier)) {
      const region = readRegionInfo(value);
      return region ? regionText(region) : '';
    }
    if (qualifier === 'serverstartcode') return String(longOfBytes(value) ?? '');
  }
  const column = columns.find((shown) => shown.family === family && shown.qualifier === qualifier);
  return converted(value, column?.conversion);
}

/** Formats a value with its column's converter. For example, `cf:n:toLong` shows a counter as a number. */
function converted(value: string, conversion = 'toStringBinary'): string {
  if (conversion === 'toStringBinary') return toStringBinary(value);
  if (conversion === 'toString') return textOfBytes(value);
  if (conversion === 'toLong') return String(longOfBytes(value) ?? toStringBinary(value));
  if (conversion === 'toInt') return String(Number(longOfBytes(value.padStart(8, '\0')) ?? 0) | 0);
  throw notModelled(`The conversion ${conversion} is`);
}

/** `RegionInfo.toString` */
export function regionText(region: RegionInfo): string {
  const { encodedName, regionName, startKey, endKey, offline, split } = region;
  const parts = [
    `ENCODED => ${encodedName}`,
    `NAME => '${toStringBinary(regionName)}'`,
    `STARTKEY => '${toStringBinary(startKey)}'`,
    `ENDKEY => '${toStringBinary(endKey)}'`,
    ...(offline ? ['OFFLINE => true'] : []),
    ...(split ? ['SPLIT => true'] : []),
  ];
  return `{${parts.join(', ')}}`;
}

/** `java.time.LocalDateTime.toString`, which omits trailing zero seconds and milliseconds. */
function localDateTime(ms: number): string {
  const date = new Date(ms);
  if (Number.isNaN(date.getTime())) return String(ms);
  return date.toISOString().replace(/(?::00)?\.000Z$|Z$/, '');
}

/** `2026-12-18 15:20:36 +0000` */
export function timeText(ms: number): string {
  return new Date(ms).toISOString().replace('T', ' ').replace(/\..*/, ' +0000');
}
