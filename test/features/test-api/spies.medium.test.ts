/** A spy in a plugin object changes no verdict. It sees the calls of the reported run, and never those of replays. */

import { EventEmitter } from 'node:events';
import { mock } from 'node:test';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { definePlugin, type System, t } from '../../../core/plugin/index.ts';
import { connect } from '../../../core/plugin/zookeeper.ts';
import { play } from '../../../features/test-api/index.ts';

beforeAll(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}));

const cluster = { hosts: { m1: { roles: ['QuorumPeerMain'] }, c1: {} } };
const PAGE = { host: 'c1', run: 'page' };
const SERVING = { expect: { cluster: 'serving' } };
/** Only a client can notice it. */
const UNRESOLVABLE = { fault: 'unresolvable', host: 'm1' };
const DELAY = { fault: 'delay', between: ['c1', 'm1'], by: '1ms' };
const CLIENT_FAILED = 'a new `zookeeper` client on c1';

/** Prints what the spy returns, so that a replay from other values would differ. */
const pager = (onPage: () => unknown) =>
  definePlugin({
    name: 'pager',
    summary: 'Pages',
    commands: {
      page: { summary: 'Pages', usage: 'page', main: (sys) => sys.print(`${onPage()}`) },
    },
  });

class Counter {
  #calls = 0;
  readonly listener = () => this.add();

  add(): number {
    return ++this.#calls;
  }

  get calls(): number {
    return this.#calls;
  }
}

class Subclass extends Counter {}

type Spy = readonly [call: () => unknown, count: () => number];

function counter(calls = 0): Spy {
  return [() => calls++, () => calls];
}

function nodeMock(): Spy {
  const spy = mock.fn(() => 'later');
  spy.mock.mockImplementationOnce(() => 'first');
  return [spy, () => spy.mock.callCount()];
}

function listener(): Spy {
  const [call, count] = counter();
  const emitter = new EventEmitter().on('page', call);
  return [() => emitter.emit('page'), count];
}

test.each<[string, () => Spy]>([
  ['a counter', counter],
  [
    'a counter that two functions share',
    ([add, read] = counter()) => [() => [add(), read()], read],
  ],
  ['two equal counters', (a = counter(), b = counter()) => [() => [a[0](), b[0]()], b[1]]],
  ['a list', (calls: number[] = []) => [() => calls.push(1), () => calls.length]],
  ['a field', (seen = { calls: 0 }) => [() => seen.calls++, () => seen.calls]],
  ['a map', (seen = new Map([[0, 0]])) => [() => seen.set(seen.size, 0).size, () => seen.size - 1]],
  ['a set', (seen = new Set([0])) => [() => seen.add(seen.size).size, () => seen.size - 1]],
  ['a typed array', (seen = new Int32Array(1)) => [() => seen[0]!++, () => seen[0]!]],
  ['a proxy', (seen = new Proxy({ calls: 0 }, {})) => [() => seen.calls++, () => seen.calls]],
  ['a bound method', (calls: number[] = []) => [calls.push.bind(calls, 1), () => calls.length]],
  ['a private field', (seen = new Subclass()) => [() => seen.add(), () => seen.calls]],
  ['an arrow method', (seen = new Counter()) => [() => seen.listener(), () => seen.calls]],
  ['a listener', listener],
  [
    'a mock of Vitest',
    (spy = vi.fn().mockReturnValueOnce(1)) => [spy, () => spy.mock.calls.length],
  ],
  ['a mock of node:test', nodeMock],
])('clients decide `cluster: serving` beside %s, which records one call', async (_, createSpy) => {
  const [call, count] = createSpy();
  const timeline = [PAGE, UNRESOLVABLE, SERVING, PAGE];
  const run = await play({ cluster, timeline }, { plugins: [pager(call)] });
  expect(run.expectFailed().actual).toContain(CLIENT_FAILED);
  expect(count()).toBe(1);
});

test.each([1, 2, 3] as const)(
  'level %i passes a true claim, and fails a false one',
  async (strictLevel) => {
    const spy = vi.fn();
    const options = { plugins: [pager(spy)], strictLevel };
    (await play({ cluster, timeline: [PAGE, SERVING] }, options)).expectPassed();
    const run = await play({ cluster, timeline: [PAGE, UNRESOLVABLE, SERVING] }, options);
    expect(run.expectFailed().actual).toContain(CLIENT_FAILED);
    expect(spy).toHaveBeenCalledTimes(2);
  },
);

