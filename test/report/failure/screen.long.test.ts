/** The failure screen of real runs: the evidence that it shows, and the steps that it does not blame. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { quorate } from '../../support/cli.ts';
import { sectionOf } from '../../support/report-parts.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-screen-'));
afterAll(() => rmSync(directory, { recursive: true }));

async function outputOf(scenario: string, ...flags: string[]): Promise<string> {
  writeFileSync(join(directory, 's.yaml'), scenario);
  const { code, stdout } = await quorate(['run', 's.yaml', '-j', '1', ...flags], {}, directory);
  expect(code, stdout).toBe(1);
  return stdout;
}

async function screenOf(cluster: string, ...steps: string[]): Promise<string> {
  const timeline = steps.map((step) => `  - { ${step} }\n`).join('');
  const output = await outputOf(`cluster: ${cluster}\ntimeline:\n${timeline}`);
  return output.slice(output.indexOf(' FAIL '));
}

const ZOOKEEPER = 'quorate/zookeeper';
const HAS_LEADER = 'expect: { cluster: led }, within: 3s';

test('a fault that is still active is reported as the cause, if the trace links it to the failure', async () => {
  const fault = 'fault: pause, process: leader QuorumPeerMain';
  const follows = 'expect: { role: QuorumPeerMain, host: m1, is: follower }, for: 30s';
  expect(sectionOf(await screenOf(ZOOKEEPER, fault, follows), 'cause')).toMatch(
    /fault: pause.*line 3/,
  );
  // The followers have not noticed anything yet, so the link is only inferred.
  const early = await screenOf(ZOOKEEPER, fault, HAS_LEADER);
  expect(sectionOf(early, 'timeline')).toMatch(/fault: pause.*\(in force\) +line 3/);
  expect(sectionOf(early, 'cause')).toBe('');
});

test('an edit that the error quotes is marked, but is not reported as the cause', async () => {
  const screen = await screenOf(
    ZOOKEEPER,
    'configure: zoo.cfg, host: m1, set: { dataDir: /absent }',
    'host: m1, run: rm /root/zookeeper-3.8.4/conf/zoo.cfg',
    'fault: restart, process: QuorumPeerMain, host: m1',
    'expect: { cluster: whole }, within: 5s',
  );
  expect(screen).toMatch(/run: rm .*line 4\n +→ .*zoo.cfg is removed \(quoted by the error\)/);
  expect(screen.match(/quoted by the error/g)).toHaveLength(1);
  expect(screen).not.toMatch(/^ +cause /m);
});

test.each([
  [
    'the restart that exposes a bad edit',
    'host: [m1, m2], run: echo "SERVER_JVMFLAGS=-Xms4g" > /root/zookeeper-3.8.4/conf/java.env',
    'host: [m1, m2], run: zkServer.sh restart, exit: any',
    'wait: 15s',
    HAS_LEADER,
  ],
  [
    'a fault that has ended',
    'fault: partition, between: [m2, rest], for: 20s',
    'wait: 30s',
    'expect: { role: QuorumPeerMain, host: m2, is: leader }',
  ],
  [
    'a fault that has nothing to do with the check',
    'fault: pause, process: QuorumPeerMain, host: m1',
    'expect: { file: /absent, host: c1, exists: true }',
  ],
])('%s is not reported as the cause', async (_, ...steps) => {
  const screen = await screenOf(ZOOKEEPER, ...steps);
  expect(screen).not.toMatch(/^ +cause /m);
  expect(screen).toContain('--why');
});

const HDFS = `{ hosts: { m: { roles: [NameNode] }, w: { roles: [DataNode] },
  s: { roles: [SecondaryNameNode] }, c: {} } }`;

test.each([
  ['w', 'hdfs dfs -cat /absent', false],
  ['s', 'hdfs dfs -ls / hdfs://w:1/', false],
  ['m', 'hdfs dfs -Dipc.client.connect.max.retries.on.timeouts=0 -ls /', true],
])('with %s powered off, a cause is reported for `%s`: %s', async (host, command, hasCause) => {
  const screen = await screenOf(
    HDFS,
    `fault: power-off, host: ${host}`,
    'wait: 5s',
    `host: c, run: "${command}", expect: { took: at most 1m }`,
  );
  expect(/^ +cause /m.test(screen), screen).toBe(hasCause);
});

test('a lost daemon is not blamed for operations that a server rejects', async () => {
  const output = await outputOf(`cluster: ${HDFS}
workloads: { users: { workload: hdfs-ha/names, host: m, every: 1s } }
timeline:
  - { fault: power-off, host: s }
  - { wait: 3s }
  - { host: m, run: hdfs dfsadmin -safemode enter }
  - { wait: 5s }
  - { expect: { measure: users.errors, is: 0 } }`);
  expect(output).toContain('Name node is in safe mode');
  expect(output).not.toMatch(/^ +cause /m);
});

test('a successful restart is not used as evidence for a later failure', async () => {
  const output = await outputOf(`cluster: ${HDFS}
timeline: [{ fault: restart, process: DataNode, host: w }, { wait: 10s }]
eventually: { hdfs: /absent, is: x }`);
  expect(sectionOf(output, 'timeline')).toMatch(/^\S+ s fault: restart.*$/);
  expect(output).not.toMatch(/^ +cause /m);
});

test('the JSON report lists the timeouts that broke a required service', async () => {
  const scenario = `cluster:
  hosts:
    "z[1:3]": { roles: [QuorumPeerMain] }
    m: { roles: [NameNode, DataNode, HMaster, HRegionServer] }
timeline:
  - { fault: pause, process: each follower QuorumPeerMain }
  - { wait: 15s }
  - { fault: restart, process: HMaster }
  - { wait: 10s }
eventually: { role: HMaster, host: m, is: active }`;
  const report = JSON.parse(await outputOf(scenario, '--reporter', 'json'));
  expect(report.scenarios[0].failure.timeouts).toEqual(['tickTime', 'syncLimit * tickTime']);
});

/** A cluster of one daemon that runs `body`. Each plugin has its own file, because modules are cached. */
function daemonThat(name: string, body: string): string {
  const role = `{ summary: 'Works', states: ['up'], async main(sys) { sys.state('up'); ${body} } }`;
  const plugin = `export default { name: 'app', summary: 'Works', roles: { App: ${role} } };`;
  writeFileSync(join(directory, `${name}.ts`), plugin);
  return `{ plugins: [./${name}.ts], hosts: { a: { roles: App } } }`;
}

