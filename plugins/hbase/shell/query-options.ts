/** Turns the options of `get`, `scan` and `count` into a query. */

import { getRow, scanRows } from '../client/operations.ts';
import type { Bytes } from '../protocols/bytes.ts';
import type { Get, Query, Scan } from '../protocols/cells.ts';
import { RowFilter } from '../protocols/row-filter.ts';
import {
  argumentError,
  bytesArgument,
  columnsOption,
  integer,
  isTrue,
  refuseOptions,
} from './arguments.ts';
import { notModelled } from './ruby/errors.ts';
import { type Hash, isList } from './ruby/values.ts';

/** Refused options: not modelled, but they would change the result. Speed hints such as `CACHE` are ignored. */
const REFUSED = [
  'ATTRIBUTES',
  'AUTHORIZATIONS',
  'CONSISTENCY',
  'REGION_REPLICA_ID',
  'ISOLATION_LEVEL',
  'ALLOW_PARTIAL_RESULTS',
  'BATCH',
  'METRICS',
  'ALL_METRICS',
  'FORMATTER',
  'FORMATTER_CLASS',
];

function queryOf(options: Hash): Query {
  refuseOptions(options, REFUSED);
  const columns = columnsOption(options).map(({ conversion: _shown, ...column }) => column);
  const versions = options.get('VERSIONS');
  const timeRange = timeRangeOf(options);
  const filter = options.get('FILTER') ?? '';
  if (typeof filter !== 'string') throw notModelled('A FILTER that is no text is');

  // Validates the filter on the client, as the real HBase does, so that a syntax error never reaches a server.
  if (filter !== '') new RowFilter(filter);
  return {
    columns,
    maxVersions: versions === undefined ? 1 : integer(versions, 'VERSIONS'),
    ...(timeRange && { timeRange }),
    ...(filter !== '' && { filter }),
  };
}

export function getFromOptions(row: Bytes, options: Hash): Get {
  return getRow(row, queryOf(options));
}

export function scanFromOptions(options: Hash): Scan {
  const prefix = options.get('ROWPREFIXFILTER');
  const startRow = bytesArgument(prefix ?? options.get('STARTROW'));
  const stopRow = prefix ? behindPrefix(startRow) : bytesArgument(options.get('STOPROW'));
  const reversed = isTrue(options.get('REVERSED'));
  const raw = isTrue(options.get('RAW'));
  return scanRows({ ...queryOf(options), startRow, stopRow, reversed, raw });
}

function timeRangeOf(options: Hash): readonly [number, number] | undefined {
  const timestamp = options.get('TIMESTAMP');
  if (timestamp !== undefined) {
    const at = integer(timestamp, 'TIMESTAMP');
    return [at, at + 1];
  }
  const range = options.get('TIMERANGE');
  if (!isList(range)) return undefined;
  const [from, to] = [integer(range[0], 'TIMERANGE'), integer(range[1], 'TIMERANGE')];
  if (from <= to) return [from, to];
  throw argumentError('maxStamp is smaller than minStamp');
}

/** `Scan.setRowPrefixFilter`: the first key after all keys with the prefix. */
function behindPrefix(prefix: Bytes): Bytes {
  const significant = prefix.replace(/\xff+$/, '');
  const last = significant.length - 1;
  if (last < 0) return '';
  return significant.slice(0, last) + String.fromCharCode(significant.charCodeAt(last) + 1);
}
