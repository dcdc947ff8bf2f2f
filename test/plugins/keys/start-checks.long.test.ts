/** A daemon checks its settings when the real one does. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { play } from '../../support/play.ts';

const MANAGER = 'org.apache.hadoop.yarn.server.resourcemanager';
const STORE = 'yarn.resourcemanager.store.class';
const MAPPING = 'net.topology.node.switch.mapping.impl';
const HOST_NAME = 'hbase.unsafe.regionserver.hostname';

/** Each daemon is the second of its role, so a master is a standby. */
const PEERS = {
  NameNode: ['JournalNode', 'DFSZKFailoverController'],
  ResourceManager: ['ResourceManager'],
  NodeManager: ['ResourceManager'],
  HMaster: ['HMaster', 'HRegionServer'],
  HRegionServer: ['HMaster', 'HRegionServer'],
};
type Role = keyof typeof PEERS;

function restartWith(role: Role, file: string, set: object, ...steps: object[]) {
  const hosts = {
    m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', ...PEERS[role]] },
    m2: { roles: role === 'NameNode' ? [role, 'DFSZKFailoverController'] : [role] },
  };
  const daemon = role.replace(/^H/, '').toLowerCase();
  const script = role.startsWith('H')
    ? 'hbase-daemon.sh'
    : `${role === 'NameNode' ? 'hdfs' : 'yarn'} --daemon`;
  const timeline = [
    { configure: `${file}.xml`, host: 'm2', set },
    {
      host: 'm2',
      run: `${script} stop ${daemon}; sleep 15; ${script} start ${daemon}`,
      exit: 'any',
    },
    { wait: '10s' },
    ...steps,
  ];
  return play({ cluster: { hosts }, timeline }, { executor: 'inline' });
}

const endsWith = (role: Role, text: string) => ({
  expect: [
    { process: role, host: 'm2', is: 'gone' },
    { log: role, host: 'm2', is: { contains: text } },
  ],
  within: '60s',
});
const runs = (role: Role) => ({ expect: { process: role, host: 'm2', is: 'running' } });

test.each<[Role, string, string, string]>([
  ['ResourceManager', 'yarn-site', STORE, `${MANAGER}.recovery.ZKRMStateStor`],
  [
    'ResourceManager',
    'yarn-site',
    'yarn.resourcemanager.scheduler.class',
    `${MANAGER}.CapacityScheduler`,
  ],
  ['ResourceManager', 'core-site', MAPPING, 'TableMapping'],
  [
    'ResourceManager',
    'capacity-scheduler',
    'yarn.scheduler.capacity.resource-calculator',
    'DominantResourceCalculator',
  ],
  [
    'NodeManager',
    'yarn-site',
    'yarn.nodemanager.aux-services.mapreduce_shuffle.class',
    'org.apache.hadoop.mapreduce.ShuffleHandler',
  ],
  ['NameNode', 'core-site', MAPPING, 'org.apache.hadoop.net.TableMaping'],
  [
    'NameNode',
    'core-site',
    'hadoop.http.filter.initializers',
    'org.apache.hadoop.http.lib.StaticUserFilter',
  ],
  ['HRegionServer', 'hbase-site', 'hbase.wal.provider', 'filesytem'],
])('a %s ends if %s.xml sets %s to %s', async (role, file, key, value) => {
  const run = await restartWith(
    role,
    file,
    { [key]: value },
    endsWith(role, 'ClassNotFoundException'),
  );
  run.expectPassed();
});

test('without recovery, the class of the store is not loaded', async () => {
  const keys = { [STORE]: 'None', 'yarn.resourcemanager.recovery.enabled': false };
  (await restartWith('ResourceManager', 'yarn-site', keys, runs('ResourceManager'))).expectPassed();
});

test.each(['com.example.Racks', 'org.apache.hadoop.vendor.Racks'])(
  'the class %s may exist, so the daemon runs with a note',
  async (name) => {
    const run = await restartWith(
      'ResourceManager',
      'core-site',
      { [MAPPING]: name },
      runs('ResourceManager'),
    );
    run.expectPassed();
    expect(run.result.caveats?.map((caveat) => caveat.name)).toContain(MAPPING);
  },
);

test('a backup master loads its log writer only when it takes over', async () => {
  const steps = [
    runs('HMaster'),
    { fault: 'kill', process: 'HMaster', host: 'm1' },
    endsWith('HMaster', 'Class filesytem not found'),
  ];
  (
    await restartWith('HMaster', 'hbase-site', { 'hbase.wal.provider': 'filesytem' }, ...steps)
  ).expectPassed();
});

test('a RegionServer refuses two keys that exclude each other', async () => {
  const keys = { [HOST_NAME]: 'm2', [`${HOST_NAME}.disable.master.reversedns`]: true };
  (
    await restartWith(
      'HRegionServer',
      'hbase-site',
      keys,
      endsWith('HRegionServer', 'are mutually exclusive'),
    )
  ).expectPassed();
});

test('a NameNode refuses a negative interval of the trash only when it takes over', async () => {
  const steps = [
    runs('NameNode'),
    { fault: 'kill', process: 'NameNode', host: 'm1' },
    endsWith('NameNode', 'Cannot start trash emptier with negative interval'),
  ];
  (
    await restartWith('NameNode', 'core-site', { 'fs.trash.interval': -1 }, ...steps)
  ).expectPassed();
});

test('a class that does not exist gets a warning with the nearest one', async () => {
  const conf = { 'yarn-site.xml': { [STORE]: `${MANAGER}.recovery.ZKRMStateStor` } };
  const texts = new Map([['c.yaml', JSON.stringify({ extends: 'quorate/yarn-ha-tuned', conf })]]);
  const { warnings } = await loadScenarios(['c.yaml'], { texts });
  const { hint } = warnings.find(({ code }) => code === 'conf/unknown-class') ?? {};
  expect(hint).toContain(`\`${MANAGER}.recovery.ZKRMStateStore\``);
});
