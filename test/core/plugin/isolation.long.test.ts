/** A user's program is isolated from the real thread: it sees no nondeterminism and no old state. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { quorate } from '../../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-isolation-'));
afterAll(() => rmSync(folder, { recursive: true }));

interface Played {
  readonly name: string;
  readonly failure?: { readonly kind: string; readonly message: string };
}

/** Writes the files, and runs the scenarios among them. */
async function played(files: Readonly<Record<string, unknown>>): Promise<readonly Played[]> {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(
      join(folder, name),
      typeof content === 'string' ? content : JSON.stringify(content),
    );
  }
  const scenarios = Object.keys(files).filter((name) => name.endsWith('.yaml'));
  const paths = scenarios.map((name) => join(folder, name));
  const { stdout, stderr } = await quorate(['run', ...paths, '--jobs', '1', '--reporter', 'json']);
  expect(stderr).toBe('');
  return JSON.parse(stdout).scenarios;
}

const failures = (all: readonly Played[]) => all.map(({ failure }) => failure?.message);

test("roles, commands and workloads can use their plugin's events and files", async () => {
  const all = await played({
    'same.js': `import { definePlugin, t } from 'quorate/plugin';
      export default definePlugin({
        name: 'same', summary: 'Sends',
        configuration: { 'same.properties': { size: t.int({ about: 'size', default: '7' }) } },
        events: { sent: t.event({ size: t.int() }, () => 'sends') },
        workloads: { send: { summary: 'Sends', options: {}, example: { workload: 'same/send' },
          async main(sys, _, operations) {
            while (await operations.pause(500)) sys.observe('sent', sys.conf('same.properties'));
          } } },
        invariants: { silent: { summary: 'Nothing is sent', start: () => 0,
          on: { sent: (_, { data }, fail) => fail('sent ' + data.size) } } },
      });`,
    'same.yaml': {
      cluster: { plugins: ['./same.js'], hosts: ['m1'] },
      workloads: { sender: { workload: 'same/send', host: 'm1' } },
      timeline: [{ wait: '5s' }],
    },
  });
  expect(failures(all)).toEqual(['same/silent: sent 7']);
});

test("state in a plugin's modules does not outlive its process", async () => {
  const count = { host: 'm1', run: 'count', expect: '1 2 1 1 1 1' };
  const all = await played({
    'counter.ts': 'let count = 0;\nexport const next = (): number => ++count;',
    'old.cjs': 'let count = 0;\nexports.next = () => ++count;',
    'node_modules/ids/index.js': 'let id = 0;\nmodule.exports = () => ++id;',
    'data.json': { count: 0 },
    'counts.js': `import { next } from './counter.ts';
      import old from './old.cjs';
      import id from 'ids';
      import data from './data.json';
      const hidden = new (class { count = 0; next() { return ++this.count; } })();
      const main = (sys) => sys.print([next(), next(), old.next(), ++data.count, hidden.next(), id()].join(' '));
      export default { name: 'counts', summary: 'Counts',
        commands: { count: { summary: 'Counts', usage: 'count', main } } };`,
    'counts.yaml': {
      cluster: { plugins: ['./counts.js'], hosts: ['m1', 'm2'] },
      timeline: [count, count, { ...count, host: 'm2' }],
    },
  });
  expect(failures(all)).toEqual([undefined]);
});

test('a plugin with a top-level `await` is rejected if a file that it imports has state', async () => {
  writeFileSync(join(folder, 'total.ts'), 'export let total = 0;');
  writeFileSync(
    join(folder, 'waits.ts'),
    "import './total.ts';\nawait null;\nexport default { name: 'waits', summary: 'Waits' };",
  );
  writeFileSync(join(folder, 'waits.yaml'), '{ plugins: [./waits.ts], hosts: [m1] }');
  const { code, stdout, stderr } = await quorate(['validate', join(folder, 'waits.yaml')]);
  expect(stdout + stderr).toContain('total.ts:1:8 has module-level state');
  expect(code).toBe(2);
});

