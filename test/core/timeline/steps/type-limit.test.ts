/** A command does not wait for hours unless the scenario says so. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

async function typed(step: object) {
  const timeline = [{ host: 'm1', terminal: 'a', ...step }];
  const cluster = { hosts: { m1: { roles: [] } } };
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
}

test('a typed line that neither finishes nor prompts for input fails after an hour, with a hint', async () => {
  await expect(typed({ type: 'sleep 7200' })).rejects.toThrow('End the line with `&`');
  await typed({ type: 'sleep 7200', within: '3h' });
  await typed({ type: 'sleep 3000' });
});

const failureOf = async (cluster: object | string, ...timeline: object[]) =>
  (await play({ cluster, timeline }, { executor: 'inline' })).result.failure;

test.each([
  { host: 'm1', run: 'true\nsleep 7200' },
  { host: 'm1', terminal: 'a', run: 'sleep 7200' },
  { transcript: 'root@m1:~# sleep 7200\n' },
])(
  'a hung command fails its step, and names the keyword that allows more time: %j',
  async (step) => {
    expect(await failureOf({ hosts: ['m1'] }, step)).toMatchObject({
      exit: 1,
      message: 'sleep 7200 has not finished within 3600 s',
      actual: 'it is waiting for `sleep 7200`',
      hint: expect.stringContaining('`within`'),
    });
  },
);

test.each([
  { within: '3h' },
  { expect: { took: 'at least 2h' } },
  { expect: { took: 'at most 3h' } },
])('%j lets a command run for more than an hour', async (more) => {
  expect(
    await failureOf({ hosts: ['m1'] }, { host: 'm1', run: 'sleep 7201', ...more }),
  ).toBeUndefined();
});

test('a command that is waiting for a server is reported with that server', async () => {
  const failure = await failureOf(
    { hosts: { z: { roles: ['QuorumPeerMain'] }, c: {} } },
    { fault: 'pause', process: 'QuorumPeerMain' },
    { host: 'c', run: 'echo srvr | nc z 2181' },
  );
  expect(failure?.actual).toContain('which has a connection to z:2181');
});
