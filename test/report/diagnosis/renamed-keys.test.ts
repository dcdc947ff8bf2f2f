/** An edited file's properties get their current names. */

import { expect, test } from 'vitest';
import { writeHadoopXml } from '../../../core/stdlib/formats/hadoop-xml.ts';
import { keysIn } from '../../../report/diagnosis/causes/changes.ts';

test('a property that is named like a member of every object keeps its name', () => {
  const text = writeHadoopXml([
    ['old', '1'],
    ['constructor', '2'],
  ]);
  const keys = keysIn(text, {
    path: '/site.xml',
    format: 'hadoop-xml',
    keys: {},
    renamed: { old: 'new' },
  });
  expect([...keys!.keys()]).toEqual(['new', 'constructor']);
});
