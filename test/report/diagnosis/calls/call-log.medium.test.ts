/** The call log, as tests get it from `play`. */

import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { foldCalls } from '../../../../core/trace/calls/fold.ts';
import { withLatestCalls } from '../../../../core/trace/calls/read-log.ts';
import type { LoggedCall } from '../../../../features/test-api/index.ts';
import { play } from '../../../support/play.ts';

const FILE = 'test/fixtures/calls/pair.ts';
const cluster = {
  plugins: [`./${FILE}`],
  hosts: { w1: { roles: ['Worker'] }, b1: { roles: ['Boss'] } },
};

function lineOf(comment: string) {
  const lines = readFileSync(FILE, 'utf8').split('\n');
  return { file: FILE, line: lines.findIndex((line) => line.endsWith(`// ${comment}`)) + 1 };
}

function summary({ method, paths, to, outcome, error }: LoggedCall): string {
  const callee = `${to.role ?? '?'}@${to.host}`;
  return [method, ...paths, callee, outcome, error].filter(Boolean).join(' ');
}

const printed = vi.spyOn(console, 'debug').mockImplementation(() => {});
const pair = await play({ cluster, timeline: [{ wait: '3s' }] });
const printedLines = printed.mock.calls.flat();

test('the call log records the callee and outcome of each RPC or HTTP attempt, but no payload', () => {
  expect(pair.calls().map(summary)).toEqual([
    'assign s1 Worker@w1 answered',
    'resign Worker@w1 error not now',
    'ponder Worker@w1 timed-out',
    'resign ?@w1 refused Connection refused',
    'resign ?@w9 refused Name or service not known',
    'GET /health Worker@w1 answered',
    'GET /none Worker@w1 error 404 Not Found',
    'ponder Worker@w1 pending',
  ]);
  expect(JSON.stringify(pair.callLog)).not.toContain('payload');
});

test("the call log records a call's processes, times and source line", () => {
  const pidOf = (role: string) => pair.trace.find(({ process }) => process === role)!.pid;
  const [call] = pair.calls({ method: 'rpc/assign' });
  expect(call).toMatchObject({
    from: { host: 'b1', role: 'Boss', pid: pidOf('Boss') },
    to: { host: 'w1', role: 'Worker', pid: pidOf('Worker'), port: 7000 },
    place: lineOf('assign'),
  });
  const handledMs = pair.events('pair/assigned')[0]!.time / 1_000;
  expect(call!.startMs).toBeLessThan(call!.sentMs!);
  expect(call!.sentMs).toBeLessThan(handledMs);
  expect(call!.endMs).toBeGreaterThan(handledMs);
  expect(pair.calls({ path: '/hea*' })[0]!.place).toEqual(lineOf('health'));
});

test('console output and events are logged with their host, time and source line', () => {
  const [entry] = pair.callLog.console;
  expect(entry).toMatchObject({ host: 'b1', text: 'done with 7', place: lineOf('console') });
  expect(printedLines).toEqual([expect.stringMatching(/^\[b1 \d\.\d+ s\] done with 7$/)]);
  const { sequence } = pair.events('pair/assigned')[0]!;
  expect(pair.callLog.events).toMatchObject([{ host: 'w1', sequence, place: lineOf('observe') }]);
});

test('the call log is the same with one thread per host', async () => {
  const threads = await play({ cluster, timeline: [{ wait: '3s' }] }, { executor: 'threads' });
  expect(threads.callLog).toEqual(pair.callLog);
});

test.each([
  ['Worker', { outcome: 'lost', error: 'closed without an answer' }],
  ['Boss', { outcome: 'lost', hasCallerEnded: true }],
])('a pending call is logged as lost if the %s is killed', async (process, lost) => {
  const timeline = [{ wait: '3s' }, { fault: 'kill', process }, { wait: '1s' }];
  const run = await play({ cluster, timeline });
  expect(run.calls().at(-1)).toMatchObject({ method: 'ponder', ...lost });
});

