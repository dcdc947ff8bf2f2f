/** The values of awk, which convert freely between strings and numbers. */

import { remembered } from '../../../core/plugin/index.ts';
import { translateRegex } from '../lib/posix-regex.ts';

/** A field stays a string, but is compared as a number if it looks like one. */
export type Value = string | number;

const NUMBER = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/;

export function toNumber(value: Value): number {
  return typeof value === 'number' ? value : Number(NUMBER.exec(value)?.[0] ?? 0);
}

export function toText(value: Value): string {
  if (typeof value === 'string' || Number.isInteger(value)) return String(value);
  return String(Number(value.toPrecision(6)));
}

export function calculate(a: number, operator: string, b: number): number {
  if (operator === '+') return a + b;
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  if (operator === '^') return a ** b;
  return operator === '/' ? a / b : a % b;
}

export function looksNumeric(value: Value): boolean {
  return (
    typeof value === 'number' ||
    (value.trim() !== '' && NUMBER.exec(value)?.[0] === value.trimEnd())
  );
}

export const compileAwkRegex = remembered((pattern: string): RegExp => {
  // Unlike grep, awk knows the escapes of control characters, also in brackets, and its dot matches a line end.
  const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };
  const written = pattern.replace(/\\(.)/g, (whole, letter) => controls[letter] ?? whole);
  return new RegExp(translateRegex(written, 'extended'), 'su');
});
