/** The audit of histories in a storm that kills s2, one of two Node servers that share a database. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { verdictOf } from '../../../core/result/verdict.ts';
import type { LoadedScenario } from '../../../core/scenario/scenario-loader.ts';
import { buildSubject } from '../../../features/explore/build-subject.ts';
import { notesOnAudit } from '../../../features/explore/history-audit.ts';
import type { RoundStorm, Storm } from '../../../features/explore/storm/storm.ts';
import { StormRunner } from '../../../features/explore/trial.ts';
import { requireNoProblems } from '../../../features/trials/runner.ts';
import { project } from '../../plugins/node/support.ts';
import { runnerInThisThread } from './support.ts';

/** It refuses writes from 40 s after a request to `/lock`. */
const DATABASE = `const items = [];
let lockedFrom = Infinity;
require('http').createServer(({ url }, reply) => {
  if (url === '/lock') {
    lockedFrom = process.uptime() + 40;
    return reply.end();
  }
  if (url !== '/' && process.uptime() > lockedFrom) return reply.writeHead(503).end();
  if (url !== '/') items.push(Number(url.slice(1)));
  reply.end(JSON.stringify(items));
}).listen(80);`;

/** After a restart, it refuses requests for as many seconds as its argument says. */
const STORE = `const fs = require('fs');
const isRestarted = fs.existsSync('/tmp/started');
fs.writeFileSync('/tmp/started', '');
require('http').createServer(async ({ url }, reply) => {
  if (isRestarted && process.uptime() < Number(process.argv[2])) return reply.writeHead(503).end();
  const answer = await fetch('http://db' + url);
  reply.writeHead(answer.status).end(await answer.text());
}).listen(80);`;

const ACTIONS = [
  { step: { wait: '15s' } },
  { step: { fault: 'kill', process: 'Store', host: 's2' }, kind: 'kill' },
  { step: { wait: '6s' } },
];

async function runStorm(refusesSeconds: number, address: string, changes?: Partial<RoundStorm>) {
  const directory = project({ 'database.cjs': DATABASE, 'store.cjs': STORE });
  const operations = {
    add: { run: `curl -fsS ${address}/\${{ value }}`, failed: 22 },
    read: { run: `curl -fsS ${address}/`, failed: 22 },
  };
  const workload = { model: 'set', clients: 1, every: '3s', 'catch-up': '1s', operations };
  const programs = {
    Database: { script: join(directory, 'database.cjs') },
    Store: { script: join(directory, 'store.cjs'), args: [`${refusesSeconds}`], workload },
  };
  const hosts = { 's[1:2]': { roles: 'Store' }, db: { roles: 'Database' }, c1: {} };
  const cluster = { plugins: 'node', programs, hosts };
  const text = JSON.stringify({ cluster, timeline: [], nemesis: { kinds: ['kill'] } });

  const runner = runnerInThisThread();
  const { loaded } = requireNoProblems(await runner.read([['test.yaml', text]]));
  const options = { vary: false, addsWorkloads: true };
  const subject = await buildSubject(loaded[0] as LoadedScenario, 0, runner, options);

  const storm: RoundStorm = {
    kind: 'round',
    subject: 0,
    seed: 1,
    keys: [],
    actions: ACTIONS,
    paced: { repair: '1s' },
  };
  return new StormRunner(runner, [subject]).run({ ...storm, ...changes });
}

test('a server that never answers again fails a storm, but a slow one does not', async () => {
  const broken = await runStorm(9_999, '${{ server }}');
  expect([broken.symptom?.name, verdictOf(broken.result)]).toEqual(['server-not-back', 'fail']);

  const { result } = await runStorm(50, '${{ server }}');
  expect(result).toMatchObject({ passed: true, vacuous: [{ code: 'check/server-not-back' }] });
});

test('a server that refuses, but was not read before the fault, is tried again with such reads', async () => {
  const broken = await runStorm(9_999, '${{ server }}', { actions: ACTIONS.slice(1) });
  expect(broken.symptom?.name).toBe('server-not-back');

  const slow = await runStorm(50, '${{ server }}', { actions: ACTIONS.slice(1) });
  expect(slow.result.passed).toBe(true);
});

test('such a refusal is only reported if the fault strikes at an event', async () => {
  const link = { role: 'Store', point: 'a start' };
  const actions = ACTIONS.slice(1).map((action) => ({ ...action, link }));
  const { result } = await runStorm(9_999, '${{ server }}', { actions });
  expect(notesOnAudit(result, false)).toMatchObject([{ code: 'check/unexplained-refusal' }]);
});

test('a second run that waits for a write fails only if none succeeds', async () => {
  const awaits = { servers: true, writesOf: ['clients'] };
  const rerun = (actions: Storm['actions']) =>
    runStorm(0, '${{ server }}', {
      actions,
      awaits,
      skipsWaits: true,
      shortLimit: '20s',
    });
  expect((await rerun([])).result.passed).toBe(true);

  const { result, phase } = await rerun([{ step: { host: 'c1', run: 'curl db/lock' } }]);
  expect(result.failure?.expected).toContain('clients.acknowledged-writes');
  expect(phase).toBe('after-healing');
});

test('an answer in place of a dead server makes a storm inconclusive', async () => {
  expect(await runStorm(0, '-H X-Server:${{ server }} db')).toMatchObject({
    symptom: undefined,
    doubt: { why: expect.stringContaining('while that server was dead') },
  });
});
