/** Files of MapReduce, and the start of its JobHistoryServer. */

import type { ClusterPlan, FileTree } from '../../core/plugin/index.ts';
import { each, hostsOf, SITE, type Steps, scriptFile, scriptFiles } from '../hadoop-common/door.ts';
import { MAPREDUCE_JARS } from './client/jars.ts';

export const FILES: FileTree = {
  ...scriptFiles('mapred'),
  'sbin/mr-jobhistory-daemon.sh': scriptFile('mr-jobhistory-daemon.sh'),
  'etc/hadoop/mapred-site.xml': SITE,
  'etc/hadoop/mapred-env.sh': '# mapred-env.sh: read by bin/mapred after hadoop-env.sh.\n',
  ...MAPREDUCE_JARS,
};

export function running(cluster: ClusterPlan): Steps {
  if (hostsOf(cluster, 'ResourceManager').length === 0) return [];
  return each(hostsOf(cluster, 'JobHistoryServer'), 'mapred --daemon start historyserver');
}
