/** Which files of a build count as the entry files of a release. */

import { expect, test } from 'vitest';
import { entryFilesIn } from '../../tools/release/entry-files.ts';
import { folderWith } from '../features/import/support.ts';

test('the bytecode that earlier runs have cached is not an entry file', () => {
  const build = folderWith({ 'core/plugin/index.js': '', 'bytecode/v20/main.cjs/action.cjs': '' });
  expect(entryFilesIn(build)).toEqual(['core/plugin/index.js']);
});
