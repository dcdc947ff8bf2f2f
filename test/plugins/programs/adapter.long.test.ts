/** Adapters on the command line: under generated faults, and as real processes. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { quorate } from '../../support/cli.ts';
import { project } from '../node/support.ts';
import { ADAPTER, adapterCluster, USERS } from './adapter-support.ts';

test.each([
  ['explore', 'storms.yaml', '--no-opening', '--runs', '8'],
  ['assess', 'cluster.yaml'],
])('%s spares the adapter', async (...words) => {
  const directory = project({
    'cluster.yaml': JSON.stringify(adapterCluster()),
    'storms.yaml': JSON.stringify({
      cluster: './cluster.yaml',
      timeline: [],
      without: { warning: 'check/dead-server-answered', because: 'the adapter answers by itself' },
      // The audit rejects such an answer if every server is down.
      nemesis: { spare: 'any Store' },
    }),
  });
  const { code, stdout, stderr } = await quorate(words, {}, directory);
  expect(code, stdout + stderr).toBe(0);
});

async function runReal(command: string) {
  const adapter = { script: undefined, command, env: { PORT: '${{ port }}' } };
  const scenario = {
    name: 'real',
    cluster: adapterCluster({ adapter }),
    workloads: { users: { ...USERS, every: '20ms', 'catch-up': '10ms', timeout: '30s' } },
    timeline: [{ expect: { measure: 'users.acknowledged', is: 'at least 30' }, within: '1m' }],
  };
  const directory = project({ 'real.yaml': JSON.stringify(scenario), 'adapter.js': ADAPTER });
  const result = await quorate(
    ['run', 'real.yaml', '--allow-commands', '--keep-logs', join(directory, 'logs')],
    {},
    directory,
  );
  return { ...result, log: readFileSync(join(directory, 'logs/real/c1/Adapter.log'), 'utf8') };
}

test('a real adapter serves the workload, and its output is kept', async () => {
  expect(await runReal(`'${process.execPath}' adapter.js`)).toMatchObject({
    code: 0,
    log: expect.stringContaining('asks s2'),
  });
});

test('a real adapter that cannot start fails the run with its output', async () => {
  const { code, stdout } = await runReal('echo Traceback; echo no driver >&2; exit 1');
  expect(code).toBe(1);
  expect(stdout).toMatch(/has exited\. Its last output:.*no driver/s);
});
