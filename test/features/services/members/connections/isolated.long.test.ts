/** By default, faults affect all real traffic. All of it stays between the test's own hosts. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { definePlugin, type FaultWorld } from '../../../../../core/plugin/index.ts';
import { play } from '../../../../support/play.ts';

const PEER = `'${process.execPath}' '${resolve('test/fixtures/services/peer.cjs')}'`;
const states = { up: 'is up' };
const PROGRAMS = {
  Server: { command: `${PEER} serve`, states, http: 7 },
  Peer: { command: PEER },
  Real: { command: 'sh -c' },
};
const CLUSTER = {
  disk: { isolated: false },
  programs: PROGRAMS,
  hosts: { 's[1:2]': { roles: 'Server' }, c1: {} },
};
const HEAL = { heal: 'all' };
const CUT = { fault: 'partition', between: ['c1', 's1'] };

const fault = (begin: (world: FaultWorld) => void) => ({
  summary: 'Harms',
  options: {},
  example: { fault: 'harm' },
  begin,
});
const faults = {
  unplug: fault((world) => {
    for (const to of ['s1', 's2'])
      world.link({ id: 'same', from: ['c1'], to: [to], ports: [], cut: true });
  }),
  skew: fault((world) => world.clock('s1', { offsetMs: 1_000 })),
};
const OPTIONS = {
  allowCommands: true,
  plugins: [definePlugin({ name: 'own', summary: 'Has faults', faults })],
};

/** No server may ever get the datagram `lost`. */
async function passes(timeline: readonly object[], cluster: object = {}) {
  const never = { event: 'node/printed', text: 'got lost' };
  const run = await play({ cluster: { ...CLUSTER, ...cluster }, never, timeline }, OPTIONS);
  run.expectPassed();
  expect(run.result.vacuous.map(({ code }) => code)).not.toContain('check/member-traffic');
  return run.result.vacuous;
}

const on = (host: string, run: string, expected?: unknown) => ({ host, run, expect: expected });
const logs = (host: string, contains: string, log = 'Server') => ({
  expect: { log, host, contains },
  within: '1m',
});
const arrives = (from: string, to: string, port = 7) => [
  on(from, `Peer send ${to} ${port} at${port}`),
  logs(to, `got at${port}`),
];

test("hosts have their own names and ports, the user's identity and files, and no uplink", () =>
  passes([
    on('c1', 'Peer ask s1 7 a; echo; Peer ask s2 7 b', 's1 a\ns2 b'),
    on('c1', 'Peer ask 127.0.0.1', 'ECONNREFUSED'),
    on('c1', "Real 'id -u; id -g'", `${process.getuid!()}\n${process.getgid!()}`),
    on('c1', `Real 'wc -c <"${resolve('NOTICE')}"'`, String(readFileSync('NOTICE').length)),
    // Only the two routes to the other hosts, and no name server.
    on(
      'c1',
      "Real 'tail -n +2 /proc/net/route | cut -f 8; cat /etc/resolv.conf'",
      'FFFFFFFF\nFFFFFFFF',
    ),
    on('c1', "Real 'grep -s eth0 /proc/net/if_inet6 | wc -l'", '0'),
  ]));

test('a host has a subnet, ping sockets, and its own devices and shared memory', async () => {
  const segment = `/dev/shm/quorate-test-${process.pid}`;
  const gid = process.getgid!();
  await passes(
    [
      on('c1', 'Peer cidr; Peer ask s1 7 a', '10.1.1.0/24\ns1 a'),
      on('c1', "Real 'xargs </proc/sys/net/ipv4/ping_group_range'", `${gid} ${gid}`),
      on('c1', "Real 'cat /sys/class/net/eth0/address'", { contains: '02:00:00:00:00:' }),
      on('c1', "Real 'ls /sys/fs/cgroup'", { contains: readdirSync('/sys/fs/cgroup')[0] ?? '' }),
      ...['c1', 's1'].map((host) => on(host, `Real 'set -C; : >${segment}'`)),
      { fault: 'power-off', host: 'c1' },
      HEAL,
      on('c1', `Real 'test ! -e ${segment}'`),
    ],
    { hosts: { s1: { roles: 'Server', ip: '10.1.1.255' }, c1: { ip: '10.1.1.0' } } },
  );
  expect(existsSync(segment)).toBe(false);
});

