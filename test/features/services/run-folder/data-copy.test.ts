/** What is kept of a data directory. */

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, symlinkSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { copyData } from '../../../../features/services/run-folder/data-copy.ts';
import { project } from '../../../plugins/node/support.ts';
import { tempProject } from '../../../support/temp-project.ts';

const unixTest = test.skipIf(process.platform === 'win32');

unixTest('a copy counts no zeros, and names what it leaves out', () => {
  const source = project({
    large: 'x'.repeat(300_000),
    preallocated: `head${'\0'.repeat(1_000_000)}tail`,
    sparse: '',
    straddling: `${'x'.repeat(65_533)}MadeUp4711`,
    'user-MadeUp4711': '',
  });
  truncateSync(join(source, 'sparse'), 5_000_000);
  symlinkSync(project({ outside: 'private' }), join(source, 'link'));
  execFileSync('mkfifo', [join(source, 'pipe')]);
  const target = join(project({}), 'copy');

  const omitted = copyData(source, target, { secrets: ['MadeUp4711'] }, 200_000);

  expect(Object.fromEntries(omitted.map(({ path, why }) => [path, why]))).toEqual({
    large: 'it exceeds the size limit',
    link: 'it is a symbolic link',
    pipe: 'it is a socket, pipe or device',
    straddling: 'it contains a secret',
    'user-MadeUp4711': 'its name contains a secret',
  });
  expect(readdirSync(target)).toEqual(['package.json', 'preallocated', 'sparse']);
  expect(statSync(join(target, 'sparse')).size).toBe(5_000_000);
  const [original, copy] = [source, target].map((root) => readFileSync(join(root, 'preallocated')));
  expect(copy!.equals(original!)).toBe(true);
});

unixTest('a directory that was replaced with a link is not followed', () => {
  const root = project({});
  symlinkSync(project({ outside: 'private' }), join(root, 'data'));
  expect(copyData(join(root, 'data'), join(root, 'copy'), { secrets: [] })).toEqual([
    { path: '.', why: 'it is a symbolic link' },
  ]);
});

test('leaves out the copy of a directory from outside the project', () => {
  const { root } = tempProject({ 'data/own': 'a', 'data/creds/notes': 'b' });
  const leftOut = { secrets: [], foreign: ['creds'] };
  expect(copyData(join(root, 'data'), join(root, 'copy'), leftOut)).toEqual([
    { path: 'creds', why: 'it is no part of the project' },
  ]);
});
