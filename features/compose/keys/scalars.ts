/** Compose's booleans, sizes and file modes. */

import type { ComposeField } from '../fields/field.ts';

const SIZE = /^(\d+(?:\.\d+)?) ?([kmgt]?)i?b?$/i;
const SIZE_PREFIXES = ['', 'k', 'm', 'g', 't'];

export function isTrue({ text }: ComposeField): boolean {
  return /^(true|y|yes|on)$/i.test(text ?? '');
}

/** Reads `64m`, `1gb` or a number of bytes. */
export function bytesOf({ text }: ComposeField): number | undefined {
  const [, count, prefix = ''] = SIZE.exec(text ?? '') ?? [];
  return count === undefined
    ? undefined
    : Math.floor(Number(count) * 1_024 ** SIZE_PREFIXES.indexOf(prefix.toLowerCase()));
}

/** A string is octal. So is a number that begins with `0` or `0o`, whereas `288` is decimal. */
export function modeOf({ text, definitions }: ComposeField): number | undefined {
  if (!text) return undefined;
  const isDecimal =
    definitions.at(-1)!.value.isPlain && /^[1-9]\d*$/.test(definitions.at(-1)!.value.text ?? '');
  return Number.parseInt(text.replace(/^0o/, ''), isDecimal ? 10 : 8);
}
