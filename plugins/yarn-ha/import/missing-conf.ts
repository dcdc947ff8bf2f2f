/** Stand-ins for the parts of YARN that are not modelled, and what the files of clients lack. */

import type { HostPlan, ImportSource, MissingConf } from '../../../core/plugin/index.ts';
import {
  assumed,
  HADOOP_HOME,
  isForClients,
  keyTables,
  plannedKeys,
  releaseOf,
  unset,
} from '../../hadoop-common/door.ts';
import { yarnKeys } from '../keys/index.ts';

const STORES = 'org.apache.hadoop.yarn.server.resourcemanager.recovery';
export const ZK_STORE = `${STORES}.ZKRMStateStore`;
const STORE = 'yarn.resourcemanager.store.class';
const SCHEDULER = yarnKeys['yarn.resourcemanager.scheduler.class'];
const CLASS_PATH = 'mapreduce.application.classpath';
const LOGINS = {
  'yarn.resourcemanager.keytab': 'yarn.resourcemanager.principal',
  'yarn.nodemanager.keytab': 'yarn.nodemanager.principal',
  'mapreduce.jobhistory.keytab': 'mapreduce.jobhistory.principal',
};

export function missingConf(host: HostPlan, _texts: unknown, source: ImportSource): MissingConf[] {
  return [
    ...standIns(host),
    ...ofDaemons(host, source),
    ...classPath(host, source),
    ...keyTables(host, source, 'yarn-site.xml', LOGINS),
  ];
}

function standIns(host: HostPlan): MissingConf[] {
  const keys = plannedKeys(host);
  const [, scheduler] = /\.(Fair|Fifo)Scheduler\s*$/.exec(keys.get(SCHEDULER.name) ?? '') ?? [];
  const isLevelDb = keys.get(STORE)?.trim() === `${STORES}.LeveldbRMStateStore`;
  const onDisk = {
    [STORE]: `${STORES}.FileSystemRMStateStore`,
    'yarn.resourcemanager.fs.state-store.uri': '/tmp/yarn-state',
  };
  return [
    ...assumed(
      `The ${scheduler}Scheduler is not modelled. The CapacityScheduler stands in for it.`,
      { 'yarn-site.xml': scheduler ? { [SCHEDULER.name]: SCHEDULER.default! } : {} },
    ),
    ...assumed('The state store in LevelDB is not modelled. One in HDFS stands in for it.', {
      'yarn-site.xml': isLevelDb ? onDisk : {},
    }),
  ];
}

/** Files for clients have no key of NodeManagers, and managers of clusters have their own defaults. */
function ofDaemons(host: HostPlan, { isManaged, texts }: ImportSource): MissingConf[] {
  const ofNodes = /^yarn\.nodemanager\.(?!remote-app-log)/;
  const hdfs = texts.get('hdfs-site.xml') ?? '';
  const lacksEdits = hdfs.includes('dfs.ha.namenodes.') && !hdfs.includes('shared.edits.dir');
  const hasNone = !Object.keys(host.conf['yarn-site.xml']?.keys ?? {}).some((key) =>
    ofNodes.test(key),
  );
  if (!isManaged && !isForClients(host, 'yarn-site.xml', ofNodes) && !(lacksEdits && hasNone))
    return [];
  return assumed('No key says what NodeManagers serve. They have the shuffle of MapReduce.', {
    'yarn-site.xml': unset(host, { 'yarn.nodemanager.aux-services': 'mapreduce_shuffle' }),
  });
}

/**
 * Jobs of Hadoop 3 find MapReduce only if a key says where it is, and then in a folder of the real
 * hosts. If no key does, they fail here as they do there.
 */
function classPath(host: HostPlan, source: ImportSource): MissingConf[] {
  const keys = plannedKeys(host);
  if (
    keys.get('mapreduce.framework.name') !== 'yarn' ||
    keys.get('mapreduce.application.framework.path') !== undefined
  )
    return [];
  const paths = `${keys.get(CLASS_PATH) ?? ''},${keys.get('yarn.application.classpath') ?? ''}`;
  const homes = [
    'yarn.app.mapreduce.am.env',
    'yarn.app.mapreduce.am.admin.user.env',
    'yarn.nodemanager.admin-env',
    'yarn.nodemanager.env-whitelist',
  ].map((key) => keys.get(key) ?? '');
  const isUsual =
    /HADOOP_MAPRED_HOME=\$\{?HADOOP_(COMMON_)?HOME\b/.test(homes[0]!) &&
    keys.get(CLASS_PATH) === undefined;
  const isSaid =
    homes.some((value) => value.includes('HADOOP_MAPRED_HOME')) ||
    /(^|[,:\s])(\/|\$\{?HADOOP_(COMMON_)?HOME)[^,:]*mapreduce|MR2_CLASSPATH/.test(paths);
  const release = releaseOf(host, source);
  if (isUsual || (!isSaid && release?.major === 3 && !source.isManaged)) return [];
  const why =
    isSaid || release
      ? 'Jobs find MapReduce where the simulated hosts have it.'
      : 'No key tells jobs where MapReduce is. That is taken to work, as in Hadoop 2; in Hadoop 3 they would fail.';
  return assumed(why, {
    'mapred-site.xml': { [CLASS_PATH]: `${HADOOP_HOME}/share/hadoop/mapreduce/*` },
  });
}
