/** What differs on Windows: paths, tested with `path.win32`, and line ends. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix, resolve, win32 } from 'node:path';
import { pathToFileURL } from 'node:url';
import { globSync } from 'tinyglobby';
import { expect, onTestFinished, test } from 'vitest';
import { retryWhileLocked } from '../core/base/output/write-file.ts';
import { displayPath, isPath, relativeReference } from '../core/base/util/paths.ts';
import { play } from './support/play.ts';

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate 中文 #'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test.each([
  ['C:\\labs\\ha\\lab.yaml', 'ha/lab.yaml', './ha/lab.yaml'],
  ['c:\\LABS\\lab.yaml', 'lab.yaml', './lab.yaml'],
  ['C:\\labs\\..old\\lab.yaml', '..old/lab.yaml', './..old/lab.yaml'],
  ['C:\\other\\lab.yaml', 'C:/other/lab.yaml', '../other/lab.yaml'],
  ['D:\\labs\\lab.yaml', 'D:/labs/lab.yaml', 'D:/labs/lab.yaml'],
  ['\\\\server\\share\\lab.yaml', '//server/share/lab.yaml', '//server/share/lab.yaml'],
])('from C:\\labs, %s is shown as %s and written as %s', (path, shown, written) => {
  expect(displayPath('C:\\labs', path, win32)).toBe(shown);
  expect(relativeReference('C:\\labs', path, win32)).toBe(written);
  for (const name of [shown, written]) {
    expect(win32.relative(win32.resolve('C:\\labs', name), path)).toBe('');
  }
});

test('a backslash separates folders only on Windows', () => {
  const names = ['.\\mine.ts', '..\\mine.ts', 'C:\\mine.ts', './mine.ts', '@me/mine', '.mine'];
  expect(names.filter((name) => isPath(name, win32))).toEqual(names.slice(0, 4));
  expect(names.filter((name) => isPath(name, posix))).toEqual(['./mine.ts']);
  expect(displayPath('/labs', 'a\\b.yaml', posix)).toBe('a\\b.yaml');
});

test.each([
  ['win32', ['EPERM', 'EACCES'], undefined],
  ['win32', ['EPERM', 'ENOSPC'], 'ENOSPC'],
  ['linux', ['EPERM'], 'EPERM'],
] as const)(
  'on %s, a rename that fails with %j ends with the error %s',
  (platform, codes, thrown) => {
    const failures = [...codes];
    const rename = () => {
      const code = failures.shift();
      if (code) throw Object.assign(new Error(code), { code });
    };
    if (thrown) expect(() => retryWhileLocked(rename, platform)).toThrow(thrown);
    else retryWhileLocked(rename, platform);
    expect(failures).toEqual([]);
  },
);

test('the build finds the licence of a package whose path has backslashes', async () => {
  const { licencesIn } = await import(pathToFileURL(resolve('tools/build/licences.mjs')).href);
  const id = win32.join(process.cwd(), 'node_modules/yaml/dist/index.js');
  expect(licencesIn([{ moduleIds: [id] }])).toMatch(/^yaml \d.*\n\nCopyright/);
});

test('a scenario with CRLF, in a folder with an unusual name, gives the same trace', async () => {
  const folder = join(temporaryFolder(), 'zk-ensemble');
  mkdirSync(folder);
  // On Windows, `cpSync` of Node 22 garbles names that are not ASCII.
  await cp('clusters/zk-ensemble', folder, { recursive: true });
  for (const file of globSync('**/*.yaml', { cwd: folder, absolute: true })) {
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll('\n', '\r\n'));
  }
  const { traceHash } = (await play('clusters/zk-ensemble/lab.yaml')).expectPassed();
  expect((await play('lab.yaml', { folder })).expectPassed().traceHash).toBe(traceHash);
});

test('the option `cluster` applies however the path of the scenario is spelt', async () => {
  const folder = temporaryFolder();
  writeFileSync(
    join(folder, 'a.yaml'),
    'name: a\nstart: bare\ntimeline: [{ host: m9, run: "true" }]',
  );
  const cluster = { plugins: [], hosts: { m9: {} } };
  for (const path of ['./a.yaml', join(folder, 'a.yaml')]) {
    (await play(path, { folder, cluster })).expectPassed();
  }
});
