/** What an author meets while debugging and publishing a plugin, on the command line. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

function project(files: Record<string, string>) {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-author-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const quorate = (line = 'run s.yaml --executor inline', env = {}) => {
    const words = [resolve('dist/cli/main.js'), ...line.split(' ')];
    const ran = spawnSync(process.execPath, words, { cwd, env: { ...process.env, ...env } });
    const [stdout, stderr] = [`${ran.stdout}`, `${ran.stderr}`];
    return { code: ran.status, stdout, stderr, text: (stdout + stderr).replace(/\s+/g, ' ') };
  };
  return { cwd, quorate };
}

const pluginThat = (body: string, head = '') => `${head}
export default { name: 'app', summary: 'Goes', commands: { go: { summary: 'Goes', usage: 'go',
  async main(sys) { ${body} } } } };`;
const TIMELINE = 'timeline: [{ host: a, run: go }]';
const SCENARIO = `cluster: { plugins: [./p.ts], hosts: [a] }\n${TIMELINE}`;

test('a forbidden call is reported with its package and the plugin line that led to it', () => {
  const { text } = project({
    'node_modules/@x/stamp/package.json': '{}',
    'node_modules/@x/stamp/index.js':
      '\nexports.stamp = (depth) => (depth ? exports.stamp(depth - 1) : Date.now());',
    'p.ts': pluginThat('stamp(20);', "import { stamp } from '@x/stamp';"),
    's.yaml': SCENARIO,
  }).quorate();
  expect(text).toContain('node_modules/@x/stamp/index.js:2, in the package `@x/stamp`');
  expect(text).toContain('p.ts:3');
});

test('`console.log` shows the host and the virtual time, and keeps its format', () => {
  const plugin = pluginThat("await sys.sleep(7_000); console.log('%d apples', 3);");
  const { text } = project({ 'p.ts': plugin, 's.yaml': SCENARIO }).quorate();
  // The default uptime of 35 s comes first.
  expect(text).toMatch(/\[a 42\.\d+ s\] 3 apples/);
});

test.each(['--executor inline', '--executor threads', '--why', '--verify-determinism'])(
  'with %s, console output goes to stderr, masked, and replays do not repeat it',
  (flags) => {
    const body = "console.log('uses MadeUp4711'); console.dir({ also: 'MadeUp4711' });";
    const timeline = [
      { host: 'a', run: 'DB_PASSWORD=MadeUp4711 go' },
      { host: 'a', run: 'false', within: '1s' },
    ];
    const { stdout, stderr } = project({
      'p.ts': pluginThat(body, "console.log('loaded');"),
      's.yaml': JSON.stringify({ cluster: { plugins: ['./p.ts'], hosts: ['a'] }, timeline }),
    }).quorate(`run s.yaml --json ${flags}`);
    expect(JSON.parse(stdout).scenarios[0].failure.later).toBeDefined();
    expect(stderr.match(/(uses|also).*/g)).toEqual(['uses …', "also: '…' }"]);
  },
);

test('a custom reporter can print to stdout with `console.log`', () => {
  const { stdout } = project({
    'p.ts': pluginThat(''),
    's.yaml': SCENARIO,
    'r.mjs': "export default () => ({ onRunEnd() { console.log('done'); } });",
  }).quorate('run s.yaml --reporter ./r.mjs');
  expect(stdout).toBe('done\n');
});

test('coverage maps a function to its source line', () => {
  const head = `${'interface Shape { width: number }\n'.repeat(9)}export function unused() {}`;
  const { cwd, quorate } = project({ 'p.ts': pluginThat('', head), 's.yaml': SCENARIO });
  quorate(undefined, { NODE_V8_COVERAGE: 'coverage' });
  const lines = new Set<unknown>();
  for (const name of readdirSync(join(cwd, 'coverage'))) {
    const report = JSON.parse(readFileSync(join(cwd, 'coverage', name), 'utf8'));
    for (const { url, functions } of report.result) {
      for (const { functionName, ranges } of functions) {
        if (functionName !== 'unused' || !url.endsWith('/p.ts')) continue;
        const { data, lineLengths } = report['source-map-cache'][url];
        let [line, column] = [0, ranges[0].startOffset];
        while (column > lineLengths[line]) column -= lineLengths[line++] + 1;
        lines.add(Reflect.get(new SourceMap(data).findEntry(line, column), 'originalLine'));
      }
    }
  }
  expect([...lines]).toEqual([9]);
});

test.each([
  [2181, '{}', true],
  [9999, '{}', false],
  [2181, "{ zookeeper: '^1' }", false],
])(
  'a stuck role that calls port %d, with `requires` %s, gets the hint: %s',
  (port, requires, hasHint) => {
    const main = `(sys) => { sys.net.connect('a', ${port}).onError = () => {}; return sys.forever(); }`;
    const { code, text } = project({
      'p.ts': `export default { name: 'app', summary: 'Waits', requires: ${requires},
      roles: { App: { summary: 'Waits', states: ['up'], main: ${main} } } };`,
      's.yaml': `cluster: { plugins: [./p.ts], hosts: { a: { roles: [QuorumPeerMain, App] } } }
timeline: [{ expect: { cluster: whole } }]`,
    }).quorate();
    expect(code).not.toBe(0);
    expect(text.includes("requires: { 'zookeeper': '^1' }")).toBe(hasHint);
  },
);

test("a package's clusters can be loaded by name", () => {
  const { quorate } = project({
    'node_modules/quorate-plugin-app/package.json': '{}',
    'node_modules/quorate-plugin-app/p.ts': pluginThat(''),
    'node_modules/quorate-plugin-app/clusters/small.yaml': 'plugins: [../p.ts]\nhosts: [a]',
    'good/short.yaml': `cluster: app/small\n${TIMELINE}`,
    'good/file.yaml': `cluster: { extends: quorate-plugin-app/clusters/small.yaml }\n${TIMELINE}`,
    's.yaml': `cluster: app/smal\n${TIMELINE}`,
  });
  expect(quorate('validate good app/small')).toMatchObject({ code: 0 });
  expect(quorate()).toMatchObject({ code: 2, text: expect.stringContaining('`app/small`') });
});
