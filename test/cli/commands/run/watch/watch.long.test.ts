/** `run --watch` in a child process, with real file changes and key presses. */

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest';
import { writeHadoopXml } from '../../../../../core/stdlib/formats/hadoop-xml.ts';
import { quorate } from '../../../../support/cli.ts';
import { Watching } from './watching.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-watch-'));
afterAll(() => rmSync(folder, { recursive: true }));

beforeEach(() => {
  rmSync(folder, { recursive: true });
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{}');
  cpSync('test/fixtures/tagged', join(folder, 'tagged'), { recursive: true });
});

let watching: Watching | undefined;
afterEach(async () => {
  watching?.kill('SIGKILL');
  await watching?.code;
});

function change(file: string, from: string, to: string): void {
  const path = join(folder, file);
  writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
}

test('runs again when a scenario or its cluster changes, and quits with q', async () => {
  watching = new Watching(folder, 'tagged');
  expect(await watching.round()).toContain('3 passed');
  change('tagged/nets.yaml', 'expect: m1', 'expect: m2');
  const second = await watching.round();
  expect(second).toContain('changed tagged/nets.yaml');
  expect(second).toMatch(/affects 1 of 3 scenario files\n.* FAIL /s);
  expect(second).not.toContain(' PASS ');
  change('tagged/slow.yaml', 'expect: m1', 'expect: m<int>');
  expect(await watching.round()).toMatch(/still failing: tagged\/nets.yaml.* PASS /s);
  change('tagged/cluster.yaml', 'm1', 'm2');
  expect(await watching.round()).toMatch(/changed tagged\/cluster.yaml.*\d errors/s);
  watching.type('q');
  expect(await watching.code).toBe(0);
});

test('a new scenario in the folder triggers a run, but other files do not', async () => {
  watching = new Watching(folder, 'tagged');
  await watching.round();
  writeFileSync(join(folder, 'tagged/notes.txt'), 'nothing');
  cpSync(join(folder, 'tagged/nets.yaml'), join(folder, 'tagged/new.yaml'));
  const round = await watching.round();
  expect(round).toContain('changed tagged/new.yaml\n');
  expect(round).toContain('affects 1 of 4');
});

test('a new file in a configuration folder triggers a run, and so does the fix of one', async () => {
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const site = (value: string) => writeHadoopXml([['hadoop.tmp.dir', value]]);
  mkdirSync(join(folder, 'etc'));
  write('quorate.config.yaml', 'strict: false\n');
  write('etc/hdfs-site.xml', writeHadoopXml([['dfs.replication', '1']]));
  write(
    'a.yaml',
    `cluster: { plugins: [zookeeper, hadoop-common, hdfs-ha], hosts: { m1: {} }, conf: ./etc }
timeline: [{ host: m1, run: hdfs getconf -confKey hadoop.tmp.dir, expect: /tmp/hadoop-root }]`,
  );
  watching = new Watching(folder, 'a.yaml');
  expect(await watching.round()).toContain(' PASS');

  write('etc/core-site.xml', site('/x'));
  expect(await watching.round()).toMatch(/changed etc\/core-site.xml.* FAIL/s);

  write('etc/core-site.xml', '<configuration');
  expect(await watching.round()).toContain('cluster/bad-xml');
  write('etc/core-site.xml', site('/tmp/hadoop-root'));
  expect(await watching.round()).toContain(' PASS');
});

test('the fix of a plugin that does not load triggers a run', async () => {
  const writePlugin = (rest: string) =>
    writeFileSync(join(folder, 'p.js'), `export default { name: 'p', summary: 'Empty' }${rest}`);
  writeFileSync(
    join(folder, 'a.yaml'),
    'cluster: { plugins: [./p.js], hosts: { m1: {} } }\ntimeline: [{ host: m1, run: hostname, expect: m1 }]',
  );
  writePlugin('(');
  watching = new Watching(folder, 'a.yaml');
  expect(await watching.round()).toContain('plugin/threw');

  for (const [rest, verdict] of Object.entries({
    ';': 'PASS',
    '[': 'plugin/threw',
    '\n': 'PASS',
  })) {
    writePlugin(rest);
    expect(await watching.round()).toContain(verdict);
  }
});