test.each([
  ['prompt-error', "await sys.sleep(9000); sys.print('ERROR told to leave');", true],
  ['stale-error', "sys.print('ERROR told to leave'); await sys.sleep(9000);", false],
  ['prompt-warning', "await sys.sleep(9000); sys.print('WARN told to leave'); return 1;", false],
])("an exited daemon's error is quoted only if it is recent: %s", async (name, body, isQuoted) => {
  const screen = await screenOf(daemonThat(name, body), 'expect: { cluster: whole }, for: 20s');
  expect(/now .*told to leave/.test(screen), screen).toBe(isQuoted);
});

test('the error that a running daemon repeats is quoted', async () => {
  const screen = await screenOf(
    '{ extends: quorate/zookeeper, conf: { zoo.cfg: { maxClientCnxns: 1 } } }',
    'host: c1, run: "sleep 99 | zkCli.sh -server m1:2181 >/dev/null &"',
    'wait: 3s',
    'host: c1, run: "for i in 1 2; do zkCli.sh -server m1:2181 create /a; done", exit: any',
    'expect: { znode: /a, exists: true }',
  );
  expect(screen).toMatch(/errors .*QuorumPeerMain on m1: .*Too many connections.*times/);
});

test('a slow command is shown with its longest wait, and is not run again', async () => {
  const screen = await screenOf(
    '{ hosts: { m: { roles: [NameNode, DataNode] }, c: {} } }',
    'fault: partition, between: [c, rest], for: 50s',
    'host: c, run: hdfs dfs -ls /, expect: { took: at most 15s }',
  );
  expect(screen).toMatch(/waited +40 s.*ipc.client.connect.timeout/);
  expect(screen).not.toMatch(/it (would|still had)/);
});

test('the diagnostic rerun waits two more minutes', async () => {
  const screen = await screenOf(
    '{ hosts: { a: {}, b: { roles: QuorumPeerMain } } }',
    'host: a, run: "(sleep 200; touch /done) &"',
    'fault: kill, process: QuorumPeerMain, host: b',
    'expect: { file: /done, host: a }, within: 1s',
  );
  expect(screen).toMatch(/next .*not have passed within 121 s/);
});

test('the diagnostic rerun outlasts a timeout that is about to expire', async () => {
  const screen = await screenOf(
    '{ extends: quorate/zookeeper, conf: { zoo.cfg: { syncLimit: 100 } } }',
    'fault: power-off, host: leader QuorumPeerMain',
    HAS_LEADER,
  );
  expect(screen).toMatch(/next .*passed after 20\d\b.*\n.*syncLimit/);
});

test('a distant timeout is named, but not waited for', async () => {
  const screen = await screenOf(
    '{ hosts: { m: { roles: [NameNode, DataNode] }, w: { roles: [DataNode] } } }',
    'fault: power-off, host: w',
    'expect: { datanode: w, is: dead }, within: 1s',
  );
  expect(screen).toMatch(
    /is pending: .*630 s.*recheck-interval[\s\S]*next .*deadline may be too short/,
  );
});

const failedStart = (flag: string) => `matrix: { size: [4, 5, 6] }
name: size \${{ matrix.size }}
cluster:
  extends: quorate/zookeeper
  conf: { /root/zookeeper-3.8.4/conf/java.env: "SERVER_JVMFLAGS=${flag}\\n" }
timeline: [{ wait: "\${{ matrix.size }}s" }, { expect: { cluster: whole } }]`;

test.each(['pretty', 'dot'])('%s prints each distinct failed start once', async (reporter) => {
  const countReports = async (flag: string) =>
    (await outputOf(failedStart(flag), '--reporter', reporter)).match(/last saw/g)?.length;
  expect(await countReports('-Xmx4gb')).toBe(1);
  expect(await countReports(`-Xmx\${{ matrix.size }}gb`)).toBe(3);
});