test('a partition stops connections and datagrams until it is healed', () =>
  passes([
    CUT,
    on('c1', 'Peer send s1 7 lost; Peer try s1', 'sent\nhangs'),
    on('s2', 'Peer ask s1 7 a', 's1 a'),
    HEAL,
    on('c1', 'Peer ask s1 7 a', 's1 a'),
    ...arrives('c1', 's1'),
  ]));

test('a partition can be limited to a direction, a port or new connections', () =>
  passes([
    { fault: 'partition', from: 's1', to: 's2' },
    on('s1', 'Peer send s2 7 lost'),
    ...arrives('s2', 's1'),
    { ...CUT, ports: [7] },
    on('c1', 'Peer send s1 7 lost; Peer try s1', 'sent\nhangs'),
    ...arrives('c1', 's1', 9),
    { fault: 'partition', between: ['c1', 's2'], 'only-new': true },
    on('c1', 'Peer try s2', 'hangs'),
    ...arrives('c1', 's2'),
  ]));

test('a partition with a trigger begins when that fires', () =>
  passes([
    { ...CUT, after: { event: 'node/printed', text: 'now' } },
    on('c1', 'Peer ask s1 7 a', 's1 a'),
    on('c1', "Real 'echo now'; Peer try s1", 'now\nhangs'),
  ]));

test("a plugin's fault cuts real links, and is rejected if it needs a clock", async () => {
  await passes([{ fault: 'own/unplug' }, on('c1', 'Peer try s1; Peer try s2', 'hangs\nhangs')]);
  const { result } = await play({ cluster: CLUSTER, timeline: [{ fault: 'own/skew' }] }, OPTIONS);
  expect(result.failure).toMatchObject({ kind: 'cluster/real-host-fault', exit: 2 });
});

test('`loss` drops some datagrams', () =>
  passes([
    { ...CUT, fault: 'loss', rate: '50%' },
    on('c1', 'Peer burst s1 7 some'),
    HEAL,
    ...arrives('c1', 's1'),
    on('s1', 'n=$(grep -c some /var/log/Server.log); test $n -gt 0 && test $n -lt 60'),
  ]));

test('delays add up, keep data intact, and affect only their ports until they are healed', () =>
  passes([
    { ...CUT, fault: 'delay', by: '40ms' },
    { fault: 'delay', from: 'c1', to: 's1', by: '50ms', ports: [7] },
    { ...CUT, fault: 'delay', by: '1h', ports: [9] },
    on('c1', 'test $(Peer time s1) -ge 125'),
    on('c1', 'Peer send s1 9 lost'),
    ...arrives('c1', 's1'),
    HEAL,
    ...arrives('c1', 's1', 9),
  ]));

test('delayed packets arrive on eth0, even after a reboot and after the heal', async () => {
  const notes = await passes(
    [
      { ...CUT, fault: 'delay', by: '500ms' },
      { fault: 'power-off', host: 's1', as: 'off' },
      { heal: 'off' },
      on('s1', 'Peer join >heard &'),
      { ...on('s1', 'cat heard', 'is up'), within: '1m' },
      on('c1', 'Peer announce'),
      HEAL,
      { ...on('s1', 'cat heard', 'is up\ngot news'), within: '20s' },
    ],
    { hosts: { s1: {}, c1: {} } },
  );
  expect(notes.map(({ code }) => code)).not.toContain('check/delay-dropped-packets');
});

test('packets that a delay has dropped get a note, which only informs', async () => {
  const notes = await passes(
    [
      { ...CUT, fault: 'delay', by: '1h' },
      on('c1', 'Peer flood 10.1.1.1'),
      { fault: 'power-off', host: 's1' },
      on('c1', 'Real true'),
    ],
    { hosts: { s1: { ip: '10.1.1.1' }, c1: {} } },
  );
  const dropped = notes.filter(({ code }) => code === 'check/delay-dropped-packets');
  expect(dropped.map(({ effect }) => effect)).toEqual(['informs']);
});

