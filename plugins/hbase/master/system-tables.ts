/** Descriptors of the tables that a new cluster creates for itself. */

import { familyDescriptor } from '../protocols/table-text.ts';
import type { TableDescriptor } from '../protocols/tables.ts';

export const NAMESPACE_TABLE = 'hbase:namespace';

/** Attributes that the master adds to each new table. */
export const TABLE_VALUES: Readonly<Record<string, string>> = {
  IS_META: 'false',
  'hbase.store.file-tracker.impl': 'DEFAULT',
};

const META_FAMILY_VALUES = {
  DATA_BLOCK_ENCODING: 'ROW_INDEX_V1',
  BLOOMFILTER: 'ROWCOL',
  IN_MEMORY: 'true',
};

export const META_DESCRIPTOR: TableDescriptor = {
  tableName: 'hbase:meta',
  values: { ...TABLE_VALUES, IS_META: 'true' },
  families: [
    familyDescriptor('info', { ...META_FAMILY_VALUES, VERSIONS: '3', BLOCKSIZE: '8192' }),
    familyDescriptor('rep_barrier', { ...META_FAMILY_VALUES, VERSIONS: '2147483647' }),
    familyDescriptor('table', { ...META_FAMILY_VALUES, VERSIONS: '3', BLOCKSIZE: '8192' }),
  ],
};

export const NAMESPACE_DESCRIPTOR: TableDescriptor = {
  tableName: NAMESPACE_TABLE,
  values: TABLE_VALUES,
  families: [familyDescriptor('info', { VERSIONS: '10', IN_MEMORY: 'true', BLOCKSIZE: '8192' })],
};
