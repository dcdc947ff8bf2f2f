/** What a MapReduce job needs of YARN. That plugin depends on this one, so its declarations are out of reach. */

import type { ClusterPlan, ProcessView, System } from '../../core/plugin/index.ts';
import { hadoopSite } from '../hadoop-common/api.ts';

export const MAPRED_SITE = hadoopSite('mapred-site.xml', {}, { keys: {}, renamed: {} });
export const FRAMEWORK = 'mapreduce.framework.name';
export const SHUFFLE = 'mapreduce_shuffle';
/** The jar with the ApplicationMaster, in `share/hadoop/mapreduce`. */
export const MASTER_JAR = /^hadoop-mapreduce-client-app.*\.jar$/;
const MASTER_MEMORY = { key: 'yarn.app.mapreduce.am.resource.mb', defaultMb: 1_536 };

export function masterMemoryMb(keys: { get(name: string): string | undefined }): number {
  return Number(keys.get(MASTER_MEMORY.key)) || MASTER_MEMORY.defaultMb;
}

/** Quorate sets the framework for a cluster of roles. That says nothing if its user has chosen the services. */
export function isFrameworkAssumed({ wiredKeys = [] }: ClusterPlan): boolean {
  return wiredKeys.includes(FRAMEWORK) && !wiredKeys.includes('yarn.nodemanager.aux-services');
}

export function runsShuffle({ published }: ProcessView): boolean {
  return published.auxServices?.includes(SHUFFLE) ?? false;
}

/** Makes a NodeManager publish that a command has removed its MapReduce jar, which only a container would notice. */
export function inspectJars(sys: System, hadoopHome: string): void {
  const directory = `${hadoopHome}/share/hadoop/mapreduce`;
  sys.inspectFiles?.({
    directories: () => [directory],
    findDamage() {
      const files = sys.disk.exists(directory) ? sys.disk.list(directory) : [];
      const path = `${directory}/hadoop-mapreduce-client-app-*.jar`;
      return files.some((file) => MASTER_JAR.test(file)) ? [] : [{ path, flaw: 'missing' }];
    },
  });
}

export function hasJars({ published }: ProcessView): boolean {
  return !published.damagedFiles?.some(({ flaw }) => flaw === 'missing');
}
