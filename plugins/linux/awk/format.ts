/** awk's printf, and its conversion of numbers to text. */

import { NotModelled } from '../lib/errors.ts';
import {
  type Conversion,
  formatFloat,
  formatInteger,
  fractionOf,
  padText,
  readConversion,
} from '../lib/number-format.ts';
import { fatal, isNumeric, toNumber, type Value } from './values.ts';

const CONVERSION = /%([-+ 0#']*)(\*|\d*)(?:\.(\*|\d*))?l?(.?)/gs;

/** @param numberFormat the value of CONVFMT or OFMT */
export function toText(value: Value, numberFormat: string): string {
  if (typeof value !== 'number') return typeof value === 'string' ? value : value.text;
  if (Number.isSafeInteger(value)) return String(value);
  if (Number.isInteger(value)) return String(BigInt(value));
  return formatValues(numberFormat, [value], '%.6g');
}

export function formatValues(
  format: string,
  values: readonly Value[],
  numberFormat: string,
): string {
  const remaining = [...values];
  const next = (): Value => {
    if (remaining.length === 0) throw fatal('not enough arguments to satisfy format string');
    return remaining.shift()!;
  };

  return format.replace(CONVERSION, (whole, ...parts: string[]) => {
    const conversion = readConversion(parts, () => Math.trunc(toNumber(next())));
    if (conversion.letter === '%') return '%';
    if (/^[cdiouxXeEfFgGs]$/.test(conversion.letter))
      return convert(next(), conversion, numberFormat);

    // What is no conversion is printed as it stands, as in `printf "%d%\n"`.
    if (/[\w$]/.test(conversion.letter)) throw new NotModelled(`conversion ${whole}`);
    return whole;
  });
}

function convert(value: Value, conversion: Conversion, numberFormat: string): string {
  const { letter, precision } = conversion;
  if (letter === 'c' && isNumeric(value)) {
    const code = Math.trunc(toNumber(value));
    if (!(code >= 0 && code < 128)) throw new NotModelled(`%c of ${code}`);
    return padText(String.fromCharCode(code), conversion);
  }
  if (letter === 'c' || letter === 's') {
    const chars = [...toText(value, numberFormat)].slice(0, letter === 'c' ? 1 : precision);
    return padText(chars.join(''), conversion, chars.length);
  }

  const fraction = fractionOf(toNumber(value));
  if (/[efg]/i.test(letter)) return formatFloat(fraction, conversion);
  return formatInteger(BigInt(Math.trunc(toNumber(value))), conversion);
}
