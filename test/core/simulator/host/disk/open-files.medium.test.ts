/** A file that a process has open stays that file, whatever happens to its name and its permissions. */

import { expect, test } from 'vitest';
import type { System } from '../../../../../core/simulator/host/system.ts';
import { play } from '../../../../support/play.ts';
import { program } from '../../../../support/programs.ts';
import { simulate } from '../../../../support/simulate.ts';

async function asProgram(main: (sys: System) => Promise<void> | void): Promise<void> {
  const probe = program('probe', async (sys) => {
    await main(sys);
    sys.observe('test/done', {});
  });
  const { failure } = await simulate({
    hosts: ['m1'],
    programs: [probe],
    script: async (at) => {
      at.start('m1', 'probe');
      await at.until(() => at.events('test/done')[0]);
    },
  });
  expect(failure).toBeUndefined();
}

test('writes follow a file that is renamed', () =>
  asProgram(async ({ disk }) => {
    const file = disk.open('/a');
    file.append('one ');
    await disk.rename('/a', '/b');
    file.append('two three');
    file.truncate(7);
    await file.fsync();
    expect([disk.exists('/a'), disk.readText('/b')]).toEqual([false, 'one two']);
    file.close();
    expect(() => file.append('four')).toThrow('Bad file descriptor');
  }));

test('a removed file keeps its space until its last handle is closed', () =>
  asProgram(({ disk }) => {
    const free = disk.freeBytes();
    const [first, second] = [disk.open('/a'), disk.open('/a')];
    first.append('12345');
    disk.remove('/a');
    second.append('678');
    first.close();
    first.close();
    expect([disk.exists('/a'), free - disk.freeBytes()]).toEqual([false, 8]);
    second.close();
    expect(disk.freeBytes()).toBe(free);
  }));

async function passes(scenario: Record<string, unknown>): Promise<void> {
  (await play(scenario, { executor: 'inline' })).expectPassed();
}

test('redirected output follows its file, whose space is freed when the process exits', () =>
  passes({
    cluster: { hosts: { m1: { roles: [] } } },
    timeline: [
      { host: 'm1', run: "bash -c 'sleep 2; seq 1 100000; sleep 9' > a &" },
      { host: 'm1', run: 'mv a b; sleep 3; tail -n 1 b; test ! -e a', expect: '100000' },
      { fault: 'disk', host: 'm1', is: 'full', free: '1KB' },
      { host: 'm1', run: 'rm b; head -c 5000 /dev/zero | tee c', exit: 1 },
      { host: 'm1', run: 'sleep 10; head -c 5000 /dev/zero | tee c' },
    ],
  }));

const ENSEMBLE = { 'server.1': 'm1:2888:3888', 'server.2': 'm2:2888:3888' };

test.each([
  ['an ensemble', ['m1', 'm2'], ENSEMBLE],
  ['a single server', { m1: { roles: ['QuorumPeerMain'] } }, {}],
])('%s keeps writing after chown, and autopurge frees its full disk', (_, hosts, servers) => {
  const asService = (verb: string) => `sudo -u zookeeper zkServer.sh ${verb}`;
  const writes = `big=$(head -c 5000 /dev/zero | tr '\\0' x); for i in $(seq 1 60); do echo set /a $big; done`;
  return passes({
    cluster: {
      plugins: ['zookeeper'],
      hosts,
      conf: {
        'zoo.cfg': { dataDir: '/data/zk', snapCount: 16, ...servers },
        'zookeeper-env.sh': 'ZOO_LOG_DIR=/data/log\nZOOPIDFILE=/data/log/zk.pid\n',
      },
    },
    start: 'configured',
    timeline: [
      { host: 'all', run: `mkdir -p /data/log; chown -R zookeeper /data; ${asService('start')}` },
      { host: 'm1', run: 'sleep 10; zkCli.sh create /a 1' },
      { host: 'all', run: 'chown -R root /data/zk' },
      { host: 'm1', run: 'zkCli.sh create /b 1' },
      { host: 'all', run: 'chown -R zookeeper /data/zk' },
      { host: 'm1', run: `(${writes}) | zkCli.sh > /dev/null` },
      { fault: 'disk', host: 'm1', is: 'full', free: '100B' },
      { configure: 'zoo.cfg', host: 'm1', set: { 'autopurge.purgeInterval': 1 } },
      { host: 'm1', run: `${asService('restart')}; sleep 10; zkCli.sh create /c 1` },
    ],
  });
});
