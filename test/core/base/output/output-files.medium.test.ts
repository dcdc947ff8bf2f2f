/** Output files: which files are replaced or protected, and what remains after an interruption. */

import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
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
import { basename, dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { saveFinding } from '../../../../cli/commands/explore/output.ts';
import {
  checkOutputDirectory,
  writeOutputDirectory,
} from '../../../../core/base/output/directory.ts';
import {
  commitOutputs,
  discardOutputs,
  openOutput,
  pathForAppending,
  writeOutput,
} from '../../../../core/base/output/outputs.ts';
import { RECORDING_FORMAT, Recorder } from '../../../../features/live/recording/recording.ts';
import { ImportInput } from '../../../../features/source-files/input.ts';
import { PROJECT } from '../../../cli/output/writers.ts';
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
    ['RUNBOOK.md', '# Runbook'],
    ['old-finding.yaml', '# Found by `quorate explore`, in storm 3.\n'],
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
    expect(readdirSync(at('out'))).toEqual(['.quorate', 'a', 'b', 'c', 'd']);
    expect(new ImportInput(at('out')).paths).toEqual([]);
  });

  test("an earlier release's report is replaced", async () => {
    put('old.json', readFileSync('test/fixtures/reports/0.1.10/findings.json', 'utf8'));
    expect(await run('--reporter', 'json=old.json')).toMatchObject({ code: 0 });
    expect(JSON.parse(read('old.json')).mode).toBe('run');
  });

  test('a report with comments leaves no other file, and Git ignores the checksums of the others', async () => {
    await run('--reporter', 'junit=out/a.xml');
    expect(readdirSync(at('out'))).toEqual(['a.xml']);
    await run('--reporter', 'dot=out/b.txt');
    expect(read('out/.quorate/.gitignore')).toBe('*\n');
  });

  test('a report is written even if its checksum cannot be', async () => {
    put('out/.quorate', 'a file');
    expect(await run('--reporter', 'pretty=out/a.txt')).toMatchObject({ code: 0 });
    expect(read('out/a.txt')).toContain('PASS');
  });

  test('a merged exploration has only its own checksum', async () => {
    const shard = JSON.parse(readFileSync('test/fixtures/reports/0.1.10/findings.json', 'utf8'));
    writeOutput(at('shard.json'), `${JSON.stringify(shard, undefined, 2)}\n`, 'json');
    await quorate(['merge-reports', 'shard.json', '--reporter', 'json=all.json'], {}, folder);
    expect(read('all.json').match(/\$comment/g)).toHaveLength(1);
  });

  test("a report is appended to the summary of GitHub's step", async () => {
    put('summary', '# Mine\n');
    const command = ['run', 'lab.yaml', '--reporter', `pretty=${at('summary')}`];
    await quorate(command, { GITHUB_STEP_SUMMARY: at('summary') }, folder);
    expect(read('summary')).toMatch(/^# Mine\n.*PASS/s);
  });

  test('a file that the user saves during the run is kept', () => {
    openOutput(at('report'))('later');
    openOutput(at('trace'));
    writeFileSync(pathForAppending(at('trace')), 'later');
    for (const name of ['report', 'trace']) put(name, 'mine');
    expect(commitOutputs(false)).toHaveLength(2);
    expect([read('report'), read('trace')]).toEqual(['mine', 'mine']);
  });

  test("`compare --save` refuses a user's file before it runs anything", async () => {
    put('real/lab.json', '{ "mine": true }');
    const { code, stderr } = await quorate(['compare', 'lab.yaml', '--save'], {}, folder);
    expect([code, read('real/lab.json')]).toEqual([2, '{ "mine": true }']);
    expect(stderr).toContain('was not written by Quorate');
  });

  test('a recording that a crash has cut short is replaced', () => {
    const header = { recording: RECORDING_FORMAT, scenario: { cluster: { plugins: [] } } } as never;
    new Recorder(at('rec'), header).close(undefined);
    const crashed = new Recorder(at('rec'), header);
    crashed.append([{ time: 1, lane: 0, input: 'first' }]);
    new Recorder(at('rec'), header).close(undefined);
    expect(read('rec')).not.toContain('first');
    crashed.close(undefined);
  });

  test('two outputs cannot share one file', async () => {
    const { code, stderr } = await run('--reporter', 'json=out', '--trace', './out');
    expect([code, existsSync(at('out'))]).toEqual([2, false]);
    expect(stderr).toContain('two outputs');
  });

  test('an earlier output is kept until the command ends, and after a signal if the new one is empty', () => {
    for (const name of ['full.csv', 'empty.csv']) writeOutput(at(name), 'earlier');
    openOutput(at('full.csv'))('later');
    openOutput(at('empty.csv'));
    expect(read('full.csv')).toBe('earlier');
    expect(readdirSync(folder)).toHaveLength(4);
    expect(commitOutputs(true)).toEqual([]);
    expect([read('full.csv'), read('empty.csv')]).toEqual(['later', 'earlier']);
  });

  test.skipIf(NO_POSIX)('overwriting an output preserves a symbolic link and the file mode', () => {
    writeFileSync(at('private'), '', { mode: 0o600 });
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

  test('an edited file is not removed', () => {
    write({ 'a.yaml': '1' });
    put('rows/a.yaml', 'mine');
    expect(() => write({ 'b.yaml': '2' })).toThrow('has been changed since');
    expect(read('rows/a.yaml')).toBe('mine');
  });

  test("the files in an earlier release's manifest are replaced", () => {
    put('rows/.quorate-output', 'a.yaml\n');
    put('rows/a.yaml', '1');
    write({ 'a.yaml': '2' });
    expect(read('rows/a.yaml')).toBe('2');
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

describe('findings', () => {
  const FINDING = '# Found by `quorate explore` (format 3), in storm 1.\n';
  const save = (text: string) => basename(saveFinding(at('findings/a.yaml'), FINDING + text));

  test('an edited finding stays, and all later ones share one new name', () => {
    expect([save('seed: 1\n'), save('seed: 2\n')]).toEqual(['a.yaml', 'a.yaml']);
    appendFileSync(at('findings/a.yaml'), '# mine\n');
    expect([save('seed: 2\n'), save('seed: 3\n')]).toEqual(['a.2.yaml', 'a.2.yaml']);
    expect(read('findings/a.yaml')).toContain('# mine');
  });

  test('a finding without a checksum is neither replaced nor copied', () => {
    put('findings/a.yaml', `${FINDING}seed: 1\r\n`);
    expect([save('seed: 1\n'), save('seed: 2\n')]).toEqual(['a.yaml', 'a.2.yaml']);
    expect(read('findings/a.yaml')).toBe(`${FINDING}seed: 1\r\n`);
  });

  test("`explore` names the file that it wrote, and keeps a user's file with the name of a draft", async () => {
    for (const [name, text] of Object.entries(PROJECT)) put(name, text);
    const explore = async () => {
      const command = 'explore storms.yaml --no-opening --runs 1 -j 1 --json';
      const { stdout } = await quorate(command.split(' '), {}, folder);
      return JSON.parse(stdout).findings[0].scenario.file;
    };
    const first = await explore();
    for (const name of [first, 'findings/storm-1.yaml']) put(name, FINDING);
    expect(await explore()).toBe(first.replace('.yaml', '.2.yaml'));
    expect(readdirSync(at('findings'))).toHaveLength(3);
    expect(read('findings/storm-1.yaml')).toBe(FINDING);
  });
});

test('`ui --export` overwrites only its own page', async () => {
  put('site/index.html', 'Welcome');
  const exported = (site: string) => quorate(['ui', 'lab.yaml', '--export', site], {}, folder);
  expect([(await exported('site')).code, read('site/index.html')]).toEqual([2, 'Welcome']);
  expect([(await exported('new')).code, (await exported('new')).code]).toEqual([0, 0]);
});
