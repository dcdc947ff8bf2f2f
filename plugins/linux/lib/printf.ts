/** The output of `echo` and `printf`, for the builtins and the programs. */

import {
  type ExpandedEscapes,
  expandEscapes,
  joinRawBytes,
  readEscape,
  splitIntoBytes,
} from '../../../core/plugin/internal.ts';
import { NotModelled } from './errors.ts';
import {
  type Conversion,
  type Fraction,
  formatFloat,
  formatInteger,
  fractionOf,
  longDoubleOf,
  padText,
  readConversion,
} from './number-format.ts';

export function echoText(args: readonly string[]): string {
  let first = 0;
  let newline = true;
  let escapes = false;
  for (; /^-[neE]+$/.test(args[first] ?? ''); first += 1) {
    for (const letter of (args[first] ?? '').slice(1)) {
      if (letter === 'n') newline = false;
      else escapes = letter === 'e';
    }
  }

  const text = args.slice(first).join(' ');
  const end = newline ? '\n' : '';
  if (!escapes) return text + end;

  const expanded = expandEscapes(text, 'echo');
  return expanded.stopped ? expanded.text : expanded.text + end;
}

export interface PrintfOutput {
  readonly text: string;
  /** Error messages, without the command-name prefix. */
  readonly errors: readonly string[];
}

const CONVERSION = /%([-+ 0#']*)(\*|\d+)?(?:\.(\*|\d*))?l*([a-zA-Z%]|\([^)]*\)T)/y;

/** For `%(…)T`, which only the builtin has. -1 seconds means now. */
type TimeFormatter = (format: string, seconds: number) => string;

/** Repeats the format until all arguments are used. @throws NotModelled */
export function formatPrintf(
  format: string,
  args: readonly string[],
  formatTime?: TimeFormatter,
): PrintfOutput {
  const errors: string[] = [];
  const left = [...args];

  let text = '';
  do {
    const before = left.length;
    const turn = formatOnce(format, left, errors, formatTime);
    text += turn.text;
    if (turn.stopped || left.length === before) break;
  } while (left.length > 0);
  return { text: joinRawBytes(text), errors };
}

/** `stopped` is true after `\c`, which ends all output. */
function formatOnce(
  format: string,
  args: string[],
  errors: string[],
  formatTime?: TimeFormatter,
): ExpandedEscapes {
  let text = '';
  let position = 0;
  while (position < format.length) {
    const char = format[position] ?? '';
    if (char === '\\') {
      if (format[position + 1] === 'c') return { text, stopped: true };
      const found = readEscape(format, position + 1, 'printf');
      text += found.text;
      position = found.end;
      continue;
    }

    if (char !== '%') {
      text += char;
      position += 1;
      continue;
    }

    CONVERSION.lastIndex = position;
    const found = CONVERSION.exec(format);
    if (!found) throw new NotModelled(`conversion ${format.slice(position)}`);

    const [whole, ...parts] = found;
    position += whole.length;

    const conversion = readConversion(parts, () => Number(integer(args.shift() ?? '', errors)));
    const converted = convertNext(conversion, args, errors, formatTime);
    text += converted.text;
    if (converted.stopped) return { text, stopped: true };
  }

  return { text, stopped: false };
}

/** Takes the argument of a conversion from `args`. */
function convertNext(
  conversion: Conversion,
  args: string[],
  errors: string[],
  formatTime?: TimeFormatter,
): ExpandedEscapes {
  const { letter } = conversion;
  if (letter === '%') return { text: '%', stopped: false };

  const argument = args.shift();
  if (letter.startsWith('(')) {
    if (!formatTime) throw new NotModelled(`conversion %${letter}`);
    const time = formatTime(letter.slice(1, -2), Number(integer(argument ?? '-1', errors)));
    return { text: convert({ ...conversion, letter: 's' }, time, errors), stopped: false };
  }

  const escaped = letter === 'b' ? expandEscapes(argument ?? '', 'argument') : undefined;
  if (escaped?.stopped) return escaped;
  return { text: convert(conversion, escaped?.text ?? argument ?? '', errors), stopped: false };
}

function convert(conversion: Conversion, argument: string, errors: string[]): string {
  const { letter, precision } = conversion;
  if (/[diouxX]/.test(letter)) return formatInteger(integer(argument, errors), conversion);
  if (/[efg]/i.test(letter)) return formatFloat(float(argument, errors), conversion);
  if (!'sbcq'.includes(letter)) throw new NotModelled(`conversion %${letter}`);

  const text = (letter === 'q' ? reusable(argument) : argument).slice(
    0,
    letter === 'c' ? 1 : precision,
  );
  // The width counts bytes.
  return padText(
    text,
    conversion,
    conversion.width === 0 ? 0 : new TextEncoder().encode(text).length,
  );
}

/** `%q`: the text as a word that bash reads back. */
function reusable(text: string): string {
  if (text === '') return "''";
  return ansiQuoted(text) ?? text.replace(/[ !"$&'()*,;<>?[\\\]^`{|}]|^[#~]/g, '\\$&');
}

/** The text as `$'…'`; undefined if all its characters are printable. */
export function ansiQuoted(text: string): string | undefined {
  if (!/[\p{Cc}\p{Cs}]/u.test(text)) return undefined;

  const octal = (byte: string) => `\\${(byte.charCodeAt(0) & 0xff).toString(8).padStart(3, '0')}`;
  const escaped = text.replace(/['\\]/g, '\\$&').replace(/[\p{Cc}\p{Cs}]/gu, (char) => {
    const letter = 'abtnvfrE'['\x07\b\t\n\v\f\r\x1b'.indexOf(char)];
    return letter ? `\\${letter}` : Array.from(splitIntoBytes(char), octal).join('');
  });
  return `$'${escaped}'`;
}

function integer(text: string, errors: string[]): bigint {
  if (/^["']/.test(text)) return BigInt(text.codePointAt(1) ?? 0);

  const [read = '', sign, digits = '0'] =
    /^\s*([+-]?)(0[xX][0-9a-fA-F]+|0[0-7]*|[1-9]\d*)/.exec(text) ?? [];
  if (read !== text) errors.push(`${text}: invalid number`);
  const value = BigInt(digits.replace(/^0(?=[0-7])/, '0o'));
  if (value >= 2n ** 63n) throw new NotModelled(`the number ${text}`);
  return sign === '-' ? -value : value;
}

function float(text: string, errors: string[]): Fraction {
  if (/^["']./.test(text)) return fractionOf(text.codePointAt(1)!);
  if (/^0x[\da-f]+$/i.test(text)) return longDoubleOf(false, BigInt(text), 0);
  if (/^\s*[+-]?(0x|inf|nan)|e[+-]?\d{4}/i.test(text)) throw new NotModelled(`the number ${text}`);

  const [read = '', sign, whole = '', decimals = '', exponent = '0'] =
    /^\s*([+-]?)(?=\.?\d)(\d*)\.?(\d*)(?:e([+-]?\d+))?/i.exec(text) ?? [];
  if (read !== text) errors.push(`${text}: invalid number`);
  return longDoubleOf(sign === '-', BigInt(whole + decimals), Number(exponent) - decimals.length);
}
