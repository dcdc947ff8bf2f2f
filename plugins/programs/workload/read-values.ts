/** Finds the result of a read in a response that holds other data too. */

import { parseIfJson } from '../../../core/plugin/guest.ts';

/** With `first-value`, this many numbers from there on belong to the workload. */
const VALUE_RANGE = 1_000_000;

/** A whole number, but not the digits after a decimal point. */
const INTEGER = /(?<!\d\.?)\d+/g;

/** A UUID or a hash, whose digits could be taken for a value. */
const HEX_ID = /\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b(?=\d*[a-f])[\da-f]{8,}\b/gi;

/** Stands for each element, in a path and in the name of a field. */
const EACH = '*';

export type FoundValues =
  | { readonly values: readonly number[] }
  /** The paths at which the values may be. */
  | { readonly rivals: readonly string[] };

/** Follows a path such as `data.value`. In an array, a name that is no index selects that field of each element. */
export function fieldAt(content: unknown, path: string): unknown {
  return path.split('.').reduce(childAt, content);
}

function childAt(holder: unknown, key: string): unknown {
  if (key === EACH && !(key in Object(holder)))
    return typeof holder === 'object' && holder ? Object.values(holder).flat() : undefined;
  if (!Array.isArray(holder) || key in holder || /^\d+$/.test(key)) return Object(holder)[key];

  const children = holder.flatMap((element) => childAt(element, key) ?? []);
  return children.length === 0 && holder.length > 0 ? undefined : children;
}

/** Reads JSON, JSON lines or other text. Undefined for truncated JSON, whose missing values would count as lost. */
export function parseRecords(text: string): unknown {
  const content = parseIfJson(text);
  if (typeof content !== 'string' || !/^[[{]/.test(content)) return content;

  const records = content.split(/\s*\n\s*/).map(parseIfJson);
  return records.every((record) => typeof record === 'object') ? records : undefined;
}

/**
 * Returns the workload's values in a response, and ignores the rest, such as ids and seed data.
 *
 * The response must have only one list, since nothing tells which of several holds the records: an audit log beside the orders
 * would hide the loss of one. A record may have its value in several fields, as in
 * `{ "ref": 7000001, "url": "/orders/7000001" }`, if those agree. Beside a list, a field such as `latest` is ignored.
 */
export function findOwnValues(content: unknown, firstValue: number): FoundValues {
  const { valuesByField, lists } = scan(content, firstValue);
  const all = [...valuesByField].map(([name, values]) => ({ name, values }));
  const inLists = all.filter(({ name }) => name.includes(EACH));
  const fields = inLists.length > 0 ? inLists : all;
  if (!fields[0]) return { values: [] };

  const listOf = (field: string) => field.slice(0, field.lastIndexOf(EACH) + 1);
  const doAgree = new Set(fields.map(({ name, values }) => `${listOf(name)} ${values}`)).size === 1;
  if (!doAgree) return { rivals: fields.map(({ name }) => pathOf(name)) };

  // A list without any value may be the one that has lost them all.
  const { name, values } = fields[0];
  const isNested = (list: string) => name.startsWith(list) || list.startsWith(listOf(name) || name);
  const others = [...lists].filter((list) => !isNested(list));
  return others.length === 0 ? { values } : { rivals: [name, ...others].map(pathOf) };
}

/** Returns `orders.ref` for `.orders.*.ref`. */
function pathOf(field: string): string {
  return field.replaceAll(`.${EACH}`, '').slice(1);
}

/** A field has a name such as `.orders.*.ref`, and a list one such as `.orders.*`. */
function scan(content: unknown, firstValue: number) {
  const isOwn = (value: number) => value >= firstValue && value < firstValue + VALUE_RANGE;
  const valuesByField = new Map<string, number[]>();
  const lists = new Set<string>();
  const collect = (text: unknown, field: string) => {
    const numbers = String(text).replace(HEX_ID, ' ').match(INTEGER) ?? [];
    const values = numbers.map(Number).filter(isOwn);
    // A record's text may mention its value twice.
    for (const value of field.includes(EACH) ? new Set(values) : values)
      valuesByField.getOrInsert(field, []).push(value);
  };

  const visit = (node: unknown, field: string): void => {
    if (typeof node !== 'object' || node === null) return collect(node, field);

    const isList = holdsRecords(node, field);
    if (isList) lists.add(`${field}.${EACH}`);
    for (const [key, child] of Object.entries(node)) {
      if (isList) collect(key, `${field}.${EACH} (keys)`);
      visit(child, `${field}.${isList ? EACH : key}`);
    }
  };
  visit(content, '');
  return { valuesByField, lists };
}

/** Whether it is an array or an object whose keys are ids, and not one record, such as a row with its columns. */
function holdsRecords(node: object, field: string): boolean {
  const entries = Object.entries(node);
  const isRecord = field.endsWith(EACH) && entries.some(([, child]) => typeof child !== 'object');
  if (isRecord || Array.isArray(node)) return !isRecord;

  const ids = entries.filter(([key, child]) => /\d/.test(key) && !Array.isArray(child));
  return 2 * ids.length >= entries.length;
}
