/** The notice goes wherever Quorate goes. package.long.test.ts looks for it in the packed file. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const notice = readFileSync('NOTICE', 'utf8');

test('the notice names the simulated projects, and says that Quorate is not theirs', () => {
  for (const name of ['ZooKeeper', 'Hadoop', 'HBase']) expect(notice).toContain(`Apache ${name}`);
  expect(notice).toMatch(/not a product of The Apache Software\sFoundation/);
});

test('the package has the notice, and so does the file that pages carry', () => {
  expect(JSON.parse(readFileSync('package.json', 'utf8')).files).toContain('NOTICE');
  expect(readFileSync('dist/third-party.txt', 'utf8')).toContain(notice);
});