/** Code of a program -> what the report names. */
const REFUSED = {
  'process.hrtime.bigint()': 'process.hrtime.bigint()',
  'Date()': 'Date()',
  'new (new Date(0).constructor)()': 'new Date()',
  'new Intl.DateTimeFormat().format()': 'Intl.DateTimeFormat.format()',
  'performance.timeOrigin': 'performance.timeOrigin',
  'AbortSignal.timeout(1)': 'AbortSignal.timeout()',
  'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)': 'Atomics.wait()',
  'randomFillSync(new Uint8Array(1))': 'crypto.randomFillSync()',
  'new WeakRef(sys).deref()': 'WeakRef.deref()',
  'hostname()': 'os.hostname()',
  'process.memoryUsage.rss()': 'process.memoryUsage.rss()',
  'process.env.PATH': 'process.env.PATH',
  'process.platform': 'process.platform',
  'pid + 0': 'process.pid',
  'readdirSync("/")': 'fs.readdirSync()',
  'ofPackage.exists("/")': 'fs.existsSync()',
  'new net.Socket().connect("/no/such/socket")': 'net.Socket.connect()',
};

/** Code of a program -> its value, wherever it runs. */
const SIMULATED = {
  'new Date(2026, 0, 2, 3).toISOString()': '2026-01-02T03:00:00.000Z',
  'new Date("2026-01-02T03:00").getHours()': '3',
  'new Date(0)': 'Thu Jan 01 1970 00:00:00 GMT+0000 (Coordinated Universal Time)',
  'Date.parse("Jan 1 1970 01:00") + Date.parse("1970-01-01T01:00+01:00")': '3600000',
  'new Date(0).toLocaleDateString() + (1234.5).toLocaleString()': '1/1/19701,234.5',
  'new Intl.DateTimeFormat().resolvedOptions().timeZone': 'UTC',
  'process.env.NOT_SET_ANYWHERE': 'undefined',
  'ofPackage.isWindows() === (sep !== "/")': 'true',
  'ownText.length > 0': 'true',
};

test('access to the real clock, randomness or machine is rejected by name, or redirected to the simulated host', async () => {
  const calls = [...Object.keys(REFUSED), ...Object.keys(SIMULATED)];
  const cluster = { plugins: ['./asks.js'], hosts: ['m1'] };
  const step = (call: string) => ({ host: 'm1', run: `ask ${calls.indexOf(call)}` });
  const refused = Object.keys(REFUSED).map((call, at) => [
    `asks-${at}.yaml`,
    { cluster, timeline: [step(call)] },
  ]);
  const simulated = Object.entries(SIMULATED).map(([call, value]) => ({
    ...step(call),
    expect: value,
  }));
  const all = await played({
    'node_modules/keeps/index.js': `const { existsSync } = require('node:fs');
      module.exports = { exists: existsSync, isWindows: () => process.platform === 'win32' };`,
    'asks.js': `import { randomFillSync } from 'node:crypto';
      import fs from 'node:fs';
      import net from 'node:net';
      import { hostname } from 'node:os';
      import { sep } from 'node:path';
      import { pid } from 'node:process';
      import ofPackage from 'keeps';
      const { readdirSync } = fs;
      const ownText = fs.readFileSync(new URL(import.meta.url), 'utf8');
      const calls = [${calls.map((call) => `(sys) => ${call}`).join(',\n')}];
      export default { name: 'asks', summary: 'Asks', commands: {
        ask: { summary: 'Asks', usage: 'ask N', main: (sys, [n]) => sys.print(String(calls[n](sys))) } } };`,
    ...Object.fromEntries(refused),
    'simulated.yaml': { cluster, timeline: simulated },
    'loads.js': `const luck = Math.random();
      export default { name: 'loads', summary: 'Loads', commands: {
        ask: { summary: 'Asks', usage: 'ask', main: (sys) => sys.print(String(luck)) } } };`,
    'loads.yaml': {
      cluster: { ...cluster, plugins: ['./loads.js'] },
      timeline: [{ host: 'm1', run: 'ask' }],
    },
  });
  const used = failures(all).map(
    (message) => /used (.*), which is not/.exec(message ?? '')?.[1] ?? message,
  );
  expect(used.toSorted()).toEqual(
    [...Object.values(REFUSED), 'Math.random()', undefined].toSorted(),
  );
});
