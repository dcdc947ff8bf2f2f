/** Decommissioning, the maintenance state and rolling upgrades where they go wrong. The examples in `clusters/ha-hdfs` show them going well. */

import { describe, expect, test } from 'vitest';
import { JSON_HOSTS_PROVIDER } from '../../../plugins/hadoop-common/api.ts';
import { play } from '../../support/play.ts';

const on = (host: string, run: string, more: object = {}) => ({ host, run, ...more });
const says = (...contains: string[]) => ({ expect: { output: { contains } } });
const sees = (datanode: string, is: string) => ({ expect: { datanode, is }, within: '40s' });
const replicas = (hdfs: string, count: number) => ({ hdfs, 'live-replicas': count });

const KEYS = {
  'dfs.namenode.hosts.provider.classname': JSON_HOSTS_PROVIDER,
  'dfs.hosts': '/hosts.json',
  'dfs.replication': 2,
  'dfs.namenode.name.dir': '/name',
  'dfs.heartbeat.interval': 1,
  'dfs.namenode.heartbeat.recheck-interval': 2_000,
  'dfs.namenode.decommission.interval': 3,
  'dfs.namenode.safemode.extension': 0,
};
const SINGLE = { m1: { roles: ['NameNode'] }, 'w[1:3]': { roles: ['DataNode'] } };
const PAIR = {
  'm[1:2]': { roles: ['NameNode', 'DFSZKFailoverController'] },
  w1: { roles: ['DataNode', 'JournalNode', 'QuorumPeerMain'] },
  w2: { roles: ['DataNode'] },
};

async function passes(hosts: object, keys: object, timeline: readonly unknown[]) {
  const conf = { 'hdfs-site.xml': { ...KEYS, ...keys }, '/hosts.json': '[]\n' };
  const run = await play({ cluster: { hosts, conf }, timeline } as never);
  return run.expectPassed();
}

/** Writes the list of one NameNode, with these hosts in maintenance, and refreshes all NameNodes. */
function maintain(hosts: readonly string[], { at = 'm1', until = '' } = {}) {
  const end = until && `, "maintenanceExpireTimeInMS": '${until}'`;
  const entries = hosts.map(
    (host) => `{"hostName": "${host}", "adminState": "IN_MAINTENANCE"${end}}`,
  );
  return on(at, `echo '[${entries}]' > /hosts.json; hdfs dfsadmin -refreshNodes`);
}

describe('a DataNode in maintenance', () => {
  test('serves no reader and gets no block, and with a minimum of 0 nothing is copied first', async () => {
    await passes(SINGLE, { 'dfs.namenode.maintenance.replication.min': 0 }, [
      on('w1', 'hdfs dfs -D dfs.replication=1 -put /etc/hostname /one'),
      maintain(['w1']),
      {
        expect: [
          { datanode: 'w1', is: 'in-maintenance' },
          { hdfs: '/one', readable: false },
        ],
      },
      on('w1', '! hdfs dfs -cat /one', says('Could not obtain block')),
      on('w1', 'hdfs fsck /one', says('is HEALTHY', 'InMaintenanceReplicas:\t1')),
      on('w1', 'hdfs dfs -D dfs.replication=3 -put /etc/hostname /new'),
      { expect: replicas('/new', 2) },
      maintain([]),
      { expect: [{ hdfs: '/one', is: 'w1\n' }, replicas('/new', 3)], within: '20s' },
    ]);
  });

  test('is only entering it, and still serves, while its blocks have too few replicas elsewhere', async () => {
    await passes(SINGLE, { 'dfs.namenode.maintenance.replication.min': 2 }, [
      on('w1', 'hdfs dfs -put /etc/hostname /a'),
      maintain(['w1', 'w2']),
      { wait: '30s' },
      { expect: { datanode: 'w1', is: 'entering-maintenance' } },
      on('m1', 'hdfs dfsadmin -report -enteringmaintenance', says('Entering maintenance\n')),
      on(
        'm1',
        'hdfs fsck /a -files -blocks -replicaDetails -maintenance',
        says('(ENTERING MAINTENANCE)'),
      ),
      maintain(['w1']),
      sees('w1', 'in-maintenance'),
      { expect: replicas('/a', 2) },
      // The copy that the maintenance needed is now one too many.
      maintain([]),
      { expect: replicas('/a', 2), within: '20s' },
    ]);
  });

  test('loses its replicas if it is dead when the maintenance expires', async () => {
    await passes(SINGLE, {}, [
      on('w1', 'hdfs dfs -put /etc/hostname /a'),
      maintain(['w1'], { until: '$(( $(date +%s) + 60 ))000' }),
      sees('w1', 'in-maintenance'),
      { fault: 'power-off', host: 'w1' },
      sees('w1', 'dead'),
      { wait: '15s' },
      { expect: replicas('/a', 1) },
      sees('w1', 'in-service'),
      { expect: replicas('/a', 2), within: '20s' },
    ]);
  });

  test('stays so after a failover only if the other NameNode has the list too', async () => {
    const failover = (from: string, to: string) => on('w2', `hdfs haadmin -failover ${from} ${to}`);
    await passes(PAIR, {}, [
      failover('nn2', 'nn1'),
      maintain(['w1']),
      sees('w1', 'in-maintenance'),
      failover('nn1', 'nn2'),
      { expect: { datanode: 'w1', is: 'in-service' } },
      failover('nn2', 'nn1'),
      { expect: { datanode: 'w1', is: 'in-maintenance' } },
    ]);
  });
});

