/**
 * Configuration files in every format: how they are found, which setting takes precedence, and how
 * invalid ones are reported.
 */

import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { quorate } from '../support/cli.ts';

// One for each test: Node loads a file of code once.
let folder: string;
afterEach(() => rmSync(folder, { recursive: true }));

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-config-'));
  mkdirSync(join(folder, 'below'), { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{}');
  cpSync('test/fixtures/tagged', join(folder, 'tagged'), { recursive: true });
});

const write = (file: string, text: string) => writeFileSync(join(folder, file), text);

async function run(parameters: string[], environment = {}, cwd = folder) {
  return quorate(parameters, environment, cwd);
}

async function seedOf(parameters: string[] = [], environment = {}, cwd = folder) {
  const words = ['run', join(folder, 'tagged/nets.yaml'), '--reporter', 'json', ...parameters];
  const { stdout } = await run(words, environment, cwd);
  return JSON.parse(stdout).scenarios[0].seed;
}

describe('every file format is read', () => {
  const files: Record<string, string> = {
    'quorate.config.yaml': 'seed: 7\n',
    'quorate.config.yml': 'seed: 7\n',
    'quorate.config.json': '{ "seed": 7 }',
    'quorate.config.js': 'module.exports = { seed: 7 };',
    'quorate.config.cjs': 'module.exports = { seed: 7 };',
    'quorate.config.mjs': 'export default { seed: 7 };',
    'quorate.config.ts':
      "import { defineConfig } from 'quorate/config';\n" +
      'const seed: number = 7;\nexport default defineConfig({ seed });\n',
    '.quoraterc': 'seed: 7\n',
    '.quoraterc.json': '{ "seed": 7 }',
    'package.json': '{ "name": "mine", "quorate": { "seed": 7 } }',
  };
  test.each(Object.entries(files))('%s', async (file, text) => {
    write(file, text);
    expect(await seedOf()).toBe(7);
  });
});

test('it is searched from the current folder up to the project, and no further', async () => {
  write('quorate.config.yaml', 'seed: 7\n');
  expect(await seedOf([], {}, join(folder, 'below'))).toBe(7);
  write('below/package.json', '{}');
  expect(await seedOf([], {}, join(folder, 'below'))).toBe(1);
});

test('precedence is flag, environment, file, default', async () => {
  expect(await seedOf()).toBe(1);
  write('quorate.config.yaml', 'seed: 7\n');
  expect(await seedOf()).toBe(7);
  expect(await seedOf([], { QUORATE_SEED: '8' })).toBe(8);
  expect(await seedOf(['--seed', '9'], { QUORATE_SEED: '8' })).toBe(9);
  expect(await seedOf(['--no-config'])).toBe(1);
});

test('--seed overrides the seeds of the file', async () => {
  write('quorate.config.yaml', 'seeds: 1..3\n');
  expect(await seedOf(['--seed', '9'])).toBe(9);
});

test('`paths` are relative to the file, and apply only without arguments', async () => {
  write('quorate.config.yaml', "paths: tagged\ntags: ['!slow']\n");
  const { stdout } = await run(['list'], {}, join(folder, 'below'));
  expect(stdout).toContain('2 scenarios in 2 files');
  const { stdout: one } = await run(['list', 'tagged/nets.yaml']);
  expect(one).toContain('1 scenario in 1 file');
});

test('--config names another file, and so does QUORATE_CONFIG', async () => {
  write('quorate.config.yaml', 'seed: 7\n');
  write('other.yaml', 'seed: 8\n');
  expect(await seedOf(['--config', 'other.yaml'])).toBe(8);
  expect(await seedOf([], { QUORATE_CONFIG: 'other.yaml' })).toBe(8);
});

test('--print-config shows the effective values and their sources', async () => {
  write(
    'quorate.config.yaml',
    "paths: tagged\ntags: [disks, '!slow']\nseeds: 1..3\nmaxTime: 5m\nreporter: [pretty, junit=a.xml]\n",
  );
  const { code, stdout } = await run(['run', '--print-config', '-j', '3'], {
    QUORATE_TIMEOUT: '9s',
    QUORATE_EXECUTOR: undefined,
  });
  expect(code).toBe(0);
  const text = stdout.replace(/^configuration .*$/m, 'configuration  <file>');
  await expect(text).toMatchFileSnapshot('../golden/cli/print-config.txt');
});

describe('an invalid file exits with 2 and reports all errors at once', () => {
  const wrong = `path: tagged
seeds: 1..x
jobs: 0
bail: maybe
timeout: { a: 1 }
executor: inlin
maxTime: 5
tags: '!'
reporter: [json, tap]
`;
  const files: Record<string, [string, string]> = {
    yaml: ['quorate.config.yaml', wrong],
    json: ['.quoraterc.json', '{ "sed": 3,\n  "jobs": [2] }'],
    'not a map': ['quorate.config.yaml', '- seed: 7\n'],
    'not YAML': ['quorate.config.yaml', 'seed: [7\n'],
    code: ['quorate.config.mjs', "export default { sed: 3, jobs: 'many' };\n"],
    'code that throws': ['quorate.config.mjs', "throw new Error('boom');\n"],
    'code without a default': ['quorate.config.mjs', 'export const seed = 3;\n'],
    package: ['package.json', '{\n  "quorate": { "sed": 3 }\n}\n'],
    'broken package': ['package.json', '{"quorate":{"seed":7}'],
  };
  test.each(Object.entries(files))('%s', async (name, [file, text]) => {
    write(file, text);
    const { code, stdout, stderr } = await run(['run', 'tagged']);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    const shown = stderr.replace(/^ +at .*\n/gm, '').replaceAll(/file:\/\/\S+/g, '<file>');
    const golden = `../golden/cli/config/${name.replaceAll(' ', '-')}.txt`;
    await expect(shown).toMatchFileSnapshot(golden);
  });

  test('a named file that does not exist', async () => {
    const { code, stderr } = await run(['run', 'tagged', '--config', 'nope.yaml']);
    expect(code).toBe(2);
    expect(stderr).toContain('there is no configuration file `nope.yaml`');
  });
});

test.each([
  ['config.js', "require('fs').writeFileSync(__dirname + '/ran', '');"],
  ['config.json', '{ not JSON'],
  ['config.yaml', 'cosmiconfig: { searchPlaces: [other.yaml] }\nquorate: { seed: 9 }'],
])('.config/%s belongs to another program, and is left alone', async (file, text) => {
  mkdirSync(join(folder, '.config'));
  write(`.config/${file}`, text);
  write('.quoraterc', 'seed: 7');
  expect(await seedOf()).toBe(7);
  expect(existsSync(join(folder, '.config/ran'))).toBe(false);
});

test.each([
  ['x.toml', '`.toml` is not a supported format'],
  ['x.toml/below.yaml', 'cannot be read: '],
])('--config %s is a usage error', async (file, why) => {
  write('x.toml', 'seed = 7');
  const { code, stderr } = await run(['validate', 'tagged', '--config', file]);
  expect([code, stderr]).toEqual([2, expect.stringContaining(why)]);
});
