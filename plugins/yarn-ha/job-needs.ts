/** What a MapReduce job needs of YARN. That plugin depends on this one, so its declarations are out of reach. */

import type { ClusterPlan, ProcessView } from '../../core/plugin/index.ts';
import { hadoopSite } from '../hadoop-common/api.ts';

export const MAPRED_SITE = hadoopSite('mapred-site.xml', {}, { keys: {}, renamed: {} });
export const FRAMEWORK = 'mapreduce.framework.name';
export const SHUFFLE = 'mapreduce_shuffle';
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
