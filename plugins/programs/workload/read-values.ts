/** Finds the result of a read in a response that holds other data too. */

/** With `first-value`, this many numbers from there on belong to the workload. */
const VALUE_RANGE = 1_000_000;

/** A whole number, but not the digits after a decimal point. */
const INTEGER = /(?<!\d\.?)\d+/g;

/** Follows a path such as `data.value`. In an array, a name that is no index selects that field of each element. */
export function fieldAt(content: unknown, path: string): unknown {
  return path.split('.').reduce(childAt, content);
}

function childAt(holder: unknown, key: string): unknown {
  if (!Array.isArray(holder) || key in holder || /^\d+$/.test(key)) return Object(holder)[key];

  const children = holder.flatMap((element) => childAt(element, key) ?? []);
  return children.length === 0 && holder.length > 0 ? undefined : children;
}

/**
 * Returns the workload's values in a response of any shape, and ignores the rest, such as ids and seed data.
 *
 * A record may hold its value twice, as in `{ "ref": 7000001, "url": "/orders/7000001" }`, and that is no duplicate.
 * So only one field counts: the one with the most distinct values. Of several such fields, it is the one with the
 * fewest repetitions, since a record that is stored twice repeats its value in all of them.
 */
export function ownValuesIn(content: unknown, firstValue: number): number[] {
  const isOwn = (value: number) => value >= firstValue && value < firstValue + VALUE_RANGE;
  const valuesByField = new Map<string, number[]>();

  const visit = (node: unknown, field: string): void => {
    if (typeof node !== 'object' || node === null) {
      const values = (String(node).match(INTEGER) ?? []).map(Number).filter(isOwn);
      valuesByField.getOrInsert(field, []).push(...values);
      return;
    }
    // The indexes of a list, and the keys of an object that maps ids to records, name the same field. The columns of
    // a row do not.
    const isRow = field.endsWith('*');
    for (const [key, child] of Object.entries(node)) {
      const isId = /\d/.test(key) && (typeof child === 'object' || !isRow);
      visit(child, `${field}.${isId ? '*' : key}`);
    }
  };
  visit(content, '');

  const ranked = [...valuesByField.values()]
    .map((values) => ({ values, distinct: new Set(values).size }))
    .sort((a, b) => b.distinct - a.distinct || a.values.length - b.values.length);
  return ranked[0]?.values ?? [];
}
