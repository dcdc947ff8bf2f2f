/** Parses and compares values like coreutils and bash. */

/** An integer with an optional sign; undefined for other text. */
export function parseShellInteger(text: string): number | undefined {
  return /^\s*[+-]?\d+\s*$/.test(text) ? Number(text) : undefined;
}

type Ordered = string | number | bigint;

export function compare<T extends Ordered>(a: T, b: T): number {
  return a < b ? -1 : Number(a > b);
}

/** The comparison operators of `test`, `expr`, awk and shell arithmetic. */
export const COMPARISONS: Readonly<Record<string, <T extends Ordered>(a: T, b: T) => boolean>> = {
  '=': (a, b) => compare(a, b) === 0,
  '==': (a, b) => compare(a, b) === 0,
  '!=': (a, b) => compare(a, b) !== 0,
  '<': (a, b) => compare(a, b) < 0,
  '<=': (a, b) => compare(a, b) <= 0,
  '>': (a, b) => compare(a, b) > 0,
  '>=': (a, b) => compare(a, b) >= 0,
};
