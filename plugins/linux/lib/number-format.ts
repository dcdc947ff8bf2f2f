/** The numeric conversions of C's printf. They round the exact binary value, with ties to even, unlike `toFixed`. */

import { checkSizeLimit, NotModelled } from './errors.ts';

export interface Conversion {
  readonly flags: string;
  /** Negative for left alignment. */
  readonly width: number;
  readonly precision: number | undefined;
  readonly letter: string;
}

/** An exact magnitude, and its sign. */
export interface Fraction {
  readonly isNegative: boolean;
  readonly numerator: bigint;
  readonly denominator: bigint;
}

const RADIXES: Readonly<Record<string, number>> = { o: 8, x: 16, X: 16 };
const LONG_DOUBLE_BITS = 64;

/** Reads the parts of `%-8.2f`. `nextNumber` supplies the argument for a `*`. */
export function readConversion(parts: readonly (string | undefined)[], nextNumber: () => number) {
  const [flags = '', widthText = '', precisionText, letter = ''] = parts;
  const width = widthText === '*' ? nextNumber() : Number(widthText);
  const digits = precisionText === '*' ? nextNumber() : Number(precisionText ?? -1);

  checkSizeLimit('fieldWidth', Math.max(Math.abs(width), letter === 's' ? 0 : digits));
  if (/[efg]/i.test(letter) && digits > 100) throw new NotModelled('more than 100 decimal places');
  return { flags, width, precision: digits < 0 ? undefined : digits, letter } satisfies Conversion;
}

export function fractionOf(value: number): Fraction {
  if (!Number.isFinite(value)) throw new NotModelled('an infinite or undefined number');

  let scaled = Math.abs(value);
  let denominator = 1n;
  for (; !Number.isInteger(scaled); scaled *= 2) denominator *= 2n;
  const isNegative = value < 0 || Object.is(value, -0);
  return { isNegative, numerator: BigInt(scaled), denominator };
}

/** The `long double` nearest to `digits` × 10 ^ `exponent`, which is what bash and coreutils compute with. */
export function longDoubleOf(isNegative: boolean, digits: bigint, exponent: number): Fraction {
  const exact = scale({ isNegative, numerator: digits, denominator: 1n }, 10n, exponent);
  const estimate = exact.numerator.toString(2).length - exact.denominator.toString(2).length;

  let shift = LONG_DOUBLE_BITS - estimate;
  if (round(scale(exact, 2n, shift)) >> BigInt(LONG_DOUBLE_BITS) > 0n) shift -= 1;
  const mantissa = round(scale(exact, 2n, shift));
  return scale({ isNegative, numerator: mantissa, denominator: 1n }, 2n, -shift);
}

function scale(value: Fraction, base: bigint, exponent: number): Fraction {
  const factor = base ** BigInt(Math.abs(exponent));
  return exponent < 0
    ? { ...value, denominator: value.denominator * factor }
    : { ...value, numerator: value.numerator * factor };
}

function round({ numerator, denominator }: Fraction): bigint {
  const whole = numerator / denominator;
  const twiceTheRest = (numerator % denominator) * 2n;
  if (twiceTheRest === denominator) return whole + (whole % 2n);
  return twiceTheRest > denominator ? whole + 1n : whole;
}

/** `%d`, `%i`, `%u`, `%o`, `%x` and `%X`. */
export function formatInteger(value: bigint, conversion: Conversion): string {
  const { flags, precision, letter } = conversion;
  const isSigned = 'di'.includes(letter);
  const magnitude = isSigned && value < 0n ? -value : value;
  const written = (isSigned ? magnitude : BigInt.asUintN(64, value)).toString(RADIXES[letter]);
  const digits = (value === 0n ? '' : written).padStart(precision ?? 1, '0');

  let prefix = isSigned ? signOf(value < 0n, flags) : '';
  if (flags.includes('#') && /x/i.test(letter) && value !== 0n) prefix = '0x';
  if (flags.includes('#') && letter === 'o' && !digits.startsWith('0')) prefix = '0';

  // A precision sets the number of digits, which disables zero padding.
  const padding = precision === undefined ? flags : flags.replaceAll('0', '');
  return padNumber(prefix, digits, { ...conversion, flags: padding });
}

/** `%e`, `%f` and `%g`, in either case. */
export function formatFloat(value: Fraction, conversion: Conversion): string {
  const { flags, precision = 6, letter } = conversion;
  if (flags.includes('#')) throw new NotModelled(`conversion %#${letter}`);

  const style = { e: scientific, f: fixed, g: general }[letter.toLowerCase()]!;
  return padNumber(signOf(value.isNegative, flags), style(value, precision), conversion);
}

function fixed(value: Fraction, places: number): string {
  const digits = String(round(scale(value, 10n, places))).padStart(places + 1, '0');
  return places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`;
}

function scientific(value: Fraction, places: number): string {
  const exponent = exponentOf(value, places);
  const suffix = `e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
  return fixed(scale(value, 10n, -exponent), places) + suffix;
}

function general(value: Fraction, significant: number): string {
  const places = Math.max(0, significant - 1);
  const exponent = exponentOf(value, places);
  const isScientific = exponent < -4 || exponent > places;
  const text = isScientific ? scientific(value, places) : fixed(value, places - exponent);
  return text.includes('.') ? text.replace(/\.?0*(?=e|$)/, '') : text;
}

/** The power of ten of the first digit, after rounding to `places` further digits. */
function exponentOf(value: Fraction, places: number): number {
  if (value.numerator === 0n) return 0;

  let exponent = String(value.numerator).length - String(value.denominator).length - 1;
  while (String(round(scale(value, 10n, places - exponent))).length > places + 1) exponent += 1;
  return exponent;
}

function signOf(isNegative: boolean, flags: string): string {
  if (isNegative) return '-';
  return ['+', ' '].find((sign) => flags.includes(sign)) ?? '';
}

function padNumber(prefix: string, digits: string, conversion: Conversion): string {
  const { flags, width, letter } = conversion;
  const hasZeros = flags.includes('0') && !flags.includes('-');
  const text = prefix + (hasZeros ? digits.padStart(width - prefix.length, '0') : digits);
  return padText(/[A-Z]/.test(letter) ? text.toUpperCase() : text, conversion);
}

/** @param length of the text, in the unit in which the program counts */
export function padText(text: string, { flags, width }: Conversion, length = text.length): string {
  const padding = ' '.repeat(Math.max(0, Math.abs(width) - length));
  return flags.includes('-') || width < 0 ? text + padding : padding + text;
}
