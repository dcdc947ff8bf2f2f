/** Reads arguments of commands, with the errors of the real shell. */

import { type Bytes, textOfBytes } from '../protocols/bytes.ts';
import type { Column } from '../protocols/cells.ts';
import { illegalNameReason, tableParts } from '../protocols/names.ts';
import type { TableName } from '../protocols/regions.ts';
import { notModelled, RubyError } from './ruby/errors.ts';
import { type Hash, inspect, isHash, isList, toBytes, type Value } from './ruby/values.ts';

export function argumentError(message: string): RubyError {
  return new RubyError('ArgumentError', message);
}

/** @throws RubyError ArgumentError if the value is not a legal table name */
export function tableName(value: Value | undefined): TableName {
  if (typeof value !== 'string') throw argumentError('Table name must be of type String');
  const name = textOfBytes(value);
  const [namespace, qualifier] = tableParts(name);
  if (namespace === '') throw argumentError('Namespace name must not be empty');
  if (qualifier === '') throw argumentError('Table qualifier must not be empty');
  const problem = illegalNameReason('User-space table', qualifier);
  if (problem) throw argumentError(problem);
  return name;
}

/** Reads the options at the end of a command: `{LIMIT => 5}`, or `LIMIT => 5` without braces. */
export function optionsArgument(value: Value | undefined): Hash {
  if (value === undefined || value === null) return new Map();
  if (isHash(value)) return value;
  throw argumentError(`${inspect(value)} is not a Hash of options such as {LIMIT => 5}`);
}

export function integer(value: Value | undefined, name: string): number {
  // Strings of digits count as numbers, as with `to_i` and `valueOf`.
  const digits = typeof value === 'string' && /^-?\d+$/.test(value);
  if (typeof value === 'bigint' || digits) return Number(value);
  throw argumentError(`${name} must be an integer, but is ${inspect(value ?? null)}`);
}

/** Parses an argument as a Java `long`. */
export function long(value: Value | undefined, name: string): bigint {
  if (typeof value !== 'bigint') return BigInt(integer(value, name));
  if (BigInt.asIntN(64, value) === value) return value;
  throw new RubyError('RangeError', "bignum too big to convert into `long'");
}

export function isTrue(value: Value | undefined): boolean {
  return value === true || (typeof value === 'string' && value.toLowerCase() === 'true');
}

/** Refuses options that change the result in a way that is not modelled. */
export function refuseOptions(options: Hash, names: readonly string[]): void {
  const refused = names.find((name) => options.has(name));
  if (refused) throw notModelled(`The option ${refused} is`);
}

/** A column with the conversion of its values, as in `cf:n:toLong`. */
export interface ShownColumn extends Column {
  readonly conversion?: string;
}

export function columnArgument(value: Value): ShownColumn {
  const [family = '', qualifier, conversion] = toBytes(value).split(':');
  return {
    family,
    ...(qualifier !== undefined && { qualifier }),
    ...(conversion !== undefined && { conversion }),
  };
}

/** Reads a column to write. A family without a qualifier means the empty qualifier. */
export function cellColumn(value: Value | undefined): Required<Column> {
  const { family, qualifier = '' } = columnArgument(value ?? null);
  return { family, qualifier };
}

/** Reads `COLUMNS`, which is a string or a list: `COLUMNS => ['cf:a', 'cf:b']`. */
export function columnsOption(options: Hash): readonly ShownColumn[] {
  const written = options.get('COLUMNS') ?? options.get('COLUMN');
  if (written === undefined || written === null) return [];
  if (typeof written === 'string') return [columnArgument(written)];
  if (isList(written)) return written.map(columnArgument);
  throw argumentError('COLUMNS must be specified as a String or an Array');
}

/** `Bytes.toBytesBinary`: decodes escapes such as `\x00`, which the shell uses when it prints row keys. */
export function fromStringBinary(value: Value): Bytes {
  return toBytes(value).replace(/\\x([\da-fA-F]{2})/g, (_escape, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

export function bytesArgument(value: Value | undefined): Bytes {
  return toBytes(value ?? null);
}
