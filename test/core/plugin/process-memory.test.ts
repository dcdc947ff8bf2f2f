/** In a test, each process of a plugin that the cluster names as a file has its own memory. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { play } from '../../support/play.ts';
import { FILES, SEPARATE, STUCK } from './process-memory.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-memory-'));
for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);

afterAll(() => {
  rmSync(folder, { recursive: true });
  for (const key of ['madeAtLoad', 'madeLater', 'askedEarly'])
    Reflect.deleteProperty(globalThis, key);
  Reflect.deleteProperty(JSON, 'madeAtLoad');
});

test('modules, static fields, globals and the environment are private to each process', async () => {
  const run = await play(SEPARATE, { folder, strict: true });
  expect(run.expectPassed().warnings).toEqual([]);
  expect(process.env.TALLY_MARK).toBeUndefined();
});

test("processes do not share the test's copy of a CommonJS module", async () => {
  const main = '(sys) => sys.print(String(++old.count))';
  const commands = `{ count: { summary: 'Counts', usage: 'count', main: ${main} } }`;
  const text = `import old from './old.cjs';\nexport default { name: 'old', summary: 'Counts', commands: ${commands} };`;
  writeFileSync(join(folder, 'old.cjs'), 'exports.count = 0;');
  writeFileSync(join(folder, 'uses-old.js'), text);
  const load = () => createRequire(import.meta.url)(join(folder, 'old.cjs'));
  const ofTest = load();
  const cluster = { plugins: ['./uses-old.js'], hosts: ['m1', 'm2'] };
  const timeline = cluster.hosts.map((host) => ({ host, run: 'count', expect: '1' }));
  (await play({ cluster, timeline }, { folder })).expectPassed();
  expect(load()).toBe(ofTest);
});

test('a plugin with a top-level `await` cannot share a new global either', async () => {
  const main = '(sys) => sys.print(String((globalThis.waited = (globalThis.waited ?? 0) + 1)))';
  const commands = `{ count: { summary: 'Counts', usage: 'count', main: ${main} } }`;
  const text = `await null;\nexport default { name: 'waits', summary: 'Waits', commands: ${commands} };`;
  writeFileSync(join(folder, 'waits.ts'), text);
  const cluster = { plugins: ['./waits.ts'], hosts: ['m1', 'm2'] };
  const timeline = ['m1', 'm2', 'm1'].map((host) => ({ host, run: 'count', expect: '1' }));
  (await play({ cluster, timeline }, { folder })).expectPassed();
});

/** Expects that a command prints the same on two hosts. `atLoad` is code at the top of its file. */
async function expectOnBothHosts(name: string, atLoad: string, main: string, printed: string) {
  const commands = `{ show: { summary: 'Shows', usage: 'show', async main(sys) { ${main} } } }`;
  const text = `${atLoad}\nexport default { name: '${name}', summary: 'Shows', commands: ${commands} };`;
  writeFileSync(join(folder, `${name}.ts`), text);
  const cluster = { plugins: [`./${name}.ts`], hosts: ['m1', 'm2'] };
  const timeline = cluster.hosts.map((host) => ({ host, run: 'show', expect: printed }));
  const run = await play({ cluster, timeline }, { folder, strict: true });
  expect(run.expectPassed().warnings).toEqual([]);
}

test('a process cannot see the name of a global that another process created', async () => {
  const atLoad = "if (!('askedEarly' in globalThis)) globalThis.askedEarly = [];";
  const main = `if (!Object.hasOwn(globalThis, 'askedLate')) globalThis.askedLate = [];
    await sys.sleep(1);
    sys.print([askedEarly.push(0), askedLate.push(0)].join());`;
  await expectOnBothHosts('asks', atLoad, main, '1,1');
  expect('askedLate' in globalThis).toBe(false);
});

test('a global that is defined rather than assigned is also private to its process', async () => {
  const main = `if (!globalThis.defined) Object.defineProperty(globalThis, 'defined', { value: [], configurable: true });
    sys.print(String(globalThis.defined.push(0)));`;
  await expectOnBothHosts('defines', '', main, '1');
});

test('an assignment to an undeclared variable throws in a plugin that uses globals', async () => {
  const main = 'try { misspelt = globalThis.Math; } catch (error) { sys.print(error.name); }';
  await expectOnBothHosts('misspells', '', main, 'ReferenceError');
});

test('a property that a process puts on a built-in object fails `strict`', async () => {
  const emit = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => {
    emit.mockRestore();
    Reflect.deleteProperty(Math, 'stuck');
  });
  const run = await play(STUCK, { folder, strict: true });
  expect(run.expectFailed('check/shared-memory').message).toContain('`Math.stuck`');
});

test('a global that the test created stays shared, and causes a warning', async () => {
  const emit = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => emit.mockRestore());
  Reflect.set(globalThis, 'madeLater', 10);
  const timeline = [{ host: 'm1', run: 'count', expect: '2 2 2 2 12 2' }];
  const run = await play({ ...SEPARATE, timeline }, { folder, strict: true });
  expect(run.expectPassed().warnings[0]?.message).toContain('`globalThis.madeLater`');
  expect(Reflect.get(globalThis, 'madeLater')).toBe(12);
});

test('`play` restores `process.env`, even after overlapping and invalid runs', async () => {
  const [object, values] = [process.env, { ...process.env }];
  Reflect.deleteProperty(globalThis, 'madeLater');
  const timeline = SEPARATE.timeline.slice(2);
  await Promise.all([
    expect(play({ ...SEPARATE, timeline: [{}] }, { folder })).rejects.toThrow(),
    expectOnBothHosts('sets', "process.env.AT_LOAD = 'a';", "sys.print('ran');", 'ran'),
    play({ ...SEPARATE, timeline }, { folder }).then((run) => run.expectPassed()),
  ]);
  expect(process.env === object).toBe(true);
  expect(Object.keys(process.env)).toEqual(Object.keys(values));
});
