/** When a clone builds. The clone here has the real command and stages, and scripts that only copy a file. */

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { makeRoot } from './install.ts';

const { bin, scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
const clone = makeRoot();
afterAll(() => rmSync(clone, { recursive: true }));

function put(path: string, text: string): void {
  mkdirSync(dirname(join(clone, path)), { recursive: true });
  writeFileSync(join(clone, path), text);
}

function node(...words: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd: clone });
  return { status, printed: `${stdout}`.trim(), hasBuilt: stderr.includes('bundles') };
}

const prepare = () => node(...scripts.prepare.split(' ').slice(1));
const quorate = () => node(bin.quorate);

test('a clone builds once, again after each change, and runs nothing if that fails', () => {
  for (const path of [bin.quorate, 'tools/build'])
    cpSync(path, join(clone, path), { recursive: true });
  put('package.json', '{ "type": "module" }');
  put(
    'tools/build/bundle.mjs',
    `import { cpSync } from 'node:fs';
    console.log('bundles');
    cpSync('core/main.js', 'dist/cli/main.js');`,
  );
  put('tools/build/bundle-ui.mjs', '');
  put('tools/build/declarations.mjs', '');
  put('node_modules/typescript-7/bin/tsc', '');
  put('core/main.js', 'console.log("old")');
  expect(prepare()).toMatchObject({ status: 0, hasBuilt: true });
  put('dist/bytecode/main', '');
  expect(prepare()).toMatchObject({ status: 0, hasBuilt: false });
  expect(quorate()).toEqual({ status: 0, printed: 'old', hasBuilt: false });

  put('core/main.js', 'console.log("newer")');
  expect(quorate()).toEqual({ status: 0, printed: 'newer', hasBuilt: true });
  put('dist/cli/main.js', 'console.log("built by hand")');
  expect(quorate()).toEqual({ status: 0, printed: 'newer', hasBuilt: true });
  rmSync(join(clone, 'core/main.js'));
  expect(quorate()).toEqual({ status: 1, printed: '', hasBuilt: true });
});