describe('a rolling upgrade', () => {
  const PREPARE = 'hdfs dfsadmin -rollingUpgrade prepare';
  const QUERY = 'hdfs dfsadmin -rollingUpgrade query';

  test('is not ready while no standby runs', async () => {
    await passes(PAIR, { 'dfs.ha.tail-edits.period': 5 }, [
      on('w2', 'hdfs haadmin -failover nn2 nn1'),
      on('m2', 'hdfs --daemon stop namenode'),
      on('w2', `${PREPARE}; sleep 60; ${QUERY}`),
      on('w2', QUERY, says('Preparing for upgrade')),
      on('m2', 'hdfs --daemon start namenode'),
      on('w2', QUERY, { ...says('Proceed with rolling upgrade'), within: '30s', every: '5s' }),
    ]);
  });

  test('outlasts checkpoints and a restart, but neither rolls back nor changes the layout', async () => {
    const save = 'hdfs dfsadmin -saveNamespace';
    await passes(SINGLE, {}, [
      on('m1', `hdfs dfsadmin -safemode enter; ${PREPARE}`),
      on('m1', `hdfs dfsadmin -safemode enter; ${save}; ${save}; ${save}`),
      on('m1', 'hdfs --daemon stop namenode; hdfs --daemon start namenode'),
      on('m1', QUERY, { ...says('Proceed with rolling upgrade'), within: '20s' }),
      on('m1', 'hdfs --daemon stop namenode'),
      on(
        'm1',
        '! hdfs namenode -rollingUpgrade rollback',
        says('not modelled: -rollingUpgrade rollback'),
      ),
      on('m1', 'sed -i s/layoutVersion=.*/layoutVersion=-64/ /name/current/VERSION'),
      on(
        'm1',
        '! hdfs namenode -rollingUpgrade started',
        says('not modelled: an upgrade of the layout'),
      ),
    ]);
  });

  test.each([
    ['waits for its only DataNode', 'upgrade', 10, 1, true],
    ['waits for its own DataNode', 'upgrade', 10, 3, true],
    ['gives up after 30 s', 'upgrade', 40, 1, false],
    ['does not wait without the word `upgrade`', '', 3, 1, false],
  ])('a writer %s', async (_, word, downSeconds, replication, isWritten) => {
    const data = '(head -c 200000 /dev/zero; sleep 60; echo end)';
    const put = `${data} | hdfs dfs -D dfs.replication=${replication} -put - /a > /out 2>&1 &`;
    await passes(SINGLE, {}, [
      on('w1', put),
      { wait: '5s' },
      on('m1', `hdfs dfsadmin -shutdownDatanode w1:9867 ${word}`),
      on('w1', `sleep ${downSeconds}; hdfs --daemon start datanode`),
      { wait: '70s' },
      isWritten
        ? { expect: { ...replicas('/a', replication), length: 200_004 } }
        : on('w1', 'cat /out', says('are bad. Aborting')),
      ...(isWritten ? [on('w1', '! grep "Error Recovery" /out')] : []),
    ]);
  });
});

