/** The headers of rules name the files that decide for them. */

import { existsSync, readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

const PATH = /\b(?:core|features|plugins)\/[\w/-]+\.ts/g;

test('the files that a rule names exist', () => {
  const named = globSync('{core,features,plugins}/**/rules/**/*.ts').flatMap((file) => {
    const [header = ''] = readFileSync(file, 'utf8').split('*/');
    return header.match(PATH) ?? [];
  });

  expect(named).toContain('core/scenario/validate/single-braces.ts');
  expect(named.filter((path) => !existsSync(path))).toEqual([]);
});
