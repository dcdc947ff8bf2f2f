/** `quorate assess` and `run` on the files of Hadoop: verdicts that must not flatter. */

import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import type { Assessment } from '../../../features/assess/assessment.ts';
import { clientsRecoverSteps } from '../../../features/trials/services.ts';
import { HA, HA_CORE, HA_HDFS, PLAIN_HDFS, project, SMALL_HA, zooCfg } from './project.ts';

const YARN = {
  'yarn.resourcemanager.hostname': 'elm',
  'yarn.nodemanager.aux-services': 'mapreduce_shuffle',
};

describe('assess', () => {
  test('counts the time of `--startup` in the outage of a daemon that systemd restarts', async () => {
    const here = project({
      'cluster.yaml': `plugins: [hdfs-ha]
hosts: { ash: {}, oak: {} }
systemd: { restart: always }
conf: { workers: "oak\\n", core-site.xml: { fs.defaultFS: 'hdfs://ash' }, hdfs-site.xml: { dfs.replication: 1 } }
`,
    });
    const flags = ['cluster.yaml', '--only', '/NameNode.*killed/', '--limit', '10m', '--no-advice'];
    const outageOf = ({ rows }: Assessment) => rows[0]?.cells.at(-1)?.outageMs;
    const usual = await here.assess(...flags);
    expect(outageOf(usual)).toBeLessThan(120_000);
    expect(usual.assumptions.at(-1)).toContain('Daemons restart within seconds');
    const slow = await here.assess(...flags, '--startup', 'namenode=3m');
    expect(outageOf(slow)).toBeGreaterThan(180_000);
    expect(slow.assumptions.at(-1)).toContain('A restart takes 3 min for NameNode');
  });

  test('finds the key behind a long outage, and leaks no secret', async () => {
    const core = {
      ...HA_CORE,
      'fs.s3a.secret.key': 'Zq-s3',
      'ha.zookeeper.auth': 'digest:hdfs:Zq-zk',
    };
    const here = project({ ...SMALL_HA, 'etc/core-site.xml': core });
    const found = await here.assess('etc', '--only', 'ash loses', '--out', 'rows', '--no-advice');
    const hdfs = found.rows[0]?.cells.find(({ service }) => service === 'HDFS');
    expect(hdfs).toMatchObject({ holds: false, needsOperator: false, lost: {} });
    expect(hdfs?.outageMs).toBeGreaterThan(900_000);
    expect(hdfs?.outage?.spent.map(({ key }) => key).slice(-3)).toEqual([
      'ha.zookeeper.session-timeout.ms',
      'ipc.client.connect.timeout',
      'ipc.client.rpc-timeout.ms',
    ]);
    expect(hdfs?.outage?.spent.at(-1)?.ms).toBeGreaterThan(800_000);
    const saved = here.files().filter((file) => file.startsWith('rows/'));
    expect([JSON.stringify(found), ...saved.map(here.read)].join()).not.toContain('Zq');
  });

  test('lets the standby lead, and so finds that the other one could not fence it', async () => {
    const here = project({
      ...HA,
      'cluster.yaml': `plugins: [zookeeper, hdfs-ha]
hosts:
  ash: { conf: { hdfs-site.xml: { dfs.ha.fencing.methods: shell(/bin/false) } } }
  elm: {}
  oak: {}
conf: ./etc
`,
      'etc/workers': 'oak\n',
    });
    const { rows } = await here.assess(
      'cluster.yaml',
      '--only',
      '/NameNode on .* killed/',
      '--wait',
      '2m',
      '--no-advice',
    );
    expect(rows.map(({ name, holds }) => [name, holds])).toEqual([
      ['the active NameNode on elm is killed', false],
      ['the active NameNode on ash is killed', true],
    ]);
  });

  test('reports a service that does not start, with its key, and goes on with the others', async () => {
    const { 'dfs.ha.fencing.methods': _, ...unfenced } = HA_HDFS;
    const here = project({ ...HA, 'etc/hdfs-site.xml': unfenced });
    const { code, broken, services, rows } = await here.assess('etc', '--only', 'killed');
    expect(broken).toMatchObject([{ service: 'HDFS' }]);
    expect(broken[0]?.log.join()).toMatch(/fenc/i);
    expect(broken[0]?.keys.join()).toContain('dfs.ha.fencing.methods');
    expect({ code, services, rows }).toMatchObject({
      code: 1,
      services: ['ZooKeeper'],
      rows: [{ holds: true }],
    });
  });

  test('names the missing failover controllers, and not the fencing method', async () => {
    const here = project({
      ...HA,
      'etc/hdfs-site.xml': { ...HA_HDFS, 'dfs.ha.fencing.methods': 'sshfence' },
      'cluster.yaml': `plugins: [zookeeper, hdfs-ha]
hosts:
  ash: { daemons: [QuorumPeerMain, JournalNode, NameNode] }
  elm: { daemons: [QuorumPeerMain, JournalNode, NameNode] }
  oak: { daemons: [QuorumPeerMain, JournalNode, DataNode] }
conf: etc
`,
    });
    const { broken } = await here.assess('cluster.yaml', '--only', 'QuorumPeerMain is killed');
    expect(broken).toMatchObject([{ keys: [expect.stringContaining('DFSZKFailoverController')] }]);
  });

  test('blames ZooKeeper if it does not start, and goes on with an HDFS that does not need it', async () => {
    const here = project({
      ...PLAIN_HDFS,
      'etc/zoo.cfg': zooCfg(['ash', 'elm', 'oak'], 'syncLimit=0'),
    });
    const { broken, services } = await here.assess('etc', '--only', 'disk of w1');
    expect({ broken, services }).toMatchObject({
      broken: [{ service: 'ZooKeeper' }],
      services: ['HDFS'],
    });
  });

  test('loses a rack that has two of three servers, also from a cluster file', async () => {
    const here = project({
      ...HA,
      'etc/core-site.xml': {
        ...HA_CORE,
        'net.topology.node.switch.mapping.impl': 'org.apache.hadoop.net.TableMapping',
        'net.topology.table.file.name': '/etc/racks.txt',
      },
      'racks.txt': 'ash /a\nw1 /a\nw2 /a\nelm /b\noak /b\nw3 /b\nw4 /b\n',
      'cluster.yaml': `plugins: [zookeeper, hdfs-ha]
hosts: [ash, elm, oak, w1, w2, w3, w4]
conf: [./etc, { /etc/racks.txt: ./racks.txt }]
`,
    });
    const { rows } = await here.assess(
      'cluster.yaml',
      '--only',
      'rack /b',
      '--wait',
      '2m',
      '--no-advice',
    );
    expect(rows[0]?.singlePoints).toContain(
      'elm and oak have 2 of the 3 JournalNodes, without which the service stops. Spread them over more racks or sites.',
    );
  });

  test('loses a DataNode while it is the first of a pipeline, which takes 75 s to notice', async () => {
    const here = project({ ...PLAIN_HDFS, 'etc/workers': 'w1\nw2\nw3\nw4\nw5\nw6\n' });
    const words = ['--only', 'w1 loses', '--limit', '10s', '--no-advice'];
    const { rows } = await here.assess('etc', ...words);
    expect(rows[0]?.cells[0]?.outageMs).toBeCloseTo(75_000, -3);
  });

  test('simulates few of many workers, and still loses the only replica of a file', async () => {
    const workers = Array.from({ length: 40 }, (_, at) => `w${at + 1}\n`).join('');
    const here = project({
      ...PLAIN_HDFS,
      'etc/hdfs-site.xml': { 'dfs.replication': '1' },
      'etc/workers': workers,
    });
    const { rows, assumptions, changes } = await here.assess(
      'etc',
      '--only',
      'w1 loses',
      '--wait',
      '3m',
    );
    expect(assumptions.join()).toContain('6 of the 40 hosts');
    expect(rows).toMatchObject([{ cells: [{ needsOperator: true }], after: { holds: true } }]);
    expect(rows[0]?.alike).toHaveLength(39);
    expect(changes.flatMap(({ set }) => set)).toContainEqual(
      expect.objectContaining({ key: 'dfs.replication', value: '3' }),
    );
  });
});

