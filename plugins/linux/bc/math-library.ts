/** The logarithm and the exponential function of `bc -l`, truncated to the scale. */

import { NotModelled } from '../lib/errors.ts';
import { type Decimal, digitsOf, divide, rescale, whole } from './decimal.ts';

/** They absorb the truncation of each term of a series. */
const GUARD_DIGITS = 30;
const MAX_SCALE = 1_000;
const MAX_EXPONENT = 1_000;

export function logarithm(value: Decimal, scale: number): Decimal {
  checkScale(scale);
  // bc has no error for this, and returns a large negative number.
  if (value.units <= 0n) return rescale({ units: 1n - 10n ** BigInt(scale), scale: 0 }, scale);

  // The value is `units / divisor * 2 ** doublings`, with a quotient between 1/2 and 2.
  const precision = scale + GUARD_DIGITS;
  const divisor = 10n ** BigInt(value.scale);
  const doublings = BigInt(value.units.toString(2).length - divisor.toString(2).length);
  const reduced =
    doublings < 0n
      ? logarithmOfRatio(value.units << -doublings, divisor, precision)
      : logarithmOfRatio(value.units, divisor << doublings, precision);

  const units = reduced + doublings * logarithmOfRatio(2n, 1n, precision);
  return rescale({ units, scale: precision }, scale);
}

/** Sums 2 (y + y³/3 + y⁵/5 + …) for y = (a − b) / (a + b). @returns units of `precision` digits */
function logarithmOfRatio(a: bigint, b: bigint, precision: number): bigint {
  let sum = 0n;
  let power = (2n * 10n ** BigInt(precision) * (a - b)) / (a + b);
  for (let odd = 1n; power !== 0n; odd += 2n) {
    sum += power / odd;
    power = (power * (a - b) ** 2n) / (a + b) ** 2n;
  }
  return sum;
}

/** Sums 1 + x + x²/2 + … for the absolute value, so that no terms cancel. */
export function exponential(value: Decimal, scale: number): Decimal {
  checkScale(scale);
  const wholePart = Number(digitsOf(rescale(value, 0).units));
  if (wholePart > MAX_EXPONENT) throw new NotModelled(`an exponent above ${MAX_EXPONENT}`);

  const precision = scale + wholePart + GUARD_DIGITS;
  const [size, divisor] = [BigInt(digitsOf(value.units)), 10n ** BigInt(value.scale)];
  let units = 0n;
  let term = 10n ** BigInt(precision);
  for (let count = 1n; term !== 0n; count++) {
    units += term;
    term = (term * size) / (divisor * count);
  }

  const sum = { units, scale: precision };
  return value.units < 0n ? divide(whole(1), sum, scale) : rescale(sum, scale);
}

function checkScale(scale: number): void {
  if (scale > MAX_SCALE) throw new NotModelled(`the math library at a scale above ${MAX_SCALE}`);
}
