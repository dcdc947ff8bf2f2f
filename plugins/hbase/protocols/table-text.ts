/** Formats table descriptors as `describe` and exceptions print them, and defines column family defaults. */

import { inHashOrder, javaHash } from '../../../core/stdlib/java/index.ts';
import type { ColumnFamilyDescriptor, TableDescriptor } from './tables.ts';

type Values = Readonly<Record<string, string>>;
type Entry = readonly [key: string, value: string];

/** `ColumnFamilyDescriptorBuilder.DEFAULT_VALUES` */
const FAMILY_DEFAULTS: Values = {
  INDEX_BLOCK_ENCODING: 'NONE',
  VERSIONS: '1',
  KEEP_DELETED_CELLS: 'FALSE',
  DATA_BLOCK_ENCODING: 'NONE',
  TTL: '2147483647',
  MIN_VERSIONS: '0',
  REPLICATION_SCOPE: '0',
  BLOOMFILTER: 'ROW',
  IN_MEMORY: 'false',
  COMPRESSION: 'NONE',
  BLOCKCACHE: 'true',
  BLOCKSIZE: '65536',
};
/** Table attributes that are printed at the top level. All other attributes go under `METADATA`. */
const TABLE_KEYWORDS = [
  'IS_META',
  'MAX_FILESIZE',
  'READONLY',
  'MEMSTORE_FLUSHSIZE',
  'DURABILITY',
  'REGION_REPLICATION',
  'PRIORITY',
];
const SIZES = ['BLOCKSIZE', 'MAX_FILESIZE', 'MEMSTORE_FLUSHSIZE'];
const FOREVER = 2 ** 31 - 1;

export function familyDescriptor(name: string, values: Values = {}): ColumnFamilyDescriptor {
  return { name, values: { ...FAMILY_DEFAULTS, ...values }, configuration: {} };
}

/** `{NAME => 'cf', INDEX_BLOCK_ENCODING => 'NONE', …}` */
export function familyText({ name, values, configuration }: ColumnFamilyDescriptor): string {
  const attributes = attributesText(
    inTableOrder(Object.entries(values)),
    Object.keys(FAMILY_DEFAULTS),
  );
  const settings = subset('CONFIGURATION', Object.entries(configuration));
  return `{${[`NAME => '${name}'`, ...attributes, ...settings].join(', ')}}`;
}

/** `toStringTableAttributes`: `t1, {TABLE_ATTRIBUTES => {MAX_FILESIZE => '134217728 B (128MB)'}}` */
export function tableAttributesText({ tableName, values }: TableDescriptor): string {
  return `${tableName}${tableValuesText(values)}`;
}

/** `TableDescriptor.toString` */
export function tableText({ tableName, values, families }: TableDescriptor): string {
  return [`'${tableName}'${tableValuesText(values)}`, ...families.map(familyText)].join(', ');
}

function tableValuesText(values: Values): string {
  const shown = Object.entries(values)
    .filter(([key, value]) => key !== 'IS_META' || value === 'true')
    .sort(([a], [b]) => (a < b ? -1 : 1));
  if (shown.length === 0) return '';
  return `, {TABLE_ATTRIBUTES => {${attributesText(shown, TABLE_KEYWORDS).join(', ')}}}`;
}

function attributesText(all: readonly Entry[], keywords: readonly string[]): readonly string[] {
  const isKeyword = ([key]: Entry) => keywords.includes(key);
  const named = all.filter(isKeyword).map(([key, value]) => `${key} => '${pretty(key, value)}'`);
  const others = all.filter((entry) => !isKeyword(entry));
  return [...named, ...subset('METADATA', others)];
}

function subset(name: string, entries: readonly Entry[]): readonly string[] {
  if (entries.length === 0) return [];
  return [`${name} => {${entries.map(([key, value]) => `'${key}' => '${value}'`).join(', ')}}`];
}

/** Sorts attributes as `describe` prints them: in the iteration order of a Java `HashMap` with 32 buckets. */
function inTableOrder(entries: readonly Entry[]): readonly Entry[] {
  return inHashOrder(entries, ([key]) => javaHash(key, 1), 32);
}

/** `PrettyPrinter.format` */
function pretty(key: string, value: string): string {
  if (key === 'TTL') return readableSeconds(Number(value));
  return SIZES.includes(key) ? readableBytes(Number(value)) : value;
}

/** Formats `86400 SECONDS (1 DAY)`. Copies a quirk of HBase: the number of minutes decides SECOND or SECONDS. */
function readableSeconds(seconds: number): string {
  if (seconds === FOREVER) return 'FOREVER';
  if (seconds < 60) return `${seconds} SECOND${seconds === 1 ? '' : 'S'}`;

  const minutes = Math.floor(seconds / 60) % 60;
  const days = Math.floor(seconds / 86_400);
  const hours = Math.floor(seconds / 3_600) % 24;
  const part = (count: number, unit: string, plural = count) =>
    count > 0 ? [`${count} ${unit}${plural === 1 ? '' : 'S'}`] : [];
  const texts = [
    ...part(days, 'DAY'),
    ...part(hours, 'HOUR'),
    ...part(minutes, 'MINUTE'),
    ...part(seconds % 60, 'SECOND', minutes),
  ];
  return `${seconds} SECONDS (${texts.join(' ')})`;
}

/** `134217728 B (128MB)` */
function readableBytes(bytes: number): string {
  if (bytes < 1_024) return `${bytes} B`;
  const counts = ['B', 'KB', 'MB', 'GB', 'TB'].map((unit, power) => {
    const count = Math.floor(bytes / 1_024 ** power);
    return [unit === 'TB' ? count : count % 1_024, unit] as const;
  });
  const shown = counts.filter(([count]) => count > 0).toReversed();
  return `${bytes} B (${shown.map(([count, unit]) => `${count}${unit}`).join(' ')})`;
}
