/** Hosts share the memory of a plugin that a test passes as an object, and the run says so. */

// biome-ignore-all lint/suspicious/noAssignInExpressions: each case changes and reads a value in one line
// biome-ignore-all lint/complexity/noStaticOnlyClass: static fields are one of the cases

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { play } from '../../../core/play/index.ts';
import { isAssigned, isRead } from '../../../core/play/variable-uses.ts';
import { type System, t } from '../../../core/plugin/index.ts';
import * as store from './store.ts';
import { addNote, nextNumber } from './store.ts';

const SCENARIO = {
  cluster: { plugins: [], hosts: ['m1', 'm2'] },
  start: 'bare',
  timeline: [
    { host: 'm1', run: 'note' },
    { host: 'm2', run: 'note' },
  ],
};

async function playWith(main: (sys: System) => void, scenario: object = SCENARIO) {
  const commands = { note: { summary: 'Notes', usage: 'note', main } };
  const plugins = [{ name: 'notes', summary: 'Notes', commands }];
  return (await play({ ...scenario }, { plugins, strict: true })).expectPassed();
}

const sharedIn = async (main: (sys: System) => void) =>
  (await playWith(main)).warnings.map(({ message }) => /share `(.*?)`/.exec(message)?.[1]);

beforeEach(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}));

afterEach(() => {
  vi.restoreAllMocks();
  Reflect.deleteProperty(globalThis, 'lastHost');
  Reflect.deleteProperty(Math, 'lastHost');
  delete process.env.LAST_HOST;
});

class Registry {
  static hosts: string[] = [];
  static #count = 0;
  static next = () => ++Registry.#count;
}

const outside = globalThis as { lastHost?: string };
const queue: string[] = [];
const mailbox = {
  letters: [] as string[],
  add(sys: System) {
    this.letters.push(sys.host.name);
    sys.print(this.letters.join());
  },
};
const sent: string[] = [];
const received = sent;
let last = '';

test.each<[string, (sys: System) => void]>([
  ['last', (sys) => sys.print((last += sys.host.name))],
  ['notes', (sys) => sys.print(addNote(sys.host.name))],
  ['number', (sys) => sys.print(`${nextNumber()}`)],
  ['table', (sys) => sys.print(`${store.table.set(sys.host.name, 1).size}`)],
  ['Registry.hosts', (sys) => sys.print(`${Registry.hosts.push('one')}`)],
  ['Registry', (sys) => sys.print(`${Registry.next()}`)],
  ['queue', (sys) => sys.print(`${sys.host.name === 'm1' ? queue.push('one') : queue.pop()}`)],
  ['lastHost', (sys) => sys.print(((globalThis as typeof outside).lastHost ??= sys.host.name))],
  ['lastHost', (sys) => sys.print((outside.lastHost ??= sys.host.name))],
  ['mailbox.letters', (sys) => void mailbox.add(sys)],
  [
    'sent',
    (sys) => {
      sent.push(sys.host.name);
      sys.print(received.join());
    },
  ],
  ['Math', (sys) => sys.print(((Math as typeof outside).lastHost ??= sys.host.name))],
  ['process.env', (sys) => sys.print((process.env.LAST_HOST ??= sys.host.name))],
])('a warning names `%s`, which hosts change and read', async (name, main) => {
  expect(await sharedIn(main)).toEqual([name]);
});

test('what the hosts only count for the test, or only read, gets no warning', async () => {
  let calls = 0;
  const hosts: string[] = [];
  const greetings = new Map([['m1', 'hello']]);
  const shared = await sharedIn((sys) => {
    calls++;
    hosts.push(sys.host.name);
    sys.print(greetings.get(sys.host.name) ?? 'no hosts, no calls');
  });
  expect([shared, calls, hosts]).toEqual([[], 2, ['m1', 'm2']]);
});

test('a check that reads what a host has only written gets the warning', async () => {
  const written: string[] = [];
  const main = (sys: System) => void written.push(sys.host.name);
  const check = () => ({ holds: written.length === 2, saw: '' });
  const plugin = {
    name: 'notes',
    summary: 'Notes',
    commands: { note: { summary: 'Notes', usage: 'note', main } },
    expectations: {
      kept: {
        summary: 'Is kept',
        options: { kept: t.text() },
        example: { 'notes/kept': 'all' },
        check,
      },
    },
  };
  const run = await play(SCENARIO, { plugins: [plugin] });
  expect(run.warnings[0]?.message).toContain('`written`');
});

test('the warning is in the report and on the console, unless the cluster turns it off', async () => {
  let turns = 0;
  const main = (sys: System) => sys.print(`${turns++}`);
  expect((await playWith(main)).report()).toContain('share `turns`');
  expect(process.emitWarning).toHaveBeenCalledWith(expect.stringContaining('`turns`'), {
    type: 'QuorateWarning',
    code: 'check/shared-memory',
  });
  const cluster = {
    ...SCENARIO.cluster,
    without: [{ warning: 'check/shared-memory', because: 'they take turns' }],
  };
  expect((await playWith(main, { ...SCENARIO, cluster })).warnings).toEqual([]);
});

test.each([
  ['{ n++; ++n; n += 2; n = 0; n.calls--; n[host] = 1; n.push(1); if (a) n.add(1) }', false],
  ['(sys) => { print(n) }', true],
  ['{ if (n++ === 0) fail() }', true],
  ['{ n = n + 1 }', true],
  ['{ n ??= 1 }', true],
  ['() => ++n', true],
  ['{ n.get(key).send() }', true],
])('`%s` reads `n`: %s', (code, reads) => {
  expect(isRead('n', code)).toBe(reads);
});

test.each([
  ['n ||= 1', true],
  ['--n', true],
  ['[n, m] = pair', true],
  ['n === 1; n >= 2; n.size = 1; n => 1; an = 1', false],
])('`%s` assigns `n`: %s', (code, assigns) => {
  expect(isAssigned('n', code)).toBe(assigns);
});