test('a spy sees the steps after a check that only clients can decide', async () => {
  const spy = vi.fn();
  const timeline = [PAGE, { fault: 'loss', between: ['c1', 'm1'], rate: '1%' }, SERVING, PAGE];
  (await play({ cluster, timeline }, { plugins: [pager(spy)] })).expectPassed();
  expect(spy).toHaveBeenCalledTimes(2);
});

const ENSEMBLE = { hosts: { ...cluster.hosts, m2: cluster.hosts.m1, m3: cluster.hosts.m1 } };
const LED = { expect: { cluster: 'led' } };

test.each([
  [
    'a harmless fault and job',
    3,
    undefined,
    [{ host: 'c1', run: 'sleep 5 && page &' }, DELAY, LED],
  ],
  [
    'a check that comes too soon',
    1,
    'check/too-soon',
    [
      { fault: 'partition', between: ['m1', ['m2', 'm3']] },
      { expect: { role: 'QuorumPeerMain', host: 'm1', is: 'follower' } },
    ],
  ],
  [
    'a harmful job',
    2,
    'check/harm-pending',
    [{ host: 'm1', run: 'sleep 5 && pkill -9 java &' }, LED],
  ],
] as const)('a replay judges %s at level %i', async (_, strictLevel, by, steps) => {
  const [call, count] = counter();
  const scenario = { cluster: ENSEMBLE, timeline: [PAGE, ...steps] };
  const run = await play(scenario, { plugins: [pager(call)], strictLevel });
  expect(run.failure?.by, run.report()).toBe(by);
  expect(count()).toBe(1);
});

test('spies in a role and in a check see the same calls as in a run without replays', async () => {
  const callsWith = async (check: object) => {
    const calls: string[] = [];
    const plugin = definePlugin({
      name: 'agent',
      summary: 'Registers',
      roles: {
        Agent: {
          summary: 'Registers',
          states: ['registered'],
          async main(sys) {
            await (await connect(sys, ['m1:2181'])).create('/agent', `${calls.push('role')}`);
            sys.state('registered');
            return sys.forever();
          },
        },
      },
      writes: { check: () => ({ holds: true, saw: 'it accepts writes' }) },
      expectations: {
        asked: {
          summary: 'Holds',
          example: { 'agent/asked': 'once' },
          options: { asked: t.text() },
          check: () => ({ holds: calls.push('check') > 0, saw: 'it was asked' }),
        },
      },
    });
    const hosts = { ...cluster.hosts, a1: { roles: ['Agent'] } };
    const registered = { expect: { znode: '/agent', exists: true }, within: '30s' };
    const timeline = [registered, { expect: { 'agent/asked': 'once' } }, check];
    (await play({ cluster: { hosts }, timeline }, { plugins: [plugin] })).expectPassed();
    return calls;
  };
  expect(await callsWith(SERVING)).toEqual(await callsWith(LED));
});

test('a fault with `in` hits the same call in a replay', async () => {
  const outcomes: string[] = [];
  const register = async (sys: System) => {
    const client = await connect(sys, ['m1:2181']);
    outcomes.push(await client.create('/page', '').catch(() => 'failed'));
  };
  const page = { summary: 'Pages', usage: 'page', main: register };
  const plugins = [definePlugin({ name: 'pager', summary: 'Pages', commands: { page } })];
  const fault = { fault: 'fail-call', host: 'c1', method: 'create', in: 'register' };
  (await play({ cluster, timeline: [fault, PAGE, SERVING] }, { plugins })).expectPassed();
  expect(outcomes).toEqual(['failed']);
});

test('a run that times out or throws is reported as such', async () => {
  const [call, count] = counter();
  const plugins = [pager(() => JSON.parse(`${call()} pages`))];
  const threw = await play({ cluster, timeline: [PAGE, SERVING] }, { plugins });
  expect([threw.failure?.kind, count()]).toEqual(['machine/program-threw', 1]);
  const timeline = [{ ...SERVING, for: '50m' }];
  const late = await play({ cluster: ENSEMBLE, timeline }, { plugins, timeoutMs: 1 });
  expect(late.failure?.kind).toBe('executor/timed-out');
});

