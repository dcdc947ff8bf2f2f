/** The shared workload, on a plugin whose primary copies its lists to a replica. */

import { expect, test } from 'vitest';
import { english } from '../../../../core/base/errors/message.ts';
import { request, serveHttp } from '../../../../core/plugin/http.ts';
import {
  definePlugin,
  type ModelWorkload,
  modelWorkload,
  ProgramError,
  RefusedError,
  type System,
  t,
} from '../../../../core/plugin/index.ts';
import { failureReport } from '../../../../report/failure/model/report.ts';
import { describeHistory } from '../../../../report/summary/history.ts';
import { play } from '../../../support/play.ts';

interface Behaviour {
  readonly lagMs?: number;
  readonly refusesReads?: readonly string[];
  readonly copies?: number;
  readonly keepsRefused?: boolean;
}

/** Numbers that equal the written values by chance. */
const SLOTS = Array.from({ length: 100 }, (_, slot) => slot);

function serve(sys: System, { lagMs = 0, refusesReads = [], copies = 1, keepsRefused }: Behaviour) {
  const items: [key: string, value: number][] = [];
  const replicate = async (path: string, item: number) => {
    sys.observe('routed', { slots: SLOTS });
    await sys.sleep(lagMs);
    await request(sys, `http://s2:80${path}?copy=1`, { method: 'PUT', timeoutMs: 100 }).catch(() =>
      sys.observe('dropped', { item }),
    );
  };
  serveHttp(sys, 80, {
    'GET /:key/:value': ({ params }) =>
      refusesReads.includes(sys.host.name)
        ? { status: 503 }
        : { json: items.flatMap(([key, value]) => (key === params.key ? value : [])) },
    async 'PUT /:key/:value'({ params, path, query }) {
      const isPrimary = sys.host.name === 's1';
      const accepts = isPrimary || query.has('copy');
      if (accepts || keepsRefused)
        items.push(...Array(copies).fill([params.key, Number(params.value)]));
      const copied = isPrimary && replicate(path, Number(params.value));
      if (lagMs === 0) await copied;
      return { status: accepts ? 200 : 503 };
    },
  });
  sys.state('serving');
  return sys.forever();
}

const perform: ModelWorkload['perform'] = async (sys, { op, server, key, value }) => {
  const method = op === 'read' || op === 'get' ? 'GET' : 'PUT';
  const response = await request(sys, `http://${server}:80/${key}/${value}`, { method });
  if (!response.ok) throw new RefusedError('not the primary');
  return op === 'get' ? response.json<number[]>().at(-1) : response.text();
};

interface Setup extends Behaviour {
  readonly workload?: Partial<ModelWorkload>;
  readonly definition?: ReturnType<typeof modelWorkload>;
  readonly options?: object;
  readonly steps?: readonly object[];
  readonly scenario?: object;
}

async function playStore({
  workload,
  definition,
  options,
  steps = [],
  scenario,
  ...behaviour
}: Setup) {
  const store = () =>
    definePlugin({
      name: 'store',
      summary: 'Keeps lists',
      events: {
        routed: t.event({ slots: t.list(t.int()) }, () => 'routes a write'),
        dropped: t.event({ item: t.int() }, ({ item }) => `gives up copying ${item}`),
      },
      roles: {
        Store: {
          summary: 'Serves',
          states: ['serving'],
          jvm: false,
          main: (sys) => serve(sys, behaviour),
        },
      },
      workloads: {
        users: definition ?? modelWorkload({ model: 'set', role: 'Store', perform, ...workload }),
      },
    });
  const run = await play(
    {
      cluster: { hosts: { 's[1:2]': { roles: 'Store' }, c1: {}, c2: {} } },
      workloads: { users: { workload: 'store/users', host: 'c1', ...options } },
      timeline: [{ wait: '5s' }, ...steps],
      ...scenario,
    },
    { plugins: [store] },
  );
  const { history, measures } = run.result.workloads[0]!;
  return {
    run,
    failure: run.result.failure,
    summary: history?.collection,
    printed: describeHistory(history).join('\n'),
    lost: measures.lost?.value,
    measures,
  };
}

const STALE = { allow: 'stale-reads' };
const restart = (host: string) => [
  { fault: 'restart', process: 'Store', host },
  { expect: { cluster: 'whole' }, within: '10s' },
];

