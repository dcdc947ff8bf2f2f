/** `fault: reboot`, and the commands that take a host down. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const cluster = { extends: 'quorate/zookeeper', systemd: { restart: 'always' } };
const plain = { hosts: ['m1', 'c1'] };
const gone = { process: 'QuorumPeerMain', host: 'm1', is: 'gone' };

/** The seconds, rounded, at which m1 went off and came on again. */
async function powerChanges(timeline: readonly unknown[]): Promise<number[]> {
  const run = (await play({ cluster: plain, start: 'bare', timeline })).expectPassed();
  return run.trace
    .filter(({ host, kind, time }) => host === 'm1' && kind.startsWith('host/') && time > 0)
    .map(({ time }) => Math.round(time / 1e6));
}

test('a reboot ends daemons by SIGTERM, keeps fresh data, and starts the enabled units', async () => {
  const run = await play({
    cluster,
    timeline: [
      { host: 'm1', run: 'echo patched >/root/marker' },
      { host: 'm2', run: 'systemctl disable zookeeper' },
      { fault: 'reboot', host: ['m1', 'm2'], for: '2s' },
      { expect: { event: 'process/exited', program: 'QuorumPeerMain', signal: 'TERM', times: 2 } },
      { expect: gone },
      { expect: { cluster: 'led' }, within: '10s' },
      { host: 'm1', run: 'cat /root/marker', expect: 'patched' },
      { expect: { ...gone, host: 'm2' }, for: '6s' },
    ],
  });
  run.expectPassed();
  expect(run.result.caveats).toBeUndefined();
});

test('systems stop before those that they need', async () => {
  const run = await play({
    cluster: { hosts: { m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode'] } } },
    timeline: [{ fault: 'reboot', host: 'm1' }],
  });
  const daemons = ['sshd', 'NameNode', 'QuorumPeerMain'];
  const ended = run.trace
    .filter(({ kind, data }) => kind === 'process/exited' && data.signal !== 'POWER')
    .map(({ data }) => String(data.program));
  expect(ended.filter((program) => daemons.includes(program)).slice(-3)).toEqual(daemons);
  expect(run.result.caveats).toMatchObject([{ name: 'the stop order of a reboot', hosts: ['m1'] }]);
});

test('the step that types `reboot` ends when the host is off', async () => {
  const run = await play({
    cluster,
    timeline: [{ host: 'c1', run: 'ssh m1 sudo systemctl reboot' }, { expect: gone }],
  });
  run.expectPassed();
});

test.each([
  ['reboot', [0, 60]],
  ['/sbin/reboot', [0, 60]],
  ['/usr/sbin/shutdown -r now', [0, 60]],
  ['reboot -f || true', [0, 60]],
  ['shutdown -r now', [0, 60]],
  ['shutdown -r +2 patching', [120, 180]],
  ['shutdown -r 00:03', [180, 240]],
  ['shutdown', [60]],
  ['systemctl poweroff', [0]],
  ['shutdown -r; shutdown -c', []],
  ['shutdown -r soon', []],
  ['useradd bob; sudo -u bob reboot', []],
])('after `%s`, the power changes at %j s', async (run, seconds) => {
  const timeline = [{ host: 'm1', run, exit: 'any' }, { wait: '5m' }];
  expect(await powerChanges(timeline)).toEqual(seconds);
});

test.each([
  ['shutdown -r +1', '30s', ['check/shutdown-never-began']],
  ['shutdown -r +1', '90s', []],
  ['shutdown -r +1; shutdown -c', '30s', []],
])('a run that ends after `%s` and %s has the notes %j', async (run, wait, codes) => {
  const timeline = [{ host: 'm1', run }, { wait }];
  const { result } = await play({ cluster: plain, start: 'bare', timeline });
  expect(result.vacuous.map(({ code }) => code)).toEqual(codes);
});

test('`heal: all` switches on a host that a command has shut down', async () => {
  const timeline = [{ host: 'm1', run: 'halt' }, { wait: '2m' }, { heal: 'all' }];
  expect(await powerChanges(timeline)).toEqual([0, 120]);
});

test('a process that ignores the signals is killed after 90 s, and the host still boots', async () => {
  const stubborn = `bash -c 'trap "" TERM HUP; while true; do sleep 30; done' &`;
  const timeline = [
    { host: 'm1', run: stubborn },
    { wait: '100ms' },
    { fault: 'reboot', host: 'm1', for: '10s' },
    { wait: '1s' },
  ];
  expect(await powerChanges(timeline)).toEqual([90, 90]);
});

test('a host that loses power in its reboot stays off until both have ended', async () => {
  const timeline = [
    {
      parallel: [
        { fault: 'reboot', host: 'm1' },
        { fault: 'power-off', host: 'm1', for: '3m' },
      ],
    },
    { wait: '4m' },
  ];
  expect(await powerChanges(timeline)).toEqual([0, 180]);
});
