/** Reports blame only timeouts that expired while something waited for them. */

import { expect, test } from 'vitest';
import type { PluginDefinition, System } from '../../../../core/plugin/index.ts';
import { falseTimeouts } from '../../../../tools/combinations/timeout-law.ts';
import { play } from '../../../support/play.ts';

const TIMEOUT = 'process/timed-out';

test('`sshfence` without a route blames the power loss, and not its connect timeout', async () => {
  const run = await play(`
cluster:
  extends: quorate/hdfs-ha-tuned
  conf:
    hdfs-site.xml:
      dfs.ha.fencing.methods: sshfence
      dfs.ha.fencing.ssh.private-key-files: /root/.ssh/id_rsa
timeline:
  - { let: { old: active NameNode } }
  - { fault: power-off, host: old }
  - { expect: { count: active NameNode, except: old, is: 1 }, within: 90s }
`);
  expect(falseTimeouts(run)).toEqual([]);
  expect(run.expectFailed().causes.at(-1)?.sentence).toContain('power-off');
  expect(run.report()).not.toContain('connect-timeout');
});

test.each([
  ['is no timeout once the program knows that its connection has failed', true, 0],
  ['is a timeout if the program has no other way to notice the failure', false, 1],
])('a timer %s', async (_, handlesErrors, timeouts) => {
  const main = (sys: System) => {
    const connection = sys.net.connect('b', 1234);
    if (handlesErrors) connection.onError = () => {};
    sys.timer(5_000, () => sys.state('fired'), { label: 'no greeting', awaits: connection });
    sys.state('up');
    return sys.forever();
  };
  const roles = { App: { summary: 'Connects', states: ['up', 'fired'], main } };
  const plugins: PluginDefinition[] = [{ name: 'app', summary: 'Connects', roles }];
  const scenario = `
cluster: { hosts: { a: { roles: App }, b: {} } }
timeline: [{ expect: { role: App, host: a, is: fired }, within: 10s }]
`;
  const run = await play(scenario, { plugins });
  expect(run.expectPassed().events(TIMEOUT)).toHaveLength(timeouts);
});

test('an expired session has its own timeout, and not that of another with the same deadline', async () => {
  const run = await play(`
cluster: { hosts: { m1: { roles: [QuorumPeerMain] }, c1: {}, c2: {} } }
timeline:
  - { host: c1, run: "(sleep 4; echo quit) | zkCli.sh -server m1 -timeout 20000 >out 2>&1 &" }
  - { wait: 2s }
  - { host: c2, run: "sleep 99 | zkCli.sh -server m1 -timeout 18000 >out 2>&1 &" }
  - { wait: 2s }
  - { fault: power-off, host: c2 }
  - { expect: { event: zookeeper/session-expired }, within: 30s }
`);
  expect(falseTimeouts(run.expectPassed())).toEqual([]);
});

test('a timeout that was due during a pause does not expire if the wait ends first', async () => {
  const main = (sys: System) => {
    const timeout = sys.timer(6_000, () => sys.state('late'), { label: 'no answer' });
    sys.timer(5_000, () => timeout.cancel());
    sys.state('up');
    return sys.forever();
  };
  const roles = { App: { summary: 'Waits', states: ['up', 'late'], main } };
  const plugins: PluginDefinition[] = [{ name: 'app', summary: 'Waits', roles }];
  const scenario = `
cluster: { hosts: { a: { roles: App } } }
timeline:
  - { fault: pause, process: App, host: a, for: 10s }
  - { wait: 11s }
  - { expect: { role: App, host: a, is: up } }
`;
  const run = await play(scenario, { plugins });
  expect(run.expectPassed().events(TIMEOUT)).toEqual([]);
});

test("a daemon's error is not put down to a later timeout", async () => {
  const main = async (sys: System) => {
    sys.state('up');
    await sys.sleep(3_000);
    sys.state('joining');
    for (;;) {
      await sys.sleep(2_000, undefined, { label: 'no answer', awaits: 'b' });
      sys.stderr.write('ERROR IllegalStateException: no seed\n');
      await sys.sleep(10, undefined, { label: 'no answer', awaits: 'b' });
    }
  };
  const standing = { joining: 'seeks' } as const;
  const roles = { App: { summary: 'Joins', states: ['up', 'joining'], standing, main } };
  const plugins: PluginDefinition[] = [{ name: 'app', summary: 'Joins', roles }];
  const scenario = `
cluster: { hosts: { a: { roles: App }, b: {} } }
timeline:
  - { fault: power-off, host: b }
  - { wait: 10s }
  - { expect: { role: App, host: a, is: up } }
`;
  const run = await play(scenario, { plugins });
  expect(falseTimeouts(run)).toEqual([]);
  expect(run.report()).toContain('no seed');
});

test('a rejected operation is not put down to the timeouts of a later fault', async () => {
  const run = await play(`
cluster: { hosts: { m1: { roles: [NameNode, DataNode] }, c1: {} } }
workloads: { users: { workload: hdfs-ha/append, host: c1, every: 1s } }
timeline:
  - { wait: 5s }
  - { host: m1, run: hdfs dfsadmin -safemode enter; sleep 10; hdfs dfsadmin -safemode leave }
  - { wait: 10s }
  - { fault: partition, between: [c1, rest] }
  - { wait: 130s }
  - { expect: { measure: users.errors, is: 0 } }
`);
  run.expectFailed();
  expect(falseTimeouts(run), run.report()).toEqual([]);
});