test.each(['set', 'append'] as const)(
  'a correct %s passes, with clients on two hosts',
  async (model) => {
    const { run, lost, printed } = await playStore({
      workload: { model },
      options: { host: ['c1', 'c2'] },
    });
    run.expectPassed();
    expect(lost).toBe(0);
    // Servers that answer at once get one pause to catch up, and no second.
    expect(run.result.virtualTimeMs).toBeLessThan(20_000);
    expect(printed).toMatch(
      /acknowledged at 5\.\d+ s\nread back \d+ acknowledged writes from s1, s2$/,
    );
  },
);

test.each(['s1', 's2'])('the loss of all data on %s is found and counted', async (host) => {
  for (const model of ['set', 'append', 'key-value'] as const) {
    const options = { clients: 1, staying: false, every: '2s' };
    const { run, lost } = await playStore({
      workload: { model },
      options,
      steps: [{ wait: '20s' }, ...restart(host)],
    });
    run.expectFailed(model === 'key-value' ? 'linearizability' : 'lost-writes');
    expect(lost).toBeGreaterThan(0);
  }
});

test('a loss names the values, their server and time, and the faults in force', async () => {
  const steps = [{ fault: 'partition', between: ['s1', 's2'], for: '3s' }, { wait: '6s' }];
  const { run, summary, lost } = await playStore({ options: STALE, steps });
  expect(summary!.lost).toHaveLength(lost!);
  expect(summary!.lost[0]).toMatchObject({
    server: 's1',
    missingOn: ['s2'],
    faults: [expect.stringContaining('partition')],
  });
  expect(run.report()).toContain(`${lost} acknowledged writes of \`users\` are lost`);
  expect(run.report()).toContain(`missing on s2: ${summary!.lost[0]!.value}, `);
  expect(run.report()).toMatch(/acknowledged by s1 from [\d.]+ s to [\d.]+ s, during .*partition/);
});

