/** The text in which a page carries its compressed parts. */

import { array, assert, constant, nat, oneof, property } from 'fast-check';
import { expect, test } from 'vitest';
import { toDenseText } from '../../core/report/web/dense-text.ts';
import { fromDenseText } from '../support/web-page.ts';

test('any bytes come back, from text without white space or markup', () => {
  const bytes = array(oneof(nat(255), constant(255), constant(0)), { maxLength: 40, size: 'max' });
  assert(
    property(bytes, (values) => {
      const text = toDenseText(Buffer.from(values));
      expect([...fromDenseText(text)]).toEqual(values);
      expect(text).not.toMatch(/[\s<\0]/);
    }),
    { seed: 1, numRuns: 300, examples: [[Array(13).fill(255)]] },
  );
});
