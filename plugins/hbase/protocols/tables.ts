/** Descriptors of tables, column families and namespaces. */

import type { TableName } from './regions.ts';

/** A column family. `values` has its attributes (`VERSIONS`, `TTL`, …) as strings, in insertion order. */
export interface ColumnFamilyDescriptor {
  readonly name: string;
  readonly values: Readonly<Record<string, string>>;
  /** `CONFIGURATION`: overrides of `hbase-site.xml` keys for this family. */
  readonly configuration: Readonly<Record<string, string>>;
}

export interface TableDescriptor {
  readonly tableName: TableName;
  /** Attributes such as `MAX_FILESIZE`, including those that the shell shows as `METADATA`. */
  readonly values: Readonly<Record<string, string>>;
  readonly families: readonly ColumnFamilyDescriptor[];
}

export interface NamespaceDescriptor {
  readonly name: string;
  readonly configuration: Readonly<Record<string, string>>;
}

/** `TableState.State`, indexed by the number that is stored in the `table:state` column. */
export const TABLE_STATES = ['ENABLED', 'DISABLED', 'DISABLING', 'ENABLING'] as const;
export type TableState = (typeof TABLE_STATES)[number];
