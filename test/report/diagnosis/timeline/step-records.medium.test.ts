/** What programs and steps record for the report of a failure. */

import { describe, expect, test } from 'vitest';
import {
  type PluginDefinition,
  publishCondition,
  type System,
  t,
} from '../../../../core/plugin/index.ts';
import { withEffects } from '../../../../report/failure/model/fact.ts';
import { failureReport } from '../../../../report/failure/model/report.ts';
import { play } from '../../../support/play.ts';

const FAIL = { expect: { file: '/absent', host: 'c' } };

async function failedRun(start: (sys: System) => unknown, ...steps: object[]) {
  const plugin = (): PluginDefinition => ({
    name: 'app',
    summary: 'Works',
    events: {
      dropped: t.event({ count: t.int() }, ({ count }) => `drops ${count}`, {
        isDamage: ({ count }) => count !== 0,
      }),
    },
    roles: {
      App: {
        summary: 'Works',
        states: ['up'],
        async main(sys) {
          sys.state('up');
          await start(sys);
          return sys.forever();
        },
      },
    },
  });
  const cluster = { hosts: { a: { roles: ['App'] }, c: {} } };
  const run = await play(
    { cluster, timeline: [...steps, FAIL] },
    { executor: 'inline', plugins: [plugin] },
  );
  const failure = run.expectFailed();
  const report = failureReport(failure, run.result);
  const texts = withEffects(Object.values(report).flat()).map(({ text, note = '' }) =>
    `${text} ${note}`.trim(),
  );
  const effects = failure.timeline?.flatMap((step) => step.effects) ?? [];
  return { failure, report, texts, effects, traceHash: run.result.traceHash };
}

describe('a condition', () => {
  const waits = (sys: System) =>
    publishCondition(
      sys,
      'idle',
      () => `has idled for ${Math.floor(sys.clock.monotonic() / 10_000)}0 s`,
    );

  test('is read at the time of the failure, and leaves the trace as it is', async () => {
    const { failure, texts, traceHash } = await failedRun(waits, { wait: '30s' });
    expect(failure.conditions).toMatchObject([{ code: 'app/idle', host: 'a', role: 'App' }]);
    expect(texts).toContain('App on a has idled for 30 s');
    expect(traceHash).toBe((await failedRun(() => {}, { wait: '30s' })).traceHash);
  });

  test.each(['pause', 'kill'])('is not read after a %s', async (fault) => {
    expect((await failedRun(waits, { fault, process: 'App' })).failure.conditions).toBeUndefined();
  });

  test.each<[string, (sys: System) => unknown]>([
    ['throws', () => JSON.parse('{')],
    ['is async', async () => 'waits'],
    ['has an unknown field', () => ({ message: 'waits', degraded: true })],
    ['writes a file', (sys) => sys.disk.write('/a', '')],
    ['returns no message', () => true],
  ])('that %s does not hide the failure', async (_, read) => {
    const { failure } = await failedRun((sys) =>
      publishCondition(sys, 'odd', () => read(sys) as never),
    );
    expect(failure).toMatchObject({
      exit: 1,
      conditions: [{ code: 'process/unreadable-condition' }],
    });
  });

  test('masks secret facts, and says who has reported its subject', async () => {
    const condition = {
      subject: 'shard 3',
      message: 'is late',
      facts: { password: 'made-up', lag: 4 },
    };
    const { failure, texts } = await failedRun((sys) =>
      publishCondition(sys, 'late', () => condition),
    );
    expect(failure.conditions?.[0]?.facts).toEqual({ password: '…', lag: 4 });
    expect(texts).toContain('shard 3 is late (reported by App on a)');
  });

  test('names the host behind an address', async () => {
    const { texts } = await failedRun((sys) =>
      publishCondition(sys, 'peer', () => 'waits for /192.168.0.3:1'),
    );
    expect(texts).toContain('App on a waits for /192.168.0.3:1 (192.168.0.3 is c)');
  });
});

