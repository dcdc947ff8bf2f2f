/** A session time-out that ZooKeeper does not grant is reported: from the files, and by each client of a run. */

import { expect, test } from 'vitest';
import { project } from '../../features/assess/project.ts';

async function warningsOf(conf: string): Promise<string[]> {
  const here = project({ 'cluster.yaml': `extends: quorate/full-stack-tuned\nconf: { ${conf} }` });
  const { stdout } = await here.run('validate', 'cluster.yaml', '--reporter', 'json');
  const warnings: { code: string; message: string }[] = JSON.parse(stdout).warnings;
  return warnings
    .filter(({ code }) => code.endsWith('/session-timeout'))
    .map(({ code, message }) => `${code} ${message}`);
}

const KEYS = `hbase-site.xml: { zookeeper.session.timeout: 90000 },
  core-site.xml: { ha.zookeeper.session-timeout.ms.mycluster: 1000 },
  yarn-site.xml: { yarn.resourcemanager.zk-timeout-ms: 60000 }`;

test('each key that asks for a session gets a warning, also with a suffix or a former name', async () => {
  expect((await warningsOf(KEYS)).sort()).toEqual([
    expect.stringMatching(/^hadoop-common.* 1000 ms, but .* be 4000 ms.*minSessionTimeout/),
    expect.stringMatching(/^hbase.* 90000 ms, but .* be 40000 ms.*maxSessionTimeout/),
    expect.stringMatching(/^yarn-ha.* 60000 ms, but .* be 40000 ms/),
  ]);
  const limits = 'zoo.cfg: { minSessionTimeout: 1000, maxSessionTimeout: 90000 }';
  expect(await warningsOf(`${KEYS}, ${limits}`)).toEqual([]);
});

const CLIENT = `
matrix: { timeout: [1s, 40s, 90s] }
cluster: { hosts: { z1: { roles: QuorumPeerMain } }, plugins: [zookeeper] }
workloads: { users: { workload: zookeeper/counters, host: z1, timeout: "\${{ matrix.timeout }}" } }
timeline: [{ wait: 200ms }]
eventually: { measure: users.lost, is: 0 }
`;

test('a run says what a client got in place of its timeout, and still passes with --strict', async () => {
  const { stdout, code } = await project({ 'a.yaml': CLIENT }).run('run', 'a.yaml', '--strict');
  expect(stdout.replace(/\s+/g, ' ').match(/timeout of .*?Timeout`/g)).toEqual([
    'timeout of 1 s but got 4 s, the limit set by `minSessionTimeout`',
    'timeout of 90 s but got 40 s, the limit set by `maxSessionTimeout`',
  ]);
  expect(code).toBe(0);
});

test('a timeout that a step sets is reported, even if it equals the default', async () => {
  const text = `
cluster: { hosts: { m1: { roles: [QuorumPeerMain, NameNode, DataNode, HMaster, HRegionServer] } } }
timeline:
  - { host: m1, configure: hbase-site.xml, set: { zookeeper.session.timeout: 90000 } }
`;
  const { stdout } = await project({ 'a.yaml': text }).run('run', 'a.yaml');
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/timeout of 90 s .* but got 40 s/);
});
