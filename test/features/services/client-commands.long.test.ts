/** Real processes that steps and workloads run as commands. */

import { test } from 'vitest';
import { play } from '../../../features/test-api/index.ts';

test('the clock runs while a client command starts', async () => {
  // The keeper cannot start `Client` while it is frozen, and only a later step can thaw it.
  const freeze = `const keeper = Number(process.argv[1]);
require('node:http')
  .createServer(({ url }, response) => response.end(String(process.kill(keeper, url.slice(1)))))
  .listen(process.argv[2], '127.0.0.1', () => console.log('is up'));`;
  const programs = {
    Freezer: {
      command: `'${process.execPath}' -e "$SCRIPT" $PPID \${{ port }}`,
      env: { SCRIPT: freeze },
      states: { up: 'is up' },
      http: 80,
    },
    Client: { command: 'echo answers' },
  };
  const cluster = { programs, hosts: { s1: { roles: 'Freezer' }, c1: {} } };
  const run = 'curl -s s1/SIGSTOP; Client & sleep 0.3; curl -s s1/SIGCONT; wait';
  const timeline = [{ host: 'c1', run, expect: { stdout: { contains: 'answers' } } }];
  (await play({ cluster, timeline }, { allowCommands: true })).expectPassed();
});

test('the programs of a host share its data directory', async () => {
  const programs = {
    Write: { command: 'touch ${{ data }}/a' },
    List: { command: 'ls ${{ data }} | wc -l' },
  };
  const timeline = [
    { host: 's1', run: 'Write; List', expect: '1' },
    { host: 's2', run: 'List', expect: '0' },
  ];
  const cluster = { programs, hosts: ['s1', 's2'] };
  (await play({ cluster, timeline }, { allowCommands: true })).expectPassed();
});