describe('a step', () => {
  test('is no longer in force once its paused process has died, and is kept while it is', async () => {
    const delays = Array.from({ length: 60 }, () => [
      { fault: 'delay', between: ['a', 'c'], by: '1ms', for: '1s' },
      { wait: '2s' },
    ]);
    const pause = { fault: 'pause', process: 'App' };
    const kept = await failedRun(() => {}, pause, ...delays.flat());
    expect(kept.failure.timeline?.[0]).toMatchObject({ path: '1', isInForce: true });
    const ended = await failedRun(() => {}, pause, { fault: 'kill', process: 'App' });
    expect(ended.failure.timeline?.[0]).toMatchObject({ path: '1', endMs: expect.any(Number) });
  });

  test('keeps the files that lost data after its fault has ended, whatever their names', async () => {
    const writes = (sys: System) => {
      for (let line = 0; line < 200; line++) {
        sys.disk.append('/orders.log', 'data\n');
        sys.disk.append('/debug.dat', 'noise\n');
        sys.disk.markDisposable?.('/debug.dat');
        sys.print('output');
      }
    };
    const { failure, effects } = await failedRun(
      writes,
      { fault: 'power-off', host: 'a', for: '1s' },
      { wait: '5s' },
    );
    expect(failure.timeline).toMatchObject([{ path: '1', endMs: expect.any(Number) }]);
    expect(effects).toMatchObject([
      { kind: 'killed', process: 'App' },
      { kind: 'lost-data', files: ['orders.log'] },
    ]);
  });

  test('has the failed fsync and the damage of its own disk fault, and not of a later one', async () => {
    const syncs = async (sys: System) => {
      sys.disk.mkdir('/other');
      await sys.sleep(5_000);
      sys.disk.write('/wal', 'data');
      await sys.disk.fsync('/wal').catch(() => {
        for (const count of [2, 0]) sys.observe('dropped', { count });
      });
    };
    const { failure } = await failedRun(
      syncs,
      { fault: 'disk', host: 'a', is: 'failing' },
      { fault: 'disk', host: 'a', dir: '/other', is: 'full' },
      { wait: '8s' },
    );
    expect(failure.timeline).toMatchObject([
      {
        isInForce: true,
        effects: [
          { kind: 'damage', sentence: 'drops 2' },
          { kind: 'lost-data', files: ['wal'] },
        ],
      },
      { effects: [] },
    ]);
  });

  test.each([
    [[], ['edited', 'unread']],
    [
      [{ fault: 'restart', process: 'App' }, { wait: '2s' }],
      ['edited', 'killed'],
    ],
  ])('that edits a file, followed by %j, has the effects %j', async (steps, kinds) => {
    const edit = { host: 'a', run: 'echo c > /allowed; echo c > /unused' };
    const { effects } = await failedRun((sys) => sys.disk.exists('/allowed'), edit, ...steps);
    expect(effects.map(({ kind }) => kind)).toEqual(kinds);
  });

  test('whose edit an error quotes is marked, but is not the cause', async () => {
    const rejects = async (sys: System) => {
      await sys.sleep(5_000);
      sys.print(`ERROR /allowed has ${sys.disk.readText('/allowed')}`);
      sys.exit(1);
    };
    const steps = [
      { host: 'a', run: 'echo c > /allowed' },
      { wait: '8s' },
      { expect: { cluster: 'whole' } },
    ];
    const { report, texts } = await failedRun(rejects, ...steps);
    expect(texts).toContain('a: /allowed is written (quoted by the error)');
    expect(report.cause).toEqual([]);
  });
});

test('`within` is not advised for a check that held, and then broke', async () => {
  const { failure } = await failedRun(
    () => {},
    { host: 'c', run: 'touch /a; (sleep 2; rm /a) &' },
    { expect: { file: '/a', host: 'c' }, for: '5s' },
  );
  const { next } = failureReport({
    ...failure,
    later: { limitMs: 9_000, hadLimit: false, heldAfterMs: 3_000 },
  });
  expect(next.map(({ text }) => String(text))).toEqual([
    'it would have been true again 3 s after the step began',
  ]);
});
