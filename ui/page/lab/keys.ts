/** Splits terminal input into keystrokes. A paste has many keystrokes, and an escape sequence counts as one. */

// biome-ignore lint/suspicious/noControlCharactersInRegex: the sequences begin with Escape
const KEY = /\x1b(?:\[[0-9;]*[A-Za-z~]|O[A-Za-z]|[a-z])|\r\n|[\s\S]/gu;

export function splitKeys(data: string): string[] {
  return (data.match(KEY) ?? []).map((key) => (key === '\r\n' ? '\r' : key));
}
