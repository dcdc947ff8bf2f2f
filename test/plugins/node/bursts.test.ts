/** The workload option `bursts`. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { ADAPTER, OPERATIONS, USERS } from '../programs/adapter-support.ts';
import { project } from './support.ts';

async function failureWith(bursts: boolean) {
  const directory = project({ 'store.js': ADAPTER.replace('127.0.0.1', '0.0.0.0') });
  const Store = {
    script: join(directory, 'store.js'),
    http: 8080,
    states: { ready: 'listening' },
    workload: { model: 'append', operations: OPERATIONS },
  };
  const run = await play({
    cluster: { plugins: 'node', programs: { Store }, hosts: { s1: { roles: 'Store' }, c1: {} } },
    workloads: { users: { ...USERS, bursts } },
    timeline: [
      { wait: '5s' },
      { expect: { measure: 'users.acknowledged-writes', is: 'at least 60' } },
      { fault: 'kill', process: 'Store', as: 'down' },
      { wait: '5s' },
      { expect: { measure: 'users.ops', since: 'down', is: 'at most 30' } },
      { heal: 'everything' },
    ],
  });
  return run.result.failure;
}

test('bursts multiply the writes, but not the requests to a dead server', async () => {
  expect((await failureWith(true))?.by).toBe('lost-writes');
  expect((await failureWith(false))?.step).toBe('2');
});