test('with a glob, an edit of a configuration file runs those who use it, and one of the settings runs all', async () => {
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  mkdirSync(join(folder, 'etc'));
  write('etc/zoo.cfg', 'tickTime=2000\n');
  write('quorate.config.yaml', 'executor: inline\nstrict: false\n');
  write(
    'tagged/own.yaml',
    'cluster: { extends: quorate/zookeeper, conf: ../etc }\nstart: configured\ntimeline: [wait: 1s]\n',
  );
  watching = new Watching(folder, 'tagged/*.yaml');
  expect(await watching.round()).toContain('4 passed');
  change('etc/zoo.cfg', '2000', '3000');
  expect(await watching.round()).toMatch(/affects 1 of 4.*own.yaml/s);
  change('quorate.config.yaml', 'false', 'true');
  expect(await watching.round()).toContain('1 unknown, 3 passed');
});

test('a mistyped path gets its message, and runs once it exists', async () => {
  watching = new Watching(folder, 'tagged/net.yaml');
  expect(await watching.round()).toContain('tagged/nets.yaml');
  cpSync(join(folder, 'tagged/nets.yaml'), join(folder, 'tagged/net.yaml'));
  expect(await watching.round()).toContain(' PASS ');
});

test('a changed plugin is reloaded', async () => {
  const plugin = (word: string) => `import { definePlugin, programHeader } from 'quorate/plugin';
export default definePlugin({
  name: 'mine',
  summary: 'Says a word',
  image: { bare: () => ({ '/usr/bin/say': { text: programHeader('say'), executable: true } }) },
  commands: { say: { summary: 'says it', usage: 'say', main(sys) { sys.stdout.write('${word}\\n'); return 0; } } },
});
`;
  writeFileSync(join(folder, 'mine.ts'), plugin('one'));
  writeFileSync(
    join(folder, 'mine.yaml'),
    'cluster: { hosts: { m1: {} }, plugins: [./mine.ts] }\nstart: bare\ntimeline:\n  - { host: m1, run: say }\n',
  );
  watching = new Watching(folder, 'mine.yaml');
  expect(await watching.round()).toContain('│ one\n');
  writeFileSync(join(folder, 'mine.ts'), plugin('two'));
  const round = await watching.round();
  expect(round).toContain('changed mine.ts');
  expect(round).toContain('│ two\n');
});

test('f runs the failures, a runs all, s uses the next seed, and r or Enter repeats', async () => {
  change('tagged/slow.yaml', 'expect: m1', 'expect: m2');
  watching = new Watching(folder, 'tagged');
  expect(await watching.round()).toContain('1 failed, 2 passed');
  watching.type('f');
  const failed = await watching.round();
  expect(failed).toContain('1 of 3 scenarios failed last time');
  expect(failed).toContain(' FAIL ');
  watching.type('a');
  expect(await watching.round()).toContain('1 failed, 2 passed');
  watching.type('s');
  const seeded = await watching.round();
  expect(seeded).toContain('seed 2 ');
  expect(seeded).not.toContain('seed 1 ');
  watching.type('r');
  expect(await watching.round()).toContain('seed 2 ');
  watching.type('\n');
  expect(await watching.round()).toContain('seed 2 ');
});

describe('exits cleanly', () => {
  test.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('%s during a run', async (signal, code) => {
    watching = new Watching(folder, resolve('test/fixtures/scenarios/ticks.yaml'));
    await watching.shows(/ticking/);
    watching.kill(signal);
    await watching.shows(/ STOP /);
    expect(await watching.code).toBe(code);
  });

  test('refuses to start in CI', async () => {
    const { code, stderr } = await quorate(['run', 'tagged', '--watch'], { CI: 'true' }, folder);
    expect(code).toBe(2);
    expect(stderr).toContain('`--watch` cannot be used in CI');
  });
});
