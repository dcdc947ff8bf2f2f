/** What `quorate run` says about a cause without any flag, beyond the chains of the findings. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tunedName } from '../../../../core/scenario/named-clusters.ts';
import { quorate } from '../../../support/cli.ts';
import { effectsOf, sectionOf } from '../../../support/report-parts.ts';
import { scratchDirectory } from '../../../support/scratch.ts';

async function reportOf(scenario: string, plugin = '', ...flags: string[]): Promise<string> {
  const folder = scratchDirectory();
  writeFileSync(join(folder, 's.yaml'), scenario);
  writeFileSync(join(folder, 'p.ts'), plugin);
  const { code, stdout } = await quorate(
    ['run', 's.yaml', '--executor', 'inline', '-v', ...flags],
    {},
    folder,
  );
  expect(code, stdout).toBe(1);
  return stdout;
}

test('a missed deadline names the timeout that was pending', async () => {
  const report = await reportOf(`cluster: quorate/zookeeper
timeline:
  - { fault: power-off, host: leader QuorumPeerMain }
  - { expect: { cluster: led }, within: 5s }`);
  expect(sectionOf(report, 'next')).toContain('(10 s, based on syncLimit * tickTime)');
});

test('a rejected command shows its error, and does not blame a daemon that is down', async () => {
  const report = await reportOf(`cluster:
  hosts: { m1: { roles: [NameNode, DataNode] }, m2: { roles: [DataNode] } }
timeline:
  - { host: m2, run: hdfs --daemon stop datanode }
  - { host: m1, run: hdfs dfsadmin -safemode enter }
  - { host: m2, run: hdfs dfs -mkdir /a }`);
  expect(report).toMatch(/last saw .*\n.*Name node is in safe mode/);
  expect(sectionOf(report, 'cause')).toBe('');
  expect(effectsOf(report, 's.yaml:4')).toMatch(/^.*DataNode on m2: exits with status 143$/);
});

test.each([
  ["await zk.getData('/absent')", 'NoNode for /absent'],
  ["sys.disk.readText('/absent')", '/absent: No such file or directory'],
  ["throw new ProgramError('no licence')", 'no licence'],
])('a role that exits at `%s` is reported with that line', async (statement, message) => {
  const plugin = `import { definePlugin, ProgramError, type System } from 'quorate/plugin';
import { connect } from 'quorate/plugin/zookeeper';
async function main(sys: System) {
  const zk = await connect(sys, 'm1:2181');
  sys.state('up');
  await sys.sleep(2000);
  ${statement};
}
const roles = { App: { summary: 'Reads', states: ['up'], main } };
export default definePlugin({ name: 'app', summary: 'Reads', requires: { zookeeper: '^1' }, roles });`;
  const scenario = `cluster: { plugins: [./p.ts], hosts: { m1: { roles: QuorumPeerMain }, a: { roles: App } } }
timeline: [{ wait: 5s }, { expect: { cluster: whole } }]`;
  expect(await reportOf(scenario, plugin)).toMatch(new RegExp(`${message} +\\S*p.ts:7\n`));
});

function appThat(body: string): string {
  return `import { definePlugin, type System } from 'quorate/plugin';
async function main(sys: System) {
  sys.state('up');
  ${body}
}
const roles = { App: { summary: 'Works', states: ['up'], main } };
export default definePlugin({ name: 'app', summary: 'Works', roles });`;
}

test.each([
  ["await sys.sleep(3000); sys.print('no licence'); return 3;", true],
  ["sys.print('no licence'); await sys.sleep(3000); return 3;", false],
  ["await sys.sleep(3000); sys.print('no licence'); return 0;", false],
])('the plain output of `%s` counts as its error: %s', async (body, isError) => {
  const scenario = `cluster: { plugins: [./p.ts], hosts: { a: { roles: App } } }
timeline: [{ expect: { cluster: whole }, for: 5s }]`;
  const report = await reportOf(scenario, appThat(body));
  expect(/exited with status \d: no licence/.test(report), report).toBe(isError);
});

test("the report shows the fault that fired, and a custom role's rare events and warnings with their lines", async () => {
  const plugin = `import { definePlugin, type System, t } from 'quorate/plugin';
async function main(sys: System) {
  sys.state('up');
  for (let round = 0; ; round++) {
    await sys.sleep(500);
    sys.observe('ticked');
    if (round === 6) sys.observe('dropped');
    if (round > 6) sys.print('WARN has no copy');
  }
}
const events = { ticked: t.event({}, () => 'ticks'), dropped: t.event({}, () => 'drops its copy') };
const roles = { App: { summary: 'Works', states: ['up'], main } };
export default definePlugin({ name: 'app', summary: 'Works', events, roles });`;
  const scenario = `cluster: { plugins: [./p.ts], hosts: { a: { roles: App }, b: { roles: App } } }
timeline:
  - { fault: kill, process: App, host: b }
  - { wait: 5s }
  - { host: a, run: "false" }`;
  const report = await reportOf(scenario, plugin);
  expect(sectionOf(report, 'timeline')).toMatch(
    /fault: kill.*s.yaml:3\n.*SIGKILL\n.*drops its copy +\S*p.ts:7\n.*no copy.*times.*p.ts:8$/,
  );
});

test('a causal chain ends at the error, not at the command that first hit the damage', async () => {
  const report = await reportOf(`cluster:
  hosts:
    m1: { roles: [QuorumPeerMain, JournalNode, NameNode, DFSZKFailoverController] }
    m2: { roles: [JournalNode, NameNode, DFSZKFailoverController] }
    m3: { roles: [JournalNode, DataNode] }
    c1: { conf: { hdfs-site.xml: { dfs.ha.namenode.id: nn1, fs.trash.interval: 5 } } }
timeline:
  - { host: c1, run: hdfs namenode -format -force }
  - { host: c1, run: "hdfs dfs -touchz /first &" }
  - { wait: 10s }
  - { expect: { cluster: whole } }`);
  expect(sectionOf(report, 'now')).toMatch(/NameNode on m1 exited .*IOException/);
  expect(sectionOf(report, 'errors')).toContain('last warnings from NameNode on m1');
  expect(sectionOf(report, 'timeline')).toContain('-format');
  // The write does set off the exits, which does not make it their cause.
  expect(effectsOf(report, '-touchz')).toContain('exits with status 1');
  expect(sectionOf(report, 'cause')).toBe('');
  expect(report).not.toMatch(/it (would|still had)/);
});

test('a daemon that exits because of a changed property is traced to that change', async () => {
  const report = await reportOf(`cluster: { hosts: { m1: { roles: [NameNode, DataNode] } } }
timeline:
  - { configure: core-site.xml, host: m1, set: { fs.defaultFS: "file:///" } }
  - { fault: restart, process: NameNode }
  - { expect: { cluster: whole }, within: 10s }`);
  expect(report).toContain('fs.defaultFS is set in core-site.xml (quoted by the error)');
});

test.each([
  ['hdfs-ha', 'active NameNode', 'without-active'],
  ['zookeeper', 'leader QuorumPeerMain', 'without-leader'],
])(
  'in %s, the longest time without a leader is traced to the fault that caused it',
  async (system, leader, measure) => {
    const report = await reportOf(`cluster: ${tunedName(`quorate/${system}`)}
timeline:
  - { fault: power-off, host: ${leader}, for: 40s }
  - { wait: 60s }
  - { heal: daemons }
  - { wait: 60s }
  - { fault: kill, process: ${leader} }
  - { wait: 20s }
eventually: { measure: ${system}.${measure}, is: at most 5s }`);
    expect(effectsOf(report, 'fault: power-off')).toMatch(/times out[\s\S]*is (active|leader)/);
    expect(effectsOf(report, 'fault: kill')).toMatch(/^.*is killed by SIGKILL$/);
  },
);

test.each([
  [
    'host: m1, run: hdfs dfsadmin -report | grep Dead, within: 5s',
    /is pending: .*630 s(?![\s\S]*not have passed)/,
  ],
  ['expect: { datanode: m2, is: dead }, within: 515s', /next .*passed after 6\d\d\b/],
  ['expect: { datanode: m2, is: dead }, within: 5s', /dfs.namenode.heartbeat.recheck-interval/],
])(
  'the report for `%s` explains that a DataNode is declared dead only later',
  async (step, expected) => {
    const report = await reportOf(`cluster:
  hosts: { m1: { roles: [NameNode, DataNode] }, m2: { roles: [DataNode] } }
timeline:
  - { fault: kill, process: DataNode, host: m2 }
  - { ${step} }`);
    expect(report).toMatch(expected);
  },
);

test('--why lists a property that has a wrong value but cannot be omitted', async () => {
  const scenario = `cluster:
  hosts: { m1: { roles: [NameNode, DataNode] } }
  conf:
    core-site.xml: { fs.trash.interval: 10 }
    hdfs-site.xml: { dfs.permissions.superusergroup: admnis }
timeline: [{ host: m1, run: hdfs dfs -ls -d /, expect: { output: { contains: admins } } }]`;
  const report = await reportOf(scenario, '', '--why', '-j', '1');
  expect(report).toMatch(/check the value +dfs.permissions.superusergroup: .*s.yaml:5\n +removing/);
});

test("a daemon's start is not reported as the cause of its timeouts", async () => {
  const report = await reportOf(`cluster:
  extends: quorate/zookeeper
  network: { bandwidth: 25KB/s }
  conf: { zoo.cfg: { initLimit: 2 } }
timeline:
  - { host: m1, run: zkServer.sh stop }
  - host: m2
    run: for i in $(seq 8); do zkCli.sh create /n$i $(yes x | head -n 30000 | tr -d '\\n'); done
  - { host: m1, run: zkServer.sh start }
  - { expect: { role: QuorumPeerMain, host: m1, is: follower }, within: 20s }`);
  expect(report).toContain('initLimit');
  expect(effectsOf(report, 'run: zkServer.sh start')).not.toContain('times out');
  expect(sectionOf(report, 'cause')).toBe('');
});