test('runs that start together may share a spy', async () => {
  const [call, count] = counter();
  const start = () => play({ cluster, timeline: [PAGE, SERVING] }, { plugins: [pager(call)] });
  for (const run of await Promise.all([start(), start()])) run.expectPassed();
  expect(count()).toBe(2);
});

test('a copy finds its key in a `WeakMap`', async () => {
  const key = {};
  const names = new WeakMap([[key, 'known']]);
  const plugins = [slowPager(() => names.get(key))];
  const page = { ...PAGE, expect: 'known' };
  (await play({ cluster, timeline: [page, SERVING] }, { plugins })).expectPassed();
  const run = await play({ cluster, timeline: [page, UNRESOLVABLE, SERVING] }, { plugins });
  expect(run.expectFailed().actual).toContain(CLIENT_FAILED);
});

/** The command also sleeps, so that no recording can stand in for it. */
function slowPager(onPage: () => unknown) {
  const main = async (sys: System) => {
    await sys.sleep(1);
    sys.print(`${onPage()}`);
  };
  return definePlugin({
    name: 'pager',
    summary: 'Pages',
    commands: { page: { summary: 'Pages', usage: 'page', main } },
  });
}

test.each([
  ['`cluster: serving`', [SERVING]],
  ['a strict rule', [DELAY, LED]],
])('%s gets no verdict from replays that differ from the run', async (_, steps) => {
  vi.stubEnv('PAGES', '');
  onTestFinished(() => void vi.unstubAllEnvs());
  const plugins = [slowPager(() => (process.env.PAGES += 'x'))];
  const playing = play({ cluster, timeline: [PAGE, ...steps] }, { plugins, strictLevel: 3 });
  await expect(playing).rejects.toMatchObject({ code: 'plugin/not-repeatable' });
});

class Pages {
  calls = 0;

  spy(): Spy {
    return [() => this.calls++, () => this.calls];
  }
}

function eventTarget(): Spy {
  const [call, count] = counter();
  const target = new EventTarget();
  target.addEventListener('page', call);
  return [() => target.dispatchEvent(new Event('page')), count];
}

function globalList(): Spy {
  const pages: number[] = [];
  vi.stubGlobal('pages', pages);
  onTestFinished(() => void vi.unstubAllGlobals());
  return [() => Reflect.get(globalThis, 'pages').push(1), () => pages.length];
}

test.each<[string, () => Spy]>([
  ['an iterator', (all = [0, 1, 2].values()) => [() => all.next().value, () => all.next().value!]],
  ['an event target', eventTarget],
  ['a global', globalList],
  ['the `this` of a method', () => new Pages().spy()],
])('a recording stands in for a command that counts in %s', async (_, createSpy) => {
  const [call, count] = createSpy();
  const options = { plugins: [pager(call)], strictLevel: 3 } as const;
  (await play({ cluster, timeline: [PAGE, DELAY, LED, SERVING] }, options)).expectPassed();
  const run = await play({ cluster, timeline: [PAGE, UNRESOLVABLE, SERVING] }, options);
  expect(run.expectFailed().actual).toContain(CLIENT_FAILED);
  expect(count()).toBe(2);
});

test('a call that the recording lacks is not guessed', async () => {
  const answers = ['calm', 'kill'];
  const job = { host: 'm1', run: 'sleep 5 && page | grep kill && pkill -9 java &' };
  const timeline = [{ ...PAGE, host: 'm1' }, job, LED];
  const run = await play(
    { cluster, timeline },
    { plugins: [pager(() => answers.shift())], strictLevel: 2 },
  );
  expect([run.failure?.by, answers]).toEqual(['check/harm-pending', ['kill']]);
});

test('words in a string do not change what a spy sees', async () => {
  let calls = 0;
  const plugins = [slowPager(() => `Check this. Then import(${++calls}).`)];
  (
    await play({ cluster, timeline: [PAGE, DELAY, LED, SERVING] }, { plugins, strictLevel: 3 })
  ).expectPassed();
  expect(calls).toBe(1);
});

