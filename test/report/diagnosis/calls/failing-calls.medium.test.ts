/** The calls and awaits in the report of a failure, and `:calls` in the shell. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { PlayedRun } from '../../../../features/test-api/index.ts';
import { drawShortFailure } from '../../../../report/failure/short-failure.ts';
import { styleFor } from '../../../../report/text/style.ts';
import { play } from '../../../support/play.ts';
import { shell } from '../../../support/shell-session.ts';

const FILE = 'test/fixtures/calls/team.ts';
const cluster = {
  plugins: [`./${FILE}`],
  hosts: { w1: { roles: ['Worker'] }, b1: { roles: ['Boss'] } },
};
const BUSY = { expect: { role: 'Worker', host: 'w1', is: 'busy' }, within: '10s' };
const UP = { expect: { role: 'Boss', host: 'b1', is: 'up' }, within: '10s' };
const RESTART = [{ wait: '3s' }, { fault: 'restart', process: 'Worker' }];
const WAIT = [{ wait: '3s' }, { host: 'b1', run: 'touch /wait' }, { wait: '1s' }];

function lineOf(comment: string) {
  const lines = readFileSync(FILE, 'utf8').split('\n');
  return { file: FILE, line: lines.findIndex((line) => line.endsWith(`// ${comment}`)) + 1 };
}

function screenOf({ result }: PlayedRun): string {
  const options = { style: styleFor(false), columns: 80, readFile: () => undefined };
  return drawShortFailure(result, options).join(' ').replace(/\s+/g, ' ');
}

test('a repeatedly failing call is shown with its count and line, but a routine error is not', async () => {
  const run = await play({ cluster, timeline: [...RESTART, { wait: '2s' }, BUSY] });
  const { calls = [] } = run.expectFailed();
  const count = run.calls({ method: 'assign', outcome: 'error' }).length;
  expect(calls[0]).toMatchObject({ method: 'assign', count, place: lineOf('assign') });
  expect(run.calls({ method: 'retire', outcome: 'error' }).length).toBeGreaterThan(count);
  expect(calls.map(({ error }) => error)).not.toContain('too young');
  const row = `Boss on b1 → Worker on w1: assign 1: unknown epoch for hunter2x9 (${count} times since`;
  expect(screenOf(run)).toContain(`calls ${row}`);
  expect(() => run.expectPassed()).toThrow(row);
});

test("a secret in a call's error is masked", async () => {
  const secret = { host: 'b1', run: 'true', env: { DB_PASSWORD: 'hunter2x9' } };
  const run = await play({ cluster, timeline: [secret, ...RESTART, { wait: '2s' }, BUSY] });
  expect(run.report()).toContain('assign 1: unknown epoch for');
  expect(run.report()).not.toContain('hunter2x9');
});

test('a failure that is unrelated to calls shows no calls', async () => {
  const run = await play({ cluster, timeline: [{ wait: '3s' }, { host: 'b1', run: 'false' }] });
  expect(run.expectFailed().calls).toBeUndefined();
});

test('a stuck role is located at its `await`, with the line that waits for it', async () => {
  const run = await play({ cluster, timeline: [...WAIT, UP] });
  const place = lineOf('promise');
  expect(run.expectFailed().awaits).toMatchObject([
    { host: 'b1', role: 'Boss', place, callers: [lineOf('caller')] },
  ]);
  const places = `called from ${FILE}:${lineOf('caller').line} ${FILE}:${place.line}`;
  expect(screenOf(run)).toMatch(
    new RegExp(`now Boss on b1 has been waiting since \\S+ s, ${places}`),
  );
});

test('a role that is waiting for a response is shown with that call only once', async () => {
  const run = await play({ cluster, timeline: [{ host: 'w1', run: 'touch /hang' }, ...WAIT, UP] });
  expect(run.expectFailed().calls![0]).toMatchObject({
    outcome: 'pending',
    place: lineOf('report'),
  });
  expect(screenOf(run)).toMatch(
    /calls \S+ s Boss on b1 → Worker on w1: report: no answer for 1\d\.\d+ s/,
  );
  expect(screenOf(run)).not.toContain('has been waiting');
});

test('a command that is stopped while it waits is shown with its call', async () => {
  const run = await play({
    cluster,
    timeline: [
      { wait: '2s' },
      { fault: 'pause', process: 'Worker' },
      { host: 'b1', run: 'timeout 5 curl w1:7000/status' },
    ],
  });
  expect(screenOf(run)).toMatch(/curl on b1 → Worker on w1: GET \/status: no answer for 4\.9\d+ s/);
});

test('a violating event is shown with its line and the call that caused it, even if it is frequent', async () => {
  const never = { event: 'team/assigned' };
  const run = await play({
    cluster,
    timeline: [{ wait: '10s' }, { steps: [{ wait: '2s' }], never }],
  });
  const { causes, calls = [] } = run.expectFailed();
  expect(causes[0]).toMatchObject({ sentence: 'assigns work', place: lineOf('assign') });
  expect(calls[0]).toMatchObject({ method: 'assign', outcome: 'answered' });
});

test('`:calls` filters and folds, and does not change the run', async () => {
  const lines = ["zkCli.sh -server m2 <<< $'get /a\\nget /a\\nls /'"];
  const asked = [':calls failed /a m2', ':calls 1', ':calls getDate', ':calls m1 m2'];
  const { stdout, stderr, trace } = await shell([...lines, ...asked]);
  expect(stdout).toMatch(/→ QuorumPeerMain on m2: getData \/a: NoNode \(2 times since/);
  expect(stdout).toMatch(/earlier rows: \d/);
  expect(stdout).toMatch(/no call matches; the methods so far are .*`getData`/);
  expect(stdout + stderr).toContain('`m2` is a second');
  expect(trace).toBe((await shell(lines)).trace);
});
