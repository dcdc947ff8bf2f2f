/** The public clients, used from a user's plugin whose commands assert the result of each call. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { play } from '../../support/play.ts';

const PLUGIN = './test/fixtures/plugins/clients.ts';
const WEB = { plugins: [PLUGIN], hosts: { a: { roles: 'Web' }, b: { roles: 'Web' }, c: {} } };
const ALONE = {
  workers: 'm1\n',
  'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
  'hdfs-site.xml': { 'dfs.replication': 1 },
};

const played = (cluster: object, timeline: readonly object[]) =>
  play({ cluster, start: 'running', timeline }, { executor: 'inline' });

test('a plugin can use the HTTP and RPC clients', async () => {
  (
    await played(WEB, [
      { host: 'c', run: 'use-http' },
      { host: 'c', run: 'use-rpc' },
    ])
  ).expectPassed();
});

test('a plugin can use the HDFS and HBase clients', async () => {
  const cluster = { extends: './clusters/hbase/cluster.yaml', plugins: ['hbase', PLUGIN] };
  (
    await played(cluster, [
      { host: 'm3', run: 'use-hdfs' },
      { host: 'm3', run: 'use-hbase' },
    ])
  ).expectPassed();
});

test('a plugin can use the YARN client with Kerberos', async () => {
  const { cluster } = parse(readFileSync('clusters/kerberos/job-without-ticket.yaml', 'utf8'));
  const own = {
    ...cluster,
    extends: './clusters/kerberos/cluster.yaml',
    plugins: ['yarn-ha', PLUGIN],
  };
  const login = 'kinit -kt /etc/security/keytabs/nn.service.keytab nn/m1@LAB';
  (await played(own, [{ host: 'm1', run: `${login} && use-yarn` }])).expectPassed();
});

test('an ApplicationMaster learns of containers that exited just before a failover', async () => {
  const cluster = {
    extends: './clusters/yarn-ha/cluster.yaml',
    plugins: ['yarn-ha', './examples/clients/shards.ts'],
  };
  const run = await played(cluster, [
    { host: 'm3', run: 'shards 2 /out > result 2> log &' },
    { wait: { event: 'shards/begun', shard: 1 }, within: '30s' },
    { fault: 'pause', process: 'ShardMaster', host: 'running ShardMaster', as: 'pause' },
    { wait: '10s' },
    { fault: 'kill', process: 'ResourceManager', host: 'active ResourceManager' },
    { heal: 'pause' },
    {
      host: 'm3',
      run: 'cat result',
      expect: 'SUCCEEDED: attempt 1, 0 failed containers',
      within: '2m',
    },
  ]);
  run.expectPassed();
});

test('a candidate leads only after fencing the previous leader, unless that leader left voluntarily', async () => {
  const candidate = { roles: 'Candidate' };
  const hosts = { z: { roles: 'QuorumPeerMain' }, a: candidate, b: candidate };
  const is = (host: string, state: string) => ({
    expect: { role: 'Candidate', host, is: state },
    within: '20s',
  });
  const run = await played({ plugins: ['hadoop-common', PLUGIN], hosts }, [
    { expect: { count: 'active Candidate', is: 1 }, within: '5s' },
    { let: { old: 'active Candidate', next: 'standby Candidate' } },
    { host: 'next', run: 'touch /tmp/cannot-fence' },
    { fault: 'pause', process: 'Candidate', host: 'old', as: 'pause' },
    { wait: { event: 'hadoop-common/fencing', outcome: 'failed' }, within: '20s' },
    { expect: { role: 'Candidate', host: 'next', is: 'standby' }, for: '5s' },
    { host: 'next', run: 'rm /tmp/cannot-fence' },
    is('next', 'active'),
    {
      host: 'next',
      run: 'grep fences /var/log/Candidate.log | tail -1',
      expect: 'fences ${{ old.host }}',
    },
    { heal: 'pause' },
    is('old', 'standby'),
    { wait: '5s' },
    { host: 'next', run: 'pkill -f Candidate' },
    is('old', 'active'),
    { host: 'old', run: 'grep -c fences /var/log/Candidate.log', exit: 1, expect: '0' },
  ]);
  run.expectPassed();
  expect(run.events('clients/leads')).toHaveLength(3);
});

describe('failed calls in reports', () => {
  const HDFS = {
    plugins: ['hdfs-ha', PLUGIN],
    hosts: { m1: { roles: ['NameNode', 'DataNode'] }, c: {} },
    conf: ALONE,
  };
  test.each([
    ['ask-rpc', WEB, { fault: 'kill', process: 'Web', host: 'b' }, /SIGKILL/],
    [
      'ask-rpc',
      WEB,
      { fault: 'pause', process: 'Web', host: 'b' },
      /answer from b:7000.*store\.timeout/,
    ],
    ['ask-rpc', WEB, { fault: 'partition', between: ['b', 'rest'] }, /store\.timeout/],
    ['ask-hdfs', HDFS, { fault: 'kill', process: 'NameNode', host: 'm1' }, /SIGKILL/],
  ])(
    'the report traces a failed call from %s back to the fault (case %#)',
    async (run, cluster, fault, through) => {
      const failed = await played(cluster, [fault, { host: 'c', run }]);
      let report = '';
      try {
        failed.expectPassed();
      } catch (error) {
        report = (error as Error).message;
      }
      expect(report).toMatch(through);
      expect(report).toMatch(new RegExp(`(cause|timeline) [^]*fault: ${fault.fault}`));
      expect(failed.result.failure?.causes.at(-1)?.sentence).toContain(`fault: ${fault.fault}`);
    },
  );
});
