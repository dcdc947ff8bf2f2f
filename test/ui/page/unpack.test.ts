/** The encoding of the code in a page. */

import { expect, test } from 'vitest';
import { BASE91_DIGITS, encodeBase91 } from '../../../report/web/base91.ts';
import { decodeBase91 } from '../../../ui/page/unpack.ts';

test('base91 restores bytes of every length exactly', () => {
  // The padding repeats every 13 bytes.
  for (let length = 0; length <= 300; length++) {
    const mixed = Uint8Array.from({ length }, (_, at) => at * 167 + length);
    for (const bytes of [mixed, new Uint8Array(length), new Uint8Array(length).fill(255)])
      expect(decodeBase91(encodeBase91(bytes))).toEqual(bytes);
  }
});

test('base91 has only printable digits, and none that can end a script element', () => {
  expect(new Set(BASE91_DIGITS).size).toBe(91);
  expect(BASE91_DIGITS).toMatch(/^[!-;=-~]{91}$/);
});
