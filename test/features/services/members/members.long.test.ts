/** Real processes as roles: what they are given, what faults do to them, and what is rejected. */

import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { definePlugin, type FaultWorld } from '../../../../core/plugin/index.ts';
import { quorate } from '../../../support/cli.ts';
import { play } from '../../../support/play.ts';
import { IDLE, logs, ONE, playMember, TWO, UNISOLATED } from '../support.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-members-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a member keeps its ports, files and directory across `restart` and `kill`', async () => {
  const script = `#!/bin/sh
trap 'echo stops cleanly; exit' TERM
echo $1 \${{ port }} \${{ port.other }} >> \${{ dir }}/starts
echo "$WHO: start $(wc -l < \${{ dir }}/starts) with $(sort -u \${{ dir }}/starts | wc -l) settings"
echo is up; sleep 600 & wait`;
  const member = {
    ...IDLE,
    command: '${{ dir }}/bin/member',
    args: ['${{ dir }}'],
    env: { WHO: '${{ host }}' },
    files: { 'bin/member': script },
  };
  const run = await playMember(member, [
    { fault: 'restart', process: 'Member' },
    logs('s1: start 2 with 1 settings'),
    logs('stops cleanly'),
    { fault: 'kill', process: 'Member' },
    { expect: { count: 'Member', is: 0 } },
    { heal: 'everything' },
    logs('s1: start 3 with 1 settings'),
  ]);
  run.expectPassed();
  expect(run.result.realProcesses).toBeDefined();
});

test('a paused member prints nothing until it is resumed', async () => {
  const member = { ...IDLE, command: 'echo is up; while sleep 0.05; do echo tick; done' };
  const tick = { event: 'node/printed', text: 'tick' };
  const run = await playMember(member, [
    { fault: 'pause', process: 'up Member', as: 'frozen' },
    { wait: '300ms' },
    { steps: [{ wait: '300ms' }], never: tick },
    { heal: 'frozen' },
    { wait: tick, within: '1m' },
  ]);
  run.expectPassed();
});

test('a workload reaches the members through `http`, and finds that they share no state', async () => {
  const server = `let count = 0;
require('node:http')
  .createServer((request, response) => response.end(String(request.method === 'POST' ? ++count : count)))
  .listen(process.argv[2], '127.0.0.1', () => console.log('is up'));`;
  const operations = { read: { http: 'GET /' }, add: { http: 'POST /' } };
  const member = {
    ...IDLE,
    command: `'${process.execPath}' \${{ dir }}/server.cjs \${{ port }}`,
    files: { 'server.cjs': server },
    http: 8080,
    workload: { model: 'counter', every: '20ms', timeout: '1m', operations },
  };
  const workloads = { users: { workload: 'node/clients', host: 'c1' } };
  const timeline = [{ expect: { measure: 'users.acknowledged', is: 'at least 40' }, within: '1m' }];
  (await playMember(member, timeline, { ...ONE, c1: {} }, { workloads })).expectPassed();
  const { result } = await playMember(member, timeline, TWO, { workloads });
  expect(result.failure?.by).toBe('linearizability');
});

test('a command that cannot start fails at once, with its output', async () => {
  const { result } = await playMember({ ...IDLE, command: 'no-such-program' }, [{ wait: '1ms' }]);
  expect(result.failure?.message).toContain('Member on s1 exited with status 127');
  expect(JSON.stringify(result.failure)).toContain('no-such-program: not found');
});

test('the report says when the simulation fell behind', async () => {
  const begin = () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600);
  const stall = {
    summary: 'Blocks the thread',
    options: {},
    example: { fault: 'slow/stall' },
    begin,
  };
  const slow = definePlugin({
    name: 'slow',
    summary: 'A slow machine',
    version: '1.0.0',
    faults: { stall },
  });
  const cluster = { ...UNISOLATED, plugins: [], programs: { Member: IDLE }, hosts: ONE };
  const timeline = [
    { fault: 'slow/stall' },
    { wait: '10ms' },
    { expect: { count: 'Member', is: 1 } },
  ];
  const { result } = await play({ cluster, timeline }, { allowCommands: true, plugins: [slow] });
  expect(result.vacuous.map(({ code }) => code)).toContain('check/machine-too-slow');
});

