/** What an import needs to know about MapReduce: where its history is, and what jobs lack. */

import type {
  DraftCluster,
  HostPlan,
  ImportHints,
  ImportSource,
  MissingConf,
  Placement,
} from '../../core/plugin/index.ts';
import { assumed, HADOOP_HOME, plannedKeys, releaseOf, running } from '../hadoop-common/door.ts';

const FRAMEWORK = 'mapreduce.framework.name';
const CLASS_PATH = 'mapreduce.application.classpath';

export const importing: ImportHints = {
  daemons: {
    JobHistoryServer: {
      names: ['historyserver', 'jobhistory', 'jobhistoryserver'],
      place: historyServer,
    },
  },
};

export function missingConf(host: HostPlan, _texts: unknown, source: ImportSource): MissingConf[] {
  const keys = plannedKeys(host);
  return [
    ...assumed('Tez is not modelled. Jobs run as MapReduce.', {
      'mapred-site.xml': keys.get(FRAMEWORK) === 'yarn-tez' ? { [FRAMEWORK]: 'yarn' } : {},
    }),
    ...classPath(host, source),
  ];
}

/** Some images have this name for the timeline server or that of Spark, and keys often name a host of another cluster. */
function historyServer(cluster: DraftCluster): Placement {
  const [manager] = running(cluster, 'ResourceManager');
  const hosts = running(cluster, 'JobHistoryServer').filter((host) => {
    const isNamed = plannedKeys(host).get('mapreduce.jobhistory.address') !== undefined;
    const isMissing = manager?.kind !== undefined && host.kind === undefined;
    return (
      manager && !isMissing && !/spark/i.test(host.name) && (isNamed || cluster.source.isManaged)
    );
  });
  return { hosts };
}

/**
 * Jobs of Hadoop 3 find MapReduce only if a key says where it is, and then in a folder of the real
 * hosts. If no key does, they fail here as they do there.
 */
function classPath(host: HostPlan, source: ImportSource): MissingConf[] {
  const keys = plannedKeys(host);
  if (
    !keys.get(FRAMEWORK)?.startsWith('yarn') ||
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