test('ZooKeeper handshakes, requests and watch events are logged', async () => {
  const run = await play({
    cluster: 'quorate/zookeeper',
    timeline: [
      {
        host: 'c1',
        run: 'zkCli.sh -server m1 || true',
        stdin: 'create /a\nget -w /a\ndelete /a\nget /a',
      },
      { fault: 'kill', process: 'QuorumPeerMain', host: 'm3' },
      { host: 'c1', run: 'timeout 3 zkCli.sh -server m3 ls / || true' },
    ],
  });
  expect(run.calls({ path: '/a' }).map(summary)).toEqual([
    'create /a QuorumPeerMain@m1 answered',
    'getData /a QuorumPeerMain@m1 answered',
    'delete /a QuorumPeerMain@m1 answered',
    'NodeDeleted /a zkCli.sh@c1 answered',
    'getData /a QuorumPeerMain@m1 error NoNode',
  ]);
  const [refused] = run.calls({ from: 'c1', to: 'm3', method: 'connect' });
  expect(summary(refused!)).toBe('connect QuorumPeerMain@m3 refused Connection refused');
  expect(refused!.to.pid).toBeUndefined();
});

test('a full call log keeps the latest and the failed calls, and reports what it dropped', async () => {
  const chatty = definePlugin({
    name: 'chatty',
    summary: 'Logs many calls',
    roles: {
      Chatty: {
        summary: 'Logs many calls',
        states: [],
        async main(sys) {
          const call = (method: string) =>
            sys.logCall({ protocol: 'own', method, paths: () => [] });
          call('first').end('error', 'no');
          for (let count = 0; count < 20_010; count++) call('beat').end('answered');
          await sys.sleep(100);
          call('last').end('answered');
          await sys.forever();
        },
      },
    },
  });
  const source = { cluster: { hosts: { h: { roles: ['Chatty'] } } }, timeline: [{ wait: '2s' }] };
  const run = await play(source, { plugins: [chatty] });
  const counts = (calls: readonly LoggedCall[]) =>
    foldCalls(calls).map(({ call, count }) => `${call.method} ${count}`);
  const { calls, dropped } = run.callLog;
  expect(counts(calls)).toEqual(['first 1', 'beat 19999', 'last 1']);
  expect(dropped).toEqual({ calls: 11, untilMs: calls[0]!.startMs });
  expect(() => run.calls({ method: 'beat' })).toThrow('has dropped 11 calls');
  expect(run.calls({ sinceMs: dropped!.untilMs + 1 })).toHaveLength(1);

  const short = withLatestCalls(run.callLog, 5);
  expect(counts(short.calls)).toEqual(['first 1', 'beat 3', 'last 1']);
  expect(short.dropped!.calls).toBe(20_012 - 5);
});

test('a misspelt call filter is an error instead of an empty result', () => {
  expect(() => pair.calls({ metod: 'assign' } as object)).toThrow('`method`');
  expect(() => pair.calls({ outcome: 'timedout' as 'timed-out' })).toThrow('`timed-out`');
});

test('repeated calls are folded across other calls until the result changes or a break occurs', () => {
  const [answered, failed] = pair.calls();
  const beat = (startMs: number, change: Partial<LoggedCall> = {}) => ({
    ...answered!,
    paths: [`/beat-${startMs}`],
    startMs,
    ...change,
  });
  const lost = { outcome: 'lost' } as const;
  const calls = [beat(1), { ...failed!, startMs: 2 }, beat(3), beat(4, lost), beat(5), beat(6)];
  const counts = (breaksMs: number[]) => foldCalls(calls, { breaksMs }).map(({ count }) => count);
  expect(counts([])).toEqual([2, 1, 1, 2]);
  expect(counts([5.5])).toEqual([2, 1, 1, 1, 1]);
});
