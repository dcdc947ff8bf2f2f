/** Who is blamed for a high load during a real run. */

import { expect, test } from 'vitest';
import { attributeLoad } from '../../../features/compare/load.ts';

test.each([
  [7, 1, []],
  [8, 0.1, ['ownLoad']],
  [8, 0.9, ['overload']],
])(
  'a load of %d on two cores, with other programs using %d of them, is %j',
  (load, share, kinds) => {
    expect(Object.keys(attributeLoad({ load, cores: 2 }, share))).toEqual(kinds);
  },
);
