/** Output files: which files are replaced or protected, and what remains after an interruption. */

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  linkSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  checkOutputDirectory,
  writeOutputDirectory,
} from '../../../../core/base/output/directory.ts';
import { commitOutputs, discardOutputs, openOutput } from '../../../../core/base/output/outputs.ts';
import { ImportInput } from '../../../../features/import/input.ts';
import { quorate } from '../../../support/cli.ts';
import { NO_POSIX } from '../../../support/system.ts';

const SCENARIO = 'cluster: { hosts: { a: {} } }\ntimeline:\n  - { host: a, run: echo hello }\n';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-output-'));
  put('lab.yaml', SCENARIO);
});
afterEach(() => {
  discardOutputs();
  rmSync(folder, { recursive: true });
});

const at = (name: string) => join(folder, name);
const read = (name: string) => readFileSync(at(name), 'utf8');
const run = (...flags: string[]) => quorate(['run', 'lab.yaml', ...flags], {}, folder);

function put(name: string, text: string): void {
  mkdirSync(dirname(at(name)), { recursive: true });
  writeFileSync(at(name), text);
}

describe('output files', () => {
  test('an output file does not overwrite an input that has another name', async () => {
    linkSync(at('lab.yaml'), at('same'));
    const { code, stderr } = await run('--trace', 'same');
    expect([code, read('lab.yaml')]).toEqual([2, SCENARIO]);
    expect(stderr).toContain('`same` is an input of this command');
  });

  test.each([
    ['package.json', '{ "devDependencies": { "quorate": "1" } }'],
    ['pom.xml', '<project/>'],
    ['other.yaml', 'name: other'],
  ])("an output file does not overwrite the user's %s", async (name, text) => {
    put(name, text);
    const { code, stderr } = await run('--reporter', `json=${name}`);
    expect([code, read(name)]).toEqual([2, text]);
    expect(stderr).toContain('was not written by Quorate');
  });

  test('an output file overwrites an earlier output, which import ignores', async () => {
    const reporters = ['json=out/a', 'junit=out/b', 'pretty=out/d'];
    const flags = [...reporters.flatMap((choice) => ['--reporter', choice]), '--trace', 'out/c'];
    expect(await run(...flags)).toMatchObject({ code: 0 });
    const trace = read('out/c');
    expect(await run(...flags)).toMatchObject({ code: 0 });
    expect(read('out/c')).toBe(trace);
    expect(readdirSync(at('out'))).toEqual(['a', 'b', 'c', 'd']);
    expect(new ImportInput(at('out')).paths).toEqual([]);
  });

  test('two outputs cannot share one file', async () => {
    const { code, stderr } = await run('--reporter', 'json=out', '--trace', './out');
    expect([code, existsSync(at('out'))]).toEqual([2, false]);
    expect(stderr).toContain('two outputs');
  });

  test('an earlier output is kept until the command ends, and after a signal if the new one is empty', () => {
    put('full.csv', 'earlier');
    put('empty.csv', 'earlier');
    openOutput(at('full.csv'))('later');
    openOutput(at('empty.csv'));
    expect(read('full.csv')).toBe('earlier');
    expect(readdirSync(folder)).toHaveLength(3);
    expect(commitOutputs(true)).toEqual([]);
    expect([read('full.csv'), read('empty.csv')]).toEqual(['later', 'earlier']);
  });

  test.skipIf(NO_POSIX)('overwriting an output preserves a symbolic link and the file mode', () => {
    writeFileSync(at('private'), 'earlier', { mode: 0o600 });
    symlinkSync('private', at('link'));
    symlinkSync('new', at('dangling'));
    for (const name of ['link', 'dangling']) openOutput(at(name))(name);
    commitOutputs(false);
    expect([read('private'), read('new')]).toEqual(['link', 'dangling']);
    expect(lstatSync(at('link')).isSymbolicLink()).toBe(true);
    expect(statSync(at('private')).mode & 0o777).toBe(0o600);
  });

  test.skipIf(NO_POSIX)('an output file can be a named pipe or /dev/stdout', async () => {
    execFileSync('mkfifo', [at('pipe')]);
    openOutput(at('pipe'));
    commitOutputs(false);
    expect(statSync(at('pipe')).isFIFO()).toBe(true);
    const { stdout } = await run('--reporter', 'json=/dev/stdout');
    expect(JSON.parse(stdout).passed).toBe(true);
  });
});

describe('output directories', () => {
  const write = (files: Record<string, string>) => {
    checkOutputDirectory(at('rows'));
    writeOutputDirectory(at('rows'), new Map(Object.entries(files)));
  };

  test("rewriting an output directory removes the earlier run's files, keeps the user's, and is ignored by import", () => {
    write({ 'a.yaml': '1', 'changed/conf/zoo.cfg': 'syncLimit=2' });
    put('rows/notes.txt', 'mine');
    write({ 'a.yaml': '2' });
    expect(readdirSync(at('rows')).sort()).toEqual(['.quorate-output', 'a.yaml', 'notes.txt']);
    expect(new ImportInput(folder).paths).toEqual([at('lab.yaml')]);
  });

  test('cleanup never deletes files outside the output directory, whatever its manifest lists', () => {
    put('rows/.quorate-output', '../lab.yaml\n');
    write({ 'a.yaml': '1' });
    expect(read('lab.yaml')).toBe(SCENARIO);
  });

  test('an output directory is recognised even if an older release wrote it without a manifest', () => {
    put('rows/cluster.yaml', '# The cluster that `quorate assess` played.\n');
    put('rows/changed/conf/zoo.cfg', 'syncLimit=2');
    expect(new ImportInput(folder).paths).toEqual([at('lab.yaml')]);
    write({ 'cluster.yaml': 'name: new' });
    expect(existsSync(at('rows/changed'))).toBe(false);
  });
});

test('`ui --export` overwrites only its own page', async () => {
  put('site/index.html', 'Welcome');
  const exported = (site: string) => quorate(['ui', 'lab.yaml', '--export', site], {}, folder);
  expect([(await exported('site')).code, read('site/index.html')]).toEqual([2, 'Welcome']);
  expect([(await exported('new')).code, (await exported('new')).code]).toEqual([0, 0]);
});
