/** Finds the result of a read in a response that holds other data too. */

import { parseIfJson } from '../../../core/plugin/guest.ts';

/** With `first-value`, this many numbers from there on belong to the workload. */
const VALUE_RANGE = 1_000_000;

/** A whole number, but not the digits after a decimal point. */
const INTEGER = /(?<!\d\.?)\d+/g;

/** Stands for each element, in a path and in the name of a field. */
const EACH = '*';

export type FoundValues =
  | { readonly values: readonly number[] }
  /** The paths of the lists that have values. */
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
 * They must all be in one list, since nothing tells which of several holds the records: an audit log beside the orders
 * would hide the loss of one. Within that list, a record may have its value twice, as in
 * `{ "ref": 7000001, "url": "/orders/7000001" }`. So one field counts: that with the most distinct values, and of
 * several such fields, that with the fewest repetitions. A record that is stored twice repeats its value in all of them.
 */
export function findOwnValues(content: unknown, firstValue: number): FoundValues {
  const fields = [...valuesByField(content, firstValue)].map(([field, values]) => ({
    values,
    distinct: new Set(values).size,
    list: field.includes(EACH) ? field.slice(1, field.indexOf(`.${EACH}`)) : undefined,
  }));

  const inLists = fields.filter(({ list }) => list !== undefined);
  const lists = new Set(inLists.map(({ list }) => list!));
  if (lists.size > 1) return { rivals: [...lists] };

  const [best] = (lists.size > 0 ? inLists : fields).sort(
    (a, b) => b.distinct - a.distinct || a.values.length - b.values.length,
  );
  return { values: best?.values ?? [] };
}

/** A field has a name such as `.orders.*.ref`. */
function valuesByField(content: unknown, firstValue: number): Map<string, number[]> {
  const isOwn = (value: number) => value >= firstValue && value < firstValue + VALUE_RANGE;
  const found = new Map<string, number[]>();
  const collect = (text: unknown, field: string) => {
    for (const value of (String(text).match(INTEGER) ?? []).map(Number).filter(isOwn))
      found.getOrInsert(field, []).push(value);
  };

  const visit = (node: unknown, field: string): void => {
    if (typeof node !== 'object' || node === null) return collect(node, field);

    // The indexes of an array, and keys that are ids, name the same field. The columns of a row do not.
    const isRow = field.endsWith(EACH);
    for (const [key, child] of Object.entries(node)) {
      const isId = /\d/.test(key) && (typeof child === 'object' || !isRow);
      if (isId) collect(key, `${field}.${EACH} (key)`);
      visit(child, `${field}.${isId ? EACH : key}`);
    }
  };
  visit(content, '');
  return found;
}
