/** What the entry points of the build load. One careless import can make every thread load a large part of Quorate. */

import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

const SCRIPTS = 'dist/core/shared';
const STATIC_IMPORT = /(?<!\.then\(\(\)=>)\brequire\("\.\/([^"]+)"\)/g;

const importsOf = new Map(
  globSync(`${SCRIPTS}/*.cjs`).map((file) => [
    basename(file),
    Array.from(readFileSync(file, 'utf8').matchAll(STATIC_IMPORT), ([, name]) => name!),
  ]),
);

function scriptsImportedBy(script: string): string[] {
  const found = new Set(importsOf.get(script));
  for (const name of found) for (const next of importsOf.get(name)!) found.add(next);
  return [...found];
}

function sourcesImportedBy(entry: string): string[] {
  const [, script] = /load\('(.+?)'\)/.exec(readFileSync(`dist/${entry}`, 'utf8'))!;
  const maps = scriptsImportedBy(script!).map((name) => `${SCRIPTS}/${name}.map`);
  return maps.filter(existsSync).flatMap((file) => JSON.parse(readFileSync(file, 'utf8')).sources);
}

test('the scripts form no cycle, in which one would read an export before it is set', () => {
  expect([...importsOf.keys()].filter((name) => scriptsImportedBy(name).includes(name))).toEqual(
    [],
  );
});

test.each([
  ['cli/main.js', /\/(plugins\/linux|core\/timeline|node_modules\/yaml)\//],
  ['features/run/pool/run-worker.cjs', /\/node_modules\/(yaml|commander)\//],
  ['features/run/host-factory.js', /\/(report\/diagnosis|node_modules\/yaml)\//],
  ['core/workers/host-thread.cjs', /\/(report\/diagnosis|node_modules\/yaml)\//],
  ['core/plugin/history.js', /\/report\/diagnosis\//],
  ['plugins/zookeeper/index.js', /\/plugins\/hadoop-common\//],
])('%s loads nothing of %s', (entry, unwanted) => {
  const sources = sourcesImportedBy(entry);
  expect(sources.length).toBeGreaterThan(0);
  expect(sources.filter((file) => unwanted.test(file))).toEqual([]);
});
