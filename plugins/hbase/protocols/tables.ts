/** Descriptors of tables, column families and namespaces. */

import type { TableName } from './regions.ts';

/** Attributes (`VERSIONS`, `TTL`, …) in the order in which they were set; all values are texts. */
export interface ColumnFamilyDescriptor {
  readonly name: string;
  readonly values: Readonly<Record<string, string>>;
  /** `CONFIGURATION`: keys of `hbase-site.xml` for this family. */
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

/** `TableState.State`, in the order of the numbers in `table:state`. */
export const TABLE_STATES = ['ENABLED', 'DISABLED', 'DISABLING', 'ENABLING'] as const;
export type TableState = (typeof TABLE_STATES)[number];
