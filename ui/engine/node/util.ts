/** `stripVTControlCharacters` and a simple `format` of Node's `util`. */

import ansiRegex from 'ansi-regex';

const SEQUENCES = ansiRegex();

export function stripVTControlCharacters(text: string): string {
  return text.replace(SEQUENCES, '');
}

/** For `console.log` in plugins. Objects are written as JSON. */
export function format(template?: unknown, ...values: unknown[]): string {
  const fill = (specifier: string) => (values.length > 0 ? stringify(values.shift()) : specifier);
  const start =
    typeof template === 'string' ? template.replace(/%[sdifjoO]/g, fill) : stringify(template);
  return [start, ...values.map(stringify)].join(' ');
}

function stringify(value: unknown): string {
  if (typeof value !== 'object' || value instanceof Error) return String(value);
  try {
    return JSON.stringify(value, (_, item) => (typeof item === 'bigint' ? `${item}` : item));
  } catch {
    return String(value);
  }
}
