/** Whatever a bare object's role uses, its spy sees one run, and a late exit is found. Otherwise, `play` warns. */

import { compileFunction } from 'node:vm';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { definePlugin, type System } from '../../../core/plugin/index.ts';
import { play } from '../../../features/test-api/index.ts';

beforeAll(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}));
afterEach(() => void Reflect.deleteProperty(globalThis, 'storeStarts'));

const scenario = {
  cluster: { hosts: { s1: { roles: ['Store'] }, c1: {} } },
  timeline: [
    { fault: 'partition', between: ['s1', 'c1'] },
    { expect: { role: 'Store', host: 's1', is: 'up' } },
  ],
};

const Box = compileFunction(
  'return class { #item; constructor(item) { this.#item = item; } get() { return this.#item; } }',
  [],
  { filename: '/node_modules/box.js' },
)();

/** `body` returns a function, whose first answer must be true. The trace of the run does not show the answer. */
async function playStore(body: string, isBroken: boolean) {
  const ask = compileFunction(body, ['Box'], { filename: '/stub.js' })(Box);
  let starts = 0;
  const main = async (sys: System) => {
    starts++;
    const isDoomed = ask(sys) && isBroken;
    sys.state('up');
    await sys.sleep(300_000);
    return isDoomed ? 1 : sys.forever();
  };
  const roles = { Store: { summary: 'Stores', states: ['up'], main } };
  const plugins = [definePlugin({ name: 'store', summary: 'Stores', roles })];
  const { passed } = await play(scenario, { plugins, strictLevel: 3 });
  return { passed, starts };
}

const TWINS = 'const make = (n = 0) => () => n++; const [a, b] = [make(), make()];';

const REPEATABLE = {
  'a generator': 'const all = (function* () { yield* [true]; })(); return () => all.next().value;',
  'a generator with an outer counter':
    'let n = 0; const all = (function* () { for (;;) yield n++; })(); return () => !all.next().value;',
  'an object from an iterator':
    'const all = [{ n: 0 }].values(); return () => all.next().value?.n === 0;',
  'an import': "let n = 0; return () => (n++ < 0 ? import('node:fs') : n === 1);",
  'a settled promise': 'const ready = Promise.resolve(); return () => ready instanceof Promise;',
  'a promise that it resolves':
    'const gate = {}; gate.promise = new Promise((open) => { gate.open = open; }); return () => !gate.open();',
  'a listener from a constructor':
    'class Bus { n = 0; constructor() { this.listeners = [() => this.n++]; } } const bus = new Bus(); return () => !bus.listeners[0]();',
  'a WeakMap': 'const key = {}; const map = new WeakMap([[key, 1]]); return () => map.delete(key);',
  'a WeakRef': 'const key = {}; const ref = new WeakRef(key); return () => ref.deref() === key;',
  'an EventTarget':
    "let n = 0; const bus = new EventTarget(); bus.addEventListener('a', () => n++); return () => bus.dispatchEvent(new Event('a')) && n === 1;",
  'an AbortController':
    'const stop = new AbortController(); const { signal } = stop; return () => !signal.aborted && !stop.abort() && signal.aborted;',
  'a global': 'globalThis.storeStarts = []; return () => globalThis.storeStarts.push(1) === 1;',
  'a global by its name': 'globalThis.storeStarts = 0; return () => !storeStarts++;',
  'a global that it creates':
    'return () => (globalThis.storeStarts = (globalThis.storeStarts ?? 0) + 1) === 1;',
  'two views of a buffer':
    'const bytes = new Uint8Array(1); const view = new DataView(bytes.buffer); return () => ++bytes[0] && view.getUint8(0) === 1;',
  "Node's objects":
    "const [host, query] = [process, new URLSearchParams('a=1')]; return () => host.pid && query.has('a');",
  "a library's object": 'const key = {}; const box = new Box(key); return () => box.get() === key;',
  'two equal counters': `${TWINS} return () => a() + b() < 2;`,
  'two equal counters that decide its fate': `${TWINS} return () => a() + b() === 0;`,
  'two functions with one counter':
    'let n = 0; const make = () => () => n++; const [a, b] = [make(), make()]; return () => a() + b() === 1;',
};

for (const isBroken of [false, true]) {
  const verdict = isBroken ? 'a broken role fails' : 'a healthy role passes';
  test.each(Object.entries(REPEATABLE))(`${verdict}, and starts once, with %s`, async (_, body) => {
    expect(await playStore(body, isBroken)).toEqual({ passed: !isBroken, starts: 1 });
  });
}

test.each([
  ["a library's object has changed", 'const box = new Box([true]); return () => box.get().pop();'],
  [
    'a generator assigns to what the role reads',
    'let n = 0; const all = (function* () { for (;;) yield n++; })(); return () => all.next() && n === 1;',
  ],
  [
    'the run does not show whether two scopes are one',
    'const make = (n = 0) => (by) => (n += by); const [a, b] = [make(), make()]; return () => [a(1), b(0), a(-1)][1] === 0;',
  ],
])('a healthy role still passes, and a broken one gets a warning, if %s', async (_, body) => {
  expect((await playStore(body, false)).passed).toBe(true);
  vi.mocked(process.emitWarning).mockClear();
  await playStore(body, true);
  expect(process.emitWarning).toHaveBeenCalledWith(
    expect.stringContaining('may have missed a failure'),
    expect.anything(),
  );
});

test('copying leaves no global behind', async () => {
  await playStore('return () => true;', false);
  expect(Object.hasOwn(globalThis, '__quorateInspected')).toBe(false);
});
