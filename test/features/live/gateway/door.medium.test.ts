/** Local ports that cannot be opened: a privileged one, and one that another program has taken. */

import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const FIRST_FREE = '/proc/sys/net/ipv4/ip_unprivileged_port_start';
const isPortOneGuarded = existsSync(FIRST_FREE) && Number(readFileSync(FIRST_FREE, 'utf8')) > 1;

async function inOwnProcess(name: 'privileged' | 'in-use'): Promise<unknown> {
  const program = [
    '--import',
    './tools/build/strip-types.mjs',
    'test/features/live/gateway/door-cases.ts',
    name,
  ];
  const { stdout } = await promisify(execFile)(process.execPath, program);
  return JSON.parse(stdout);
}

// Some systems let every user listen on every port.
if (isPortOneGuarded)
  test('a privileged port gives a clear error', async () => {
    expect(await inOwnProcess('privileged')).toEqual({
      code: 'serve/port-refused',
      message: 'cannot open port 1 for m1: permission denied',
    });
  });

test('a port that is in use is opened later, and never while simulated code runs', async () => {
  expect(await inOwnProcess('in-use')).toEqual({
    isOpenAtOnce: false,
    isOpenLater: true,
    failures: [],
  });
});