test('a lag after the final checks does not count, since no limit is running', async () => {
  const end = vi.fn((world: FaultWorld) => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2_000);
    world.power('s1', false);
  });
  const stall = {
    summary: 'Blocks the thread',
    options: {},
    example: { fault: 'stall' },
    begin() {},
    end,
  };
  const plugins = [definePlugin({ name: 'slow', summary: 'A slow machine', faults: { stall } })];
  const cluster = { ...UNISOLATED, plugins: [], programs: { Member: IDLE }, hosts: ONE };
  const timeline = [{ fault: 'slow/stall', for: '500ms' }, { expect: { count: 'Member', is: 1 } }];
  const { result } = await play(
    { cluster, timeline },
    { allowCommands: true, plugins, strict: true },
  );
  expect(end).toHaveBeenCalled();
  expect(result.realProcesses!.lagMs).toBeLessThan(1_800);
});

describe('a fault that cannot reach real processes', () => {
  const MEMBERS = { let: { first: 's1', second: 's2' } };

  test.each([
    [{ fault: 'disk', host: 's1', is: 'full' }, 'cluster/real-host-fault'],
    [{ fault: 'clock', host: 'any Member', offset: '1s' }, 'cluster/real-host-fault'],
    [{ fault: 'partition', between: ['s1', 's2'] }, 'cluster/member-traffic'],
    [
      { fault: 'loss', from: 's1', to: ['s2', 'c1'], ports: [5432], rate: '5%' },
      'cluster/member-traffic',
    ],
  ])('is rejected before the run: %j', async (fault, code) => {
    await expect(playMember(IDLE, [fault], TWO)).rejects.toMatchObject({ problems: [{ code }] });
  });

  test('is rejected when its hosts are known, even with `if possible`', async () => {
    const fault = { fault: 'delay', between: ['first', 'second'], by: '1s', 'if possible': true };
    const { result } = await playMember(IDLE, [MEMBERS, fault], TWO);
    expect(result.failure).toMatchObject({ kind: 'cluster/member-traffic', exit: 2 });
  });

  test('gets a note if it has some effect, and none if it misses nothing', async () => {
    const { result } = await playMember(
      IDLE,
      [
        { fault: 'partition', between: ['s1', 'c1'] },
        { fault: 'clock', host: 'c1', offset: '1s' },
        { fault: 'partition', between: ['s2', 'rest'] },
        { fault: 'power-off', host: 's1' },
        { fault: 'power-off', host: 's2', synced: true },
      ],
      TWO,
    );
    expect(
      result.vacuous.filter(({ code }) => /member-traffic|real-disk/.test(code ?? '')),
    ).toMatchObject([
      { code: 'check/member-traffic', check: expect.stringContaining('rest') },
      { code: 'check/real-disk', check: expect.stringContaining('s1') },
    ]);
  });
});

test.each([
  [{ command: 'x ${{ zookeper }}' }, 'language/unbound-name'],
  [{ command: 'x ${{ dir.data }}' }, 'language/unknown-value'],
  [{ command: 'x', http: 8080 }, 'cluster/http-without-port'],
  [{ command: 'x', files: { '../x': '' } }, 'cluster/file-outside-dir'],
  [{ states: { up: 'up' } }, 'cluster/script-or-command'],
])('%j is invalid', async (Member, code) => {
  const cluster = { ...UNISOLATED, plugins: ['node'], programs: { Member }, hosts: ONE };
  await expect(play({ cluster, timeline: [] })).rejects.toMatchObject({ problems: [{ code }] });
});

describe('no command is started', () => {
  const file = join(folder, 'touch.yaml');
  const cluster = {
    programs: { Member: { command: 'touch started' } },
    hosts: { z1: { roles: 'zookeeper' }, ...ONE },
  };
  writeFileSync(file, JSON.stringify({ cluster, timeline: [{ wait: '1s' }] }));

  test.each([
    [['run'], 2, '--allow-commands'],
    [['run', '--allow-commands', '--why'], 2, '`Member` is a real process, which `--why`'],
    [['explore'], 2, 'needs your permission'],
    [['assess'], 2, 'which `quorate assess`'],
    [['serve'], 2, 'needs your permission'],
    [['shell'], 2, 'needs your permission'],
    [['validate'], 0, 'no problems'],
  ])('by %j', async ([command, ...flags], exit, text) => {
    const { code, stdout, stderr } = await quorate([command!, file, ...flags], {}, folder);
    expect(stdout + stderr).toContain(text);
    expect(code).toBe(exit);
    expect(existsSync(join(folder, 'started'))).toBe(false);
  });

  test('by `play` without `allowCommands`', async () => {
    await expect(play(file)).rejects.toMatchObject({ code: 'services/not-allowed' });
  });
});
