/** One view of the keys for each role: what is planned is what the running daemon and its clients read. */

import { expect, test } from 'vitest';
import { play } from '../../../features/test-api/play.ts';
import { Configuration, plannedKeys, type RoleFiles } from '../../../plugins/hadoop-common/api.ts';
import { HBASE_FILES } from '../../../plugins/hbase/conf/places.ts';
import { HDFS_FILES } from '../../../plugins/hdfs-ha/api.ts';
import { JOURNALNODE_FILES } from '../../../plugins/journalnode/keys.ts';
import { HISTORY_SERVER_FILES } from '../../../plugins/mapreduce/keys.ts';
import { RESOURCEMANAGER_FILES, YARN_FILES } from '../../../plugins/yarn-ha/keys/index.ts';
import { load } from '../../core/scenario/validate/by-roles.ts';

const ROLES: Record<string, RoleFiles> = {
  NameNode: HDFS_FILES,
  DataNode: HDFS_FILES,
  DFSZKFailoverController: HDFS_FILES,
  JournalNode: JOURNALNODE_FILES,
  ResourceManager: RESOURCEMANAGER_FILES,
  NodeManager: YARN_FILES,
  JobHistoryServer: HISTORY_SERVER_FILES,
  HMaster: HBASE_FILES,
  HRegionServer: HBASE_FILES,
};
const FILES = ['core', 'hdfs', 'yarn', 'mapred', 'hbase'].map((name) => `${name}-site.xml`);
/** A key for each file and for each pair of files, whose value tells the file. */
const PROBES = FILES.flatMap((one, at) => FILES.slice(at).map((other) => `probe.${one}.${other}`));
/** Keys of `core-site.xml` that have a default in a later file. */
const WITH_DEFAULTS = {
  'dfs.journalnode.sync.interval': '130000',
  'dfs.ls.limit': '999',
  'yarn.nodemanager.delete.thread-count': '5',
  'hbase.client.scanner.caching': '77',
};

const probesIn = (file: string) =>
  Object.fromEntries(PROBES.filter((key) => key.includes(file)).map((key) => [key, file]));

/** Runs a cluster, and returns each configuration in which a program has looked up a key. */
async function configurationsIn(scenario: Parameters<typeof play>[0]): Promise<Set<Configuration>> {
  const all = new Set<Configuration>();
  const { read } = Configuration.prototype;
  Configuration.prototype.read = function (key, ...suffixes) {
    all.add(this);
    return read.call(this, key, ...suffixes) as never;
  };
  try {
    // The simulation ignores the probes, which a strict run would doubt.
    (await play(scenario, { executor: 'inline', strict: false })).expectPassed();
  } finally {
    Configuration.prototype.read = read;
  }
  return all;
}

test('each daemon and its HDFS client see the planned value of a key, whichever files have it', async () => {
  const conf = Object.fromEntries(FILES.map((file) => [file, probesIn(file)]));
  Object.assign(conf['core-site.xml']!, WITH_DEFAULTS);
  const masters = ['NameNode', 'DFSZKFailoverController'];
  const hosts = {
    m1: { roles: ['QuorumPeerMain', ...Object.keys(ROLES)] },
    m2: { roles: masters },
  };
  const [host] = (await load(JSON.stringify({ hosts, conf }))).hosts;
  const replication = { host: 'm1', run: 'hdfs dfs -stat %r /hbase/hbase.version', expect: '2' };
  conf['hbase-site.xml']!['dfs.replication'] = '2';

  const seen = new Set<string>();
  for (const running of await configurationsIn({
    cluster: { hosts, conf },
    timeline: [replication],
  })) {
    const { sys } = running as unknown as { sys: { process: { program: { name: string } } } };
    const role = sys.process.program.name;
    if (!ROLES[role]) continue;
    seen.add(role);
    const planned = plannedKeys(host!, ROLES[role]!);
    for (const key of PROBES) expect(running.get(key), `${role}: ${key}`).toBe(planned.get(key));
    for (const [key, value] of Object.entries(WITH_DEFAULTS))
      expect(running.get(key) === value, `${role}: ${key}`).toBe(planned.get(key) === value);
  }
  expect([...seen].sort()).toEqual(Object.keys(ROLES).sort());
});
