/** Processes have their own memory on the command line, and under Vitest, whose coverage stays right. */

import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { FILES, SEPARATE, STUCK } from './process-memory.ts';

function project(files: Readonly<Record<string, string>>) {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-memory-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const node = (file: string, line: string) => {
    const ran = spawnSync(process.execPath, [resolve(file), ...line.split(' ')], { cwd });
    return { code: ran.status, text: `${ran.stdout}${ran.stderr}` };
  };
  return { cwd, node };
}

test.each(['inline', 'threads'])(
  'with the %s executor, processes are isolated or the run reports shared memory',
  (executor) => {
    const twice = { ...STUCK, timeline: [...STUCK.timeline, ...STUCK.timeline] };
    const scenarios = { 'a.yaml': JSON.stringify(SEPARATE), 'b.yaml': JSON.stringify(twice) };
    const line = `run a.yaml b.yaml --strict --jobs 1 --reporter json --executor ${executor}`;
    const { text } = project({ ...FILES, ...scenarios }).node('dist/cli/main.js', line);
    const runs: { failure?: { by: string } }[] = JSON.parse(text).scenarios;
    expect(runs.map(({ failure }) => failure?.by)).toEqual([undefined, 'check/shared-memory']);
  },
);

const SOURCES = {
  'src/index.ts': `import { basename } from 'node:path';
    import nextId from 'ids';
    import { definePlugin } from 'quorate/plugin';
    import { addNote } from './all.ts';
    interface Unused { readonly lines: number }
    export default definePlugin({ name: 'notes', summary: 'Notes', commands: {
      note: { summary: 'Notes', usage: 'note', main(sys, [text]) {
        if (text === undefined)
          return sys.usage();
        sys.print(addNote(basename(text)) + nextId());
      } } } });`,
  'src/all.ts': "export * from './store.ts';",
  'src/store.ts': `const notes: string[] = [];
    export function unused(): number {
      return notes.length;
    }
    export function addNote(text: string): string {
      notes.push(text);
      return notes.join();
    }`,
  'node_modules/ids/index.js': 'let id = 0;\nmodule.exports = () => ++id;',
  'package.json': '{ "type": "module" }',
  'notes.test.ts': `import { test } from 'vitest';
    import { play } from 'quorate/test';
    test('each host has only its own note', async () => {
      const cluster = { plugins: ['./src/index.ts'], hosts: ['m1', 'm2'] };
      const timeline = cluster.hosts.map((host) => ({ host, run: 'note ' + host, expect: host + 1 }));
      (await play({ cluster, timeline })).expectPassed();
    });`,
};

test('Vitest coverage marks the lines that no process ran, while hosts stay isolated', () => {
  const { cwd, node } = project(SOURCES);
  const modules = join(cwd, 'node_modules');
  // A copy, since Vitest would translate a linked package.
  for (const part of [
    'dist/core',
    'dist/report',
    'dist/features',
    'dist/cli',
    'dist/plugins',
    'package.json',
  ])
    cpSync(part, join(modules, 'quorate', part), { recursive: true });
  symlinkSync(resolve('node_modules'), join(modules, 'quorate/node_modules'));
  for (const name of ['vitest', '@vitest'])
    symlinkSync(resolve('node_modules', name), join(modules, name));
  const ran = node('node_modules/vitest/vitest.mjs', 'run --coverage --coverage.reporter=lcovonly');
  expect(ran.code, ran.text).toBe(0);
  const report = readFileSync(join(cwd, 'coverage/lcov.info'), 'utf8');
  expect(report.match(/^SF:.*(index|store)\.ts$|^DA:\d+,0$/gm)).toEqual([
    'SF:src/index.ts',
    'DA:9,0',
    'SF:src/store.ts',
    'DA:3,0',
  ]);
});
