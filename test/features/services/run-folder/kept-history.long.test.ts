/** `--keep-logs` saves a history that gives the verdict of its run. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkSet, parseJepsenHistory } from '../../../../core/plugin/history.ts';
import { project } from '../../../plugins/node/support.ts';
import { start } from '../../../support/cli.ts';
import { logs } from '../support.ts';

/** Drops the first write, refuses the second, and leaves the third in doubt. */
const STORE = `const values = [];
let writes = 0;
require('node:http').createServer(({ method, url }, response) => {
  if (method === 'GET') return response.end(JSON.stringify(values));
  if (++writes > 3) values.push(url.slice(1));
  if (writes === 6) require('node:fs').writeFile('busy', '', () => console.log('is busy'));
  response.writeHead({ 2: 503, 3: 500 }[writes] ?? 200).end('uses ' + process.env.DB_PASSWORD);
}).listen(process.argv[2], '127.0.0.1', () => console.log('is up'));`;

function startStore(step: object) {
  const operations = { read: { http: 'GET /' }, add: { http: 'POST /${{ value }}', failed: 503 } };
  const Member = {
    command: `'${process.execPath}' store.cjs \${{ port }}`,
    env: { DB_PASSWORD: 'MadeUp4711' },
    states: { up: 'is up' },
    http: 80,
    workload: { model: 'set', clients: 1, every: '10ms', 'catch-up': '0s', operations },
  };
  const cluster = { programs: { Member }, hosts: { s1: { roles: 'Member' }, c1: {} } };
  const workloads = { clients: { workload: 'node/clients', host: 'c1' } };
  const directory = project({
    'store.cjs': STORE,
    'test.yaml': JSON.stringify({ cluster, workloads, timeline: [step] }),
  });
  const flags = ['--allow-commands', '--keep-logs', directory];
  const run = start(['run', join(directory, 'test.yaml'), ...flags]);
  onTestFinished(() => void run.child.kill('SIGKILL'));
  return {
    run,
    directory,
    read: () => readFileSync(join(directory, 'test/clients.history.json'), 'utf8'),
  };
}

test('a failed run leaves its whole history, without secrets', async () => {
  const { run, read } = startStore(logs('is busy'));
  const { code, stdout, stderr } = await run.ended;
  expect(code, stdout + stderr).toBe(1);
  expect(read()).toMatch(/"type":"fail".*"node":"s1".*uses …/);
  expect(read()).toContain('"type":"info"');
  expect(read()).not.toContain('MadeUp');
  const { lost, anomalies } = checkSet(parseJepsenHistory(read(), 'set'));
  expect(lost.map(({ write }) => write.input)).toEqual([{ op: 'add', value: 1 }]);
  expect(anomalies).toEqual([]);
});

test('an interrupted run leaves a history without final reads', async () => {
  const { run, directory, read } = startStore({ wait: '10m' });
  await vi.waitUntil(() => existsSync(join(directory, 'busy')), { timeout: 60_000 });
  run.child.kill('SIGINT');
  expect((await run.ended).code).toBe(130);
  expect(checkSet(parseJepsenHistory(read(), 'set')).vacuous).toBe('no-final-read');
});
