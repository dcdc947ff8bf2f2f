import { expect, test } from 'vitest';
import { decodeFieldName } from '../../../../core/simulator/kernel/utf8.ts';

test('field names that share a slot of the cache stay distinct', () => {
  for (const name of ['abcde', 'aXcde', 'abcXe', 'abcde', 'abcde', '', '名字', 'x'.repeat(99)]) {
    const bytes = Buffer.from(`<${name}>`);
    expect(decodeFieldName(bytes, 1, bytes.length - 1)).toBe(name);
  }
});
