/** Orders and numbers, against what OpenJDK 17 printed. */

import { describe, expect, it } from 'vitest';
import {
  concurrentMapOrder,
  doubleText,
  floatText,
  parseJavaLong,
} from '../../../../core/stdlib/java/index.ts';

describe('a ConcurrentHashMap', () => {
  it.each([
    [11, '7 3 4 0 5 6 9 2 8 1 10'],
    [12, '2 7 3 4 0 5 6 9 8 1 10 11'],
    [30, '27 28 22 25 24 13 21 4 5 6 12 23 26 29 14 16 17 2 7 3 0 9 20 8 19 10 1 18 15 11'],
    [
      60,
      '28 33 22 24 46 54 5 6 12 23 29 38 14 17 30 49 48 7 56 10 18 15 27 25 41 32 13 21 40 50 34 4 58 37 35 26 39 16 43 52 2 42 44 51 3 36 45 0 47 53 9 20 55 59 8 19 31 1 57 11',
    ],
  ])('a ConcurrentHashMap iterates over %i keys in the same order as Java', (count, order) => {
    const keys = Array.from({ length: count }, (_, at) => `key.${at * at * 7}`);
    const listed = concurrentMapOrder([...keys, ...keys]);
    expect(listed.map((key) => keys.indexOf(key)).join(' ')).toBe(order);
  });
});

describe('numbers', () => {
  it('doubles are formatted with a fraction, and with an exponent when very small or large', () => {
    const texts = [0, 5, -2.5, 0.001, 0.0005, 9_999_999, 12_345_678.5, 1 / 0].map(doubleText);
    expect(texts.join(' ')).toBe('0.0 5.0 -2.5 0.001 5.0E-4 9999999.0 1.23456785E7 Infinity');
    expect([1 / 3, 100, 1e10, Number.NaN].map(floatText).join(' ')).toBe(
      '0.33333334 100.0 1.0E10 NaN',
    );
  });

  it('numbers are parsed up to the largest long', () => {
    expect(parseJavaLong('+9223372036854775807')).toBe(2 ** 63);
    for (const text of ['9223372036854775808', '', ' 1', '1.0']) {
      expect(() => parseJavaLong(text)).toThrow(`For input string: "${text}"`);
    }
  });
});
