/** The numbers of bc: exact decimals, which each operation truncates to a number of digits that POSIX prescribes. */

import { NotModelled } from '../lib/errors.ts';

/** The value is `units / 10 ** scale`. */
export interface Decimal {
  readonly units: bigint;
  readonly scale: number;
}

/** Ends the current line of the program. */
export class ArithmeticError extends Error {}

export const MAX_DIGITS = 20_000;

export function whole(value: number | boolean): Decimal {
  return { units: BigInt(value), scale: 0 };
}

export function parseDecimal(text: string): Decimal {
  const [integer = '', fraction = ''] = text.split('.');
  return { units: BigInt(integer + fraction), scale: fraction.length };
}

/** As bc prints it, without a zero before the point. */
export function formatDecimal({ units, scale }: Decimal): string {
  if (units === 0n || scale === 0) return String(units);

  const digits = digitsOf(units).padStart(scale, '0');
  return `${units < 0n ? '-' : ''}${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
}

export function digitsOf(units: bigint): string {
  return String(units).replace('-', '');
}

export function rescale({ units, scale }: Decimal, wanted: number): Decimal {
  const factor = 10n ** BigInt(Math.abs(wanted - scale));
  return { units: wanted >= scale ? units * factor : units / factor, scale: wanted };
}

export function negate({ units, scale }: Decimal): Decimal {
  return { units: -units, scale };
}

export function add(left: Decimal, right: Decimal): Decimal {
  const scale = Math.max(left.scale, right.scale);
  return { units: rescale(left, scale).units + rescale(right, scale).units, scale };
}

export function subtract(left: Decimal, right: Decimal): Decimal {
  return add(left, negate(right));
}

export function multiply(left: Decimal, right: Decimal, scale: number): Decimal {
  const exact = { units: left.units * right.units, scale: left.scale + right.scale };
  return rescale(exact, Math.min(exact.scale, Math.max(scale, left.scale, right.scale)));
}

export function divide(left: Decimal, right: Decimal, scale: number): Decimal {
  if (right.units === 0n) throw new ArithmeticError('Divide by zero');
  return { units: rescale(left, scale + right.scale).units / right.units, scale };
}

export function remainder(left: Decimal, right: Decimal, scale: number): Decimal {
  if (right.units === 0n) throw new ArithmeticError('Modulo by zero');
  return subtract(left, multiply(divide(left, right, scale), right, Infinity));
}

export function power(base: Decimal, exponent: Decimal, scale: number): Decimal {
  if (exponent.scale > 0) throw new NotModelled('an exponent with a fraction');
  const count = Math.abs(Number(exponent.units));
  if (count * Math.max(digitsOf(base.units).length, base.scale) > MAX_DIGITS) {
    throw new NotModelled(`more than ${MAX_DIGITS} digits`);
  }

  const exact = { units: base.units ** BigInt(count), scale: base.scale * count };
  if (exponent.units >= 0n)
    return rescale(exact, Math.min(exact.scale, Math.max(scale, base.scale)));
  if (base.units === 0n) throw new NotModelled('a negative power of zero');
  return divide(whole(1), exact, scale);
}

export function squareRoot(value: Decimal, leastScale: number): Decimal {
  if (value.units < 0n) throw new ArithmeticError('Square root of a negative number');
  if (value.units === 0n) return whole(0);
  if (subtract(value, whole(1)).units === 0n) return whole(1);

  // Newton's method, which descends to the root from above.
  const scale = Math.max(leastScale, value.scale);
  const square = rescale(value, 2 * scale).units;
  let root = 10n ** BigInt(Math.ceil(digitsOf(square).length / 2));
  while (root * root > square) root = (root + square / root) / 2n;
  return { units: root, scale };
}