test('a host without power is silent, and keeps its data and its faults', () =>
  passes(
    [
      on('c1', 'Peer hold s1 >held &'),
      { ...on('c1', 'cat held', 'holds'), within: '1m' },
      on('s1', 'Count', '1'),
      { fault: 'power-off', host: 's1', as: 'off' },
      on('c1', 'Peer try s1', 'hangs'),
      { fault: 'partition', between: ['s2', 's1'] },
      { ...CUT, fault: 'delay', by: '5ms' },
      { heal: 'off' },
      on('c1', 'Peer ask s1', 'ECONNREFUSED'),
      on('s2', 'Peer try s1', 'hangs'),
      on('c1', 'cat held', 'holds'),
      on('s1', 'Count', '2'),
    ],
    { programs: { ...PROGRAMS, Count: { command: 'cd ${{ data }}; echo >>runs; wc -l <runs' } } },
  ));

test('`unresolvable` and `replace` change what a name resolves to', () =>
  passes([
    { fault: 'unresolvable', host: 's1' },
    on('c1', 'Peer ask s1', 'ENOTFOUND'),
    HEAL,
    { ...on('c1', "Real 'getent hosts s1' | cut -d ' ' -f 1"), as: 'old' },
    { fault: 'replace', host: 's1' },
    { heal: 'everything' },
    { ...on('c1', 'Peer ask s1 7 a', 's1 a'), within: '1m' },
    on('c1', 'Peer try ${{ old.stdout }}', 'hangs'),
    CUT,
    on('c1', 'Peer try s1', 'hangs'),
  ]));

test('simulated clients reach the `http` port', () =>
  passes([on('c1', 'echo bye | nc s2 7', 's2 bye')]));

test("a poll runs in its host's network", () => {
  const poll = { command: `${PEER} ask 127.0.0.1`, timeout: '1m' };
  const Server = { ...PROGRAMS.Server, poll, states: { first: 's1', second: 's2' } };
  const second = { role: 'Server', host: 's2', is: 'second' };
  return passes([{ expect: [{ ...second, host: 's1', is: 'first' }, second] }], {
    programs: { Server },
  });
});

test('simulated ZooKeeper has its usual address, and tells the processes of a host apart', () => {
  const member = { command: `${PEER} session z1 2181`, states };
  const programs = {
    ...PROGRAMS,
    First: member,
    Second: member,
    Show: { command: 'echo ${{ zookeeper }}' },
  };
  const hosts = { z1: { roles: 'QuorumPeerMain' }, s1: { roles: ['First', 'Second'] } };
  return passes(
    [
      on('s1', 'Show', 'z1:2181'),
      ...['Second', 'First'].flatMap((role) => [
        on('s1', `cat /var/log/${role}.log`, 'is up'),
        { fault: 'expire-session', process: role },
        logs('s1', 'expired', role),
      ]),
      { fault: 'partition', between: ['s1', 'z1'] },
      on('s1', 'Peer try z1 2181', 'hangs'),
      { fault: 'power-off', host: 'z1' },
      { heal: 'everything' },
      { ...on('s1', 'Peer ask z1 2181 srvr', { contains: 'Mode: standalone' }), within: '1m' },
      { fault: 'kill', process: 'QuorumPeerMain' },
      on('s1', 'Peer ask z1 2181', 'ECONNREFUSED'),
    ],
    { programs, hosts },
  );
});

test('a simulated daemon cannot take a port from a real process', async () => {
  const command = `'${process.execPath}' -e "require('net').createServer().listen(2181, () => console.log('is up'))"`;
  const cluster = {
    ...CLUSTER,
    programs: { Other: { command } },
    hosts: { z1: { roles: 'QuorumPeerMain' } },
  };
  const timeline = [
    { fault: 'kill', process: 'QuorumPeerMain' },
    on('z1', 'Other >out &'),
    { ...on('z1', 'cat out', 'is up'), within: '1m' },
    { heal: 'everything' },
    { expect: { cluster: 'whole' }, within: '1m' },
    { wait: '100ms' },
  ];
  await expect(play({ cluster, timeline }, OPTIONS)).rejects.toMatchObject({
    code: 'services/port-conflict',
  });
});

test.each([
  [{ latency: '50ms' }, 'cluster/simulated-link-option'],
  [{ isolated: false }, 'cluster/http-without-port'],
])('the network %j is rejected', async (network, code) => {
  await expect(passes([{ wait: '1s' }], { network })).rejects.toMatchObject({
    problems: [{ code }],
  });
});
