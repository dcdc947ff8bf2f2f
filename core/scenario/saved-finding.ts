/** A scenario that `quorate explore` has saved must keep showing its bug in later releases. */

import type { LoadedCluster } from './cluster-loader.ts';
import type { SavedFinding } from './cluster-model.ts';

/** Every finding's file begins with this text. Files without it are never overwritten. */
export const FINDING_FILE_PREFIX = '# Found by `quorate explore`';

/** Findings of releases up to 0.1.4 name no format, and count as format 1. */
export const FINDING_HEADING = `${FINDING_FILE_PREFIX} (format 2)`;

export const FINDING_BY_FORMAT: Readonly<Record<SavedFinding['format'], SavedFinding>> = {
  1: {
    format: 1,
    notesMissedSteps: false,
    methodAliases: {
      'zookeeper/multiRead': 'zookeeper/multi',
      'zookeeper/removeAllWatches': 'zookeeper/removeWatches',
    },
  },
  2: { format: 2, notesMissedSteps: true },
};

/** If the file is a finding, sets its cluster up as the release that saved it did. */
export function withFindingFormat(cluster: LoadedCluster, fileText: string): LoadedCluster {
  const hasLine = (start: string) => `\n${fileText.trimStart()}`.includes(`\n${start}`);
  if (!hasLine(FINDING_FILE_PREFIX)) return cluster;
  const { model } = cluster;
  const finding = FINDING_BY_FORMAT[hasLine(FINDING_HEADING) ? 2 : 1];
  // Findings name their `write-back`, except those of releases up to 0.1.2, whose disks wrote nothing back.
  const { writeBack = 'never' } = model.disk;
  return { ...cluster, model: { ...model, finding, disk: { ...model.disk, writeBack } } };
}