describe('a power failure under the workloads of a new project', () => {
  async function lose(host: string, files: Parameters<typeof project>[0]) {
    const here = project({ ...PLAIN_HDFS, ...files });
    await here.run('init', '--conf', 'etc');
    here.write('ignored-keys.txt', '');
    const { workloads, timeline } = parse(here.read('reboot-masters.yaml'));
    const handles = Object.keys(workloads);
    const recovery = clientsRecoverSteps(
      handles.map((handle) => ({ handle })),
      { after: 'fault', within: '4m' },
    );
    const scenario = {
      cluster: './cluster.yaml',
      workloads,
      timeline: [timeline[0], { wait: '10s' }, { fault: 'power-off', host }, ...recovery],
      eventually: handles.map((name) => ({ measure: `${name}.longest-outage`, is: 'at most 90s' })),
    };
    here.write('power.yaml', stringify(scenario));
    return here.run('run', 'power.yaml');
  }

  test('fails for a closed region while the others answer, and names the time-out', async () => {
    const { code, stdout } = await lose('r2', {
      'etc/zoo.cfg': zooCfg(['ash', 'elm', 'oak'], 'syncLimit=5\nmaxSessionTimeout=120000'),
      'etc/regionservers': 'r1\nr2\n',
      'etc/hbase-site.xml': {
        'hbase.rootdir': 'hdfs://ash:8020/hbase',
        'hbase.cluster.distributed': 'true',
        'hbase.zookeeper.quorum': 'ash,elm,oak',
        'zookeeper.session.timeout': '120000',
      },
    });
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /rows: the region of r0\d went unserved for (1[2-9]|2[0-3])\d(\.\d+)? s/,
    );
    expect(stdout).toMatch(
      /HRegionServer: waiting for its session to expire \(120 s, based on zookeeper.session.timeout\)/,
    );
  });

  test('says that clients fail before the fault', async () => {
    const { stdout } = await lose('w1', {
      'etc/yarn-site.xml': { 'yarn.resourcemanager.hostname': 'elm' },
    });
    expect(stdout).toMatch(/FAIL .* > clients work before the fault/);
  });

  test('blames no time-out for the only ResourceManager, and names keys without effect', async () => {
    const { stdout } = await lose('elm', {
      'etc/yarn-site.xml': YARN,
      'etc/mapred-site.xml': { 'mapreduce.map.speculative': 'true' },
      'etc/hdfs-site.xml': {
        'dfs.webhdfs.enabled': 'true',
        'dfs.client.retry.policy.enabled': 'true',
      },
    });
    expect(stdout).toContain(
      'elm has the only ResourceManager, without which the service stops. Add a second ResourceManager.',
    );
    expect(stdout).toMatch(/affect recovery.*`dfs.client.retry.policy.enabled`/);
    expect(stdout).toMatch(/affect recovery.*`mapreduce.map.speculative`/);
    expect(stdout).not.toContain('for ever');
  });
});