test('a fault that was healed after a stale read is shown with its end', async () => {
  const steps = [{ fault: 'partition', between: ['s1', 's2'], for: '3s' }, { wait: '6s' }];
  const { failure } = await playStore({ workload: { model: 'key-value' }, steps });

  const { timeline, cause } = failureReport(failure!);
  const partition = [...timeline, ...cause].find(({ kind }) => kind === 'step');
  expect(english(partition!.note!)).toMatch(/^\(until /);
});

test('a loss that replication has passed by shows the events of its value, and gets no advice to wait', async () => {
  const steps = [{ fault: 'partition', between: ['s1', 's2'], for: '3s' }, { wait: '6s' }];
  const { failure, summary } = await playStore({ options: STALE, steps });

  const events = failureReport(failure!).saw.filter(({ kind }) => kind === 'event');
  expect
    .soft(events.map(({ text }) => english(text)))
    .toEqual([
      'Store on s1: routes a write',
      `Store on s1: gives up copying ${summary!.lost[0]!.value}`,
    ]);
  expect(failure!.hint).toBeUndefined();
});

test('a replica that only lacks the latest values gets the advice to wait', async () => {
  const { failure } = await playStore({ lagMs: 4_000, options: { ...STALE, 'catch-up': '1s' } });
  expect(failure?.hint).toMatch(/cannot tell .* `catch-up`/);
});

test.each(['lost-writes', 'linearizability'])('`fails: %s` expects a loss', async (by) => {
  (await playStore({ steps: restart('s2'), scenario: { fails: { by } } })).run.expectPassed();
});

test('a lagging replica is stale, unless that is allowed, and has only its time to catch up', async () => {
  const strict = await playStore({ lagMs: 4_000 });
  expect(strict.failure).toMatchObject({
    by: 'linearizability',
    message: 'a read of `users` is stale',
  });
  expect(strict.lost).toBe(0);
  (await playStore({ lagMs: 4_000, options: STALE })).run.expectPassed();
  (await playStore({ lagMs: 4_000, options: { ...STALE, 'catch-up': '1s' } })).run.expectFailed(
    'lost-writes',
  );
});

test('duplicates fail, unless they are allowed', async () => {
  expect((await playStore({ copies: 2 })).failure?.actual).toContain('more than once');
  (await playStore({ copies: 2, workload: { allow: ['duplicates'] } })).run.expectPassed();
});

test('a refused write that takes effect is named', async () => {
  const { failure } = await playStore({ keepsRefused: true, options: STALE });
  expect(failure?.actual).toMatch(/has (\d+), although `add \1 at s2` .* failed: not the primary/);
});

test.each([
  { refusesReads: ['s2'] },
  { steps: [{ fault: 'pause', process: 'Store', host: 's2' }] },
])('a server without a final answer is named, and is no loss: %j', async (setup) => {
  const { run, printed } = await playStore(setup);
  run.expectPassed();
  expect(run.result.vacuous.map(({ code }) => code)).not.toContain('check/unread-server');
  expect(printed).toMatch(/writes from s1\n.*no final read succeeded on s2/);
});

test.each([
  { refusesReads: ['s1', 's2'] },
  { steps: [{ fault: 'kill', process: 'each Store' }] },
  { steps: [{ fault: 'power-off', host: 'c1' }] },
])('without a final read, the run does not pass: %j', async (setup) => {
  const { failure, lost } = await playStore(setup);
  expect([failure?.kind, lost]).toEqual(['history/no-final-read', undefined]);
});

test('a service that comes back late gets its time to catch up from then', async () => {
  const steps = [{ fault: 'partition', between: ['c1', ['s1', 's2']], for: '30s' }];
  (await playStore({ lagMs: 38_000, options: STALE, steps })).run.expectPassed();
});

test('a failed step is not replaced by the missing final reads', async () => {
  const steps = [{ expect: { count: 'Store', is: 3 } }];
  expect((await playStore({ lagMs: 4_000, options: STALE, steps })).failure?.kind).toBe(
    'expectation',
  );
});

test('an open outage ends with the clients, and not with the final reads', async () => {
  const steps = [{ fault: 'kill', process: 'Store', host: 's1' }, { wait: '3s' }];
  for (const model of ['set', 'key-value'] as const) {
    const { measures } = await playStore({
      workload: { model },
      options: { every: '100ms' },
      steps,
    });
    expect(measures['longest-outage']).toMatchObject({
      isOpen: true,
      value: expect.closeTo(3e6, -6),
    });
  }
});

test('with a linearizable model, a silent server gets only one final read', async () => {
  const steps = [{ fault: 'pause', process: 'Store', host: 's2' }];
  const { run } = await playStore({ workload: { model: 'key-value' }, steps });
  const [verifying] = run.events('workload/verifying');
  const later = run.events('workload/begun').filter(({ time }) => time >= verifying!.time);
  expect(later.map(({ data }) => data.what)).toEqual(['get k1 at s2']);
});

/** Until that time, reads of s2 end in an error that is no refusal. */
function withErrorsUntil(ms: number): Partial<ModelWorkload> {
  return {
    perform(sys, sent) {
      if (sent.server === 's2' && sys.clock.monotonic() < ms)
        throw new ProgramError('no such list');
      return perform(sys, sent);
    },
  };
}

test('a running server that neither answers nor refuses gets a note', async () => {
  const { run } = await playStore({ workload: withErrorsUntil(Infinity) });
  const note = run.result.vacuous.find(({ code }) => code === 'check/unread-server');
  expect(JSON.stringify(note)).toMatch(/s2.*no such list/);
});

const answersLocally: Partial<ModelWorkload> = {
  model: 'counter',
  async perform(sys, { op }) {
    const count = localCounts.get(sys) ?? 0;
    if (op === 'read') return count;
    return void localCounts.set(sys, count + 1);
  },
};
const localCounts = new WeakMap<System, number>();

const refusesLater: Partial<ModelWorkload> = {
  perform(sys, sent) {
    if (sent.server === 's2' && sys.clock.monotonic() > 8_000) throw new RefusedError('not ready');
    return perform(sys, sent);
  },
};

const outage = (fault: string, host: string[]) => [
  { fault, process: 'Store', host },
  { wait: '3s' },
  { heal: 'everything' },
  { wait: '3s' },
];

test.each<[string[], Setup]>([
  [[], { steps: outage('pause', ['s1']) }],
  [
    ['check/healed-at-once', 'check/no-write-after-fault'],
    { steps: [{ fault: 'partition', between: ['c1', 's1'] }, { heal: 'all' }] },
  ],
  [['check/server-not-back'], { steps: outage('pause', ['s1']), workload: refusesLater }],
  [['check/dead-server-answered'], { steps: outage('pause', ['s1']), workload: answersLocally }],
  [
    ['check/write-without-server'],
    { steps: outage('kill', ['s1', 's2']), workload: answersLocally },
  ],
])('the audit of a passing run notes %j', async (codes, setup) => {
  const { run } = await playStore(setup);
  run.expectPassed();
  expect(run.result.vacuous.flatMap(({ code }) => code ?? [])).toEqual(codes);
});

test('a server that is slow to start is asked until it answers', async () => {
  const { run, failure } = await playStore({
    workload: withErrorsUntil(35_000),
    steps: restart('s2'),
  });
  run.expectFailed('lost-writes');
  expect(failure?.hint).toContain('`catch-up`');
});

test('a server that passes its reads on is not named as read', async () => {
  const { printed } = await playStore({
    workload: { perform: (sys, sent) => perform(sys, { ...sent, server: 's1' }) },
  });
  expect(printed).toMatch(/from s1\n.* on s2$/);
});

test.each([false, true])(
  'a counter may answer with text, and its sums are checked: %s',
  async (isWrong) => {
    let sum = 0;
    const count: ModelWorkload['perform'] = (_, { op }) =>
      op === 'read' ? `${sum}\n` : ++sum + Number(isWrong);
    const { failure } = await playStore({ workload: { model: 'counter', perform: count } });
    expect(failure?.by).toBe(isWrong ? 'linearizability' : undefined);
  },
);

test('a replica that restarts empty in the last step is still read', async () => {
  const steps = [
    { wait: '20s' },
    { fault: 'kill', process: 'Store', host: 's2' },
    { heal: 'everything' },
  ];
  const options = { clients: 1, staying: false };
  const { run } = await playStore({ workload: { model: 'key-value' }, options, steps });
  run.expectFailed('linearizability');
});

test.each([0, 2])(
  'a queue is drained at the server that answers, since errors could hide %d losses',
  async (dropped) => {
    const queue: number[] = [];
    let hasDropped = false;
    const dropping: ModelWorkload['perform'] = (sys, { op, server, value }) => {
      if (op === 'enqueue') return queue.push(value);
      if (sys.clock.monotonic() < 8_000) throw new RefusedError('not yet');
      if (server === 's1') throw new ProgramError('broken');
      if (!hasDropped) queue.length -= dropped;
      hasDropped = true;
      return queue.shift();
    };
    const { run, failure } = await playStore({ workload: { model: 'queue', perform: dropping } });
    expect(failure?.by, run.report()).toBe(dropped > 0 ? 'linearizability' : undefined);
    expect(run.result.workloads[0]!.measures.unknown?.value, run.report()).toBe(1);
  },
);

test('a redirect does not replace the answer that a server has given itself', async () => {
  // The final reads begin after 16 s. s1 is late for them, so they are repeated.
  const redirecting: ModelWorkload['perform'] = (sys, sent) => {
    const seconds = sys.clock.monotonic() / 1_000;
    if (sent.server === 's1' && seconds > 12 && seconds < 20) throw new ProgramError('loading');
    return perform(sys, seconds < 20 ? sent : { ...sent, server: 's1' });
  };
  const { run } = await playStore({
    workload: { perform: redirecting },
    options: STALE,
    steps: restart('s2'),
  });
  run.expectFailed('lost-writes');
});

test('reads become rarer as the set grows', async () => {
  const { summary, measures } = await playStore({ options: { every: '10ms', servers: 's1' } });
  expect(summary!.acknowledgedWrites / measures.acknowledged!.value).toBeGreaterThan(0.7);
});

test('a bug in `perform` ends the run', async () => {
  const { failure } = await playStore({ workload: { perform: () => ({}) } });
  expect(failure).toMatchObject({
    exit: 3,
    message: expect.stringContaining('must return an array'),
  });
});

test.each([
  [{ model: 'sett' }, 'cannot be sett; available: set, append'],
  [{ model: 'queue', allow: ['duplicates'] }, 'cannot be duplicates'],
  [{ allow: 'duplicates' }, 'must be an array'],
  [{ operations: ['read'] }, 'needs `read` and a write'],
  [{ role: undefined }, 'needs the name of a `role`'],
])('%j is refused', (given, message) => {
  expect(() => modelWorkload({ model: 'set', role: 'Store', perform, ...given } as never)).toThrow(
    message,
  );
});

test('an option that a plugin calls `bursts` keeps its meaning', async () => {
  const base = modelWorkload({ model: 'set', role: 'Store', perform });
  const definition = { ...base, options: { ...base.options, bursts: t.bool({ optional: true }) } };
  const writes = async (bursts: boolean) =>
    (await playStore({ definition, options: { bursts } })).measures.acknowledged!.value;
  expect(await writes(true)).toBe(await writes(false));
});