test('reading an object triggers no trap of a proxy', async () => {
  const trap = vi.fn();
  const traps = { get: trap, getOwnPropertyDescriptor: trap, getPrototypeOf: trap, ownKeys: trap };
  const settings = new Proxy({}, traps);
  const others = [new Proxy([], traps), new Proxy(() => {}, traps), Object.create(settings)];
  const plugins = [slowPager(() => [typeof settings, others.length])];
  (await play({ cluster, timeline: [PAGE, SERVING] }, { plugins })).expectPassed();
  expect(trap).not.toHaveBeenCalled();
});

test('an object with its own client is not judged by replays that start from other state', async () => {
  let starts = 0;
  const attempt = vi.fn(async () => ({ holds: starts > 1, saw: 'read-only' }));
  const main = (sys: System) => {
    starts++;
    sys.state('up');
    return sys.forever();
  };
  const store = definePlugin({
    name: 'store',
    summary: 'Rejects writes until it restarts',
    roles: { Store: { summary: 'Stores', states: ['up'], main } },
    writes: {
      check: () => ({ holds: true, saw: 'it runs' }),
      attempt,
    },
  });
  const hosts = { ...cluster.hosts, s1: { roles: ['Store'] } };
  const run = await play({ cluster: { hosts }, timeline: [SERVING] }, { plugins: [store] });
  expect(run.expectFailed().actual).toContain('read-only');
  expect(attempt).toHaveBeenCalled();
});

test('a role that exits only after its first start fails', async () => {
  const playWith = (crashes: number) => {
    const seen = new WeakSet();
    const main = async (sys: System) => {
      seen.add(sys);
      const isDoomed = crashes-- > 0;
      sys.state('up');
      await sys.sleep(300_000);
      return isDoomed ? 1 : sys.forever();
    };
    const roles = { Store: { summary: 'Stores', states: ['up'], main } };
    const plugins = [definePlugin({ name: 'store', summary: 'Stores', roles })];
    const hosts = { s1: { roles: ['Store'] }, c1: {} };
    const timeline = [
      { fault: 'partition', between: ['s1', 'c1'] },
      { expect: { role: 'Store', host: 's1', is: 'up' } },
    ];
    return play({ cluster: { hosts }, timeline }, { plugins, strictLevel: 3 });
  };
  (await playWith(0)).expectPassed();
  (await playWith(1)).expectFailed();
});

test("another plugin's client is refused by a copy as by the original", async () => {
  const user = {};
  const banned = new WeakSet([user]);
  const main = (sys: System) => {
    sys.net.listen(80, (connection) => connection.write(Uint8Array.of(Number(banned.has(user)))));
    return sys.forever();
  };
  const gate = definePlugin({
    name: 'gate',
    summary: 'Admits',
    roles: { Gate: { summary: 'Admits', states: [], main } },
  });
  const client = definePlugin({
    name: 'visitor',
    summary: 'Visits',
    roles: { Visitor: { summary: 'Idles', states: [], main: (sys) => sys.forever() } },
    writes: {
      check: () => ({ holds: true, saw: 'it runs' }),
      attempt: (sys) =>
        sys.promise((resolve) => {
          sys.net.connect('s1', 80).onData = ([isBanned]) =>
            resolve({ holds: !isBanned, saw: 'banned' });
        }),
    },
  });
  const scenario = {
    cluster: { hosts: { s1: { roles: ['Gate', 'Visitor'] } } },
    timeline: [{ wait: '2s' }, SERVING],
  };
  const run = await play(scenario, { plugins: [gate, client] });
  expect(run.expectFailed().actual).toContain('banned');
});

test('a spy with an iterator misses the steps after clients fail, and gets its iterator back', async () => {
  const all = [0, 1, 2].values();
  const [call, count] = counter();
  const plugins = [slowPager(() => [call(), typeof all.next()])];
  (
    await play({ cluster, timeline: [PAGE, UNRESOLVABLE, SERVING, PAGE] }, { plugins })
  ).expectFailed();
  expect([count(), Reflect.ownKeys(all)]).toEqual([1, []]);
});