test('a NodeManager with a time limit of its own leaves after that one', async () => {
  const list = (seconds: number) => ({
    write: '/out.xml',
    host: 'm1',
    content: `<hosts><host><name>w1</name><timeout>${seconds}</timeout></host></hosts>`,
  });
  const jar =
    '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar';
  const run = await play({
    cluster: {
      hosts: {
        m1: { roles: ['NameNode', 'DataNode', 'ResourceManager'] },
        w1: { roles: ['NodeManager'] },
      },
      conf: {
        'yarn-site.xml': { 'yarn.resourcemanager.nodes.exclude-path': '/out.xml' },
        '/out.xml': '<hosts/>\n',
      },
    },
    timeline: [
      on('m1', `yarn jar ${jar} sleep -m 1 -r 0 -mt 500000 > job 2>&1 &`),
      { expect: { application: 'Sleep job', is: 'RUNNING' }, within: '1m' },
      list(-1),
      on(
        'm1',
        'yarn rmadmin -refreshNodes -g 5 -server; sleep 30; yarn node -list -all',
        says('DECOMMISSIONING'),
      ),
      list(40),
      on(
        'm1',
        'yarn rmadmin -refreshNodes -g 3000 -server; sleep 35; yarn node -list -all',
        says('DECOMMISSIONED'),
      ),
    ],
  } as never);
  run.expectPassed();
});

describe('decommissioning', () => {
  const list = (text: string) =>
    on('m1', `echo '${text}' > /hosts.json; hdfs dfsadmin -refreshNodes`);
  const W1 = '{"hostName": "w1", "adminState": "DECOMMISSIONED"}';

  test('waits for the periodic check, which also runs in safe mode', async () => {
    await passes(SINGLE, { 'dfs.namenode.decommission.interval': 40 }, [
      list(`[${W1}]`),
      { wait: '10s' },
      { expect: { datanode: 'w1', is: 'decommissioning' } },
      on('m1', 'hdfs dfsadmin -safemode enter'),
      sees('w1', 'decommissioned'),
    ]);
  });

  test('is announced by the active NameNode only', async () => {
    const run = await passes(PAIR, {}, [
      on('m2', `echo '[${W1}]' > /hosts.json`),
      list(`[${W1}]`),
      sees('w1', 'decommissioned'),
      { wait: '10s' },
    ]);
    expect(run.events('hdfs-ha/decommissioned')).toHaveLength(1);
  });

  test('with a trailing comma in the list does not start, and gets a note', async () => {
    const run = await passes(SINGLE, {}, [
      list(`[${W1},]`),
      on('m1', 'hdfs dfsadmin -report -decommissioning', says('datanodes (0)')),
    ]);
    expect(run.result.vacuous.map(({ code }) => code)).toContain('check/host-list-misread');
  });
});

test('the balancer moves nothing during a rolling upgrade, unless it is told to', async () => {
  const keys = {
    'dfs.replication': 1,
    'dfs.datanode.du.reserved': 199_600_000,
    'dfs.blocksize': '16k',
    'dfs.namenode.fs-limits.min-block-size': '16k',
    'dfs.balancer.getBlocks.min-block-size': '1k',
  };
  const cluster = { hosts: SINGLE, disk: { capacity: '200MB' }, conf: { 'hdfs-site.xml': keys } };
  const timeline = [
    on('w1', 'seq 1 30000 | hdfs dfs -put - /numbers'),
    on('m1', 'hdfs dfsadmin -safemode enter && hdfs dfsadmin -rollingUpgrade prepare'),
    { wait: '10s' },
    on('m1', 'hdfs balancer', { exit: 249, ...says('upgrade is not finalized') }),
    on('m1', 'hdfs balancer -runDuringUpgrade', says('Will move')),
    on('m1', 'hdfs balancer', says('The cluster is balanced')),
  ];
  (await play({ cluster, timeline } as never)).expectPassed();
});
