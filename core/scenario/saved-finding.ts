/** A scenario that `quorate explore` has saved must keep showing its bug in later releases. */

import { ClusterCache, type LoadContext, type LoadedCluster } from './cluster-loader.ts';
import type { SavedFinding } from './cluster-model.ts';
import { tunedName } from './named-clusters.ts';

/** Every finding's file begins with this text. */
export const FINDING_FILE_PREFIX = '# Found by `quorate explore`';

/** The scenarios that `assess` and `rehearse` generate begin with this text. */
const TRIAL_FILE_PREFIX = '# Written by `quorate ';

export const FINDING_HEADING = headingOf(3);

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
  3: { format: 3, notesMissedSteps: true },
};

/** Up to format 2, the plain name of a built-in cluster meant the tuned one. */
export function contextOfFinding(context: LoadContext, fileText: string): LoadContext {
  const format = findingFormatOf(fileText);
  if (format === undefined || format > 2) return context;
  // Other scenarios may load the same cluster files, and must get them on the defaults.
  return { ...context, known: new ClusterCache(), renameBuiltIn: tunedName };
}

/** If the file is a finding, sets its cluster up as the release that saved it did. */
export function withFindingFormat(cluster: LoadedCluster, fileText: string): LoadedCluster {
  const format = findingFormatOf(fileText);
  if (format === undefined) return cluster;
  const { model } = cluster;
  const finding = FINDING_BY_FORMAT[format];
  // Findings name their `write-back`, except those of releases up to 0.1.2, whose disks wrote nothing back.
  const { writeBack = 'never' } = model.disk;
  return { ...cluster, model: { ...model, finding, disk: { ...model.disk, writeBack } } };
}

/** Undefined if the file is no finding. Findings of releases up to 0.1.4 name no format, and count as format 1. */
function findingFormatOf(fileText: string): SavedFinding['format'] | undefined {
  if (!hasLine(fileText, FINDING_FILE_PREFIX)) return undefined;
  return (
    Object.values(FINDING_BY_FORMAT).find(({ format }) => hasLine(fileText, headingOf(format)))
      ?.format ?? 1
  );
}

function headingOf(format: SavedFinding['format']): string {
  return `${FINDING_FILE_PREFIX} (format ${format})`;
}

/** Whether Quorate wrote the file to repeat one of its runs. */
export function isSavedRun(fileText: string): boolean {
  return hasLine(fileText, FINDING_FILE_PREFIX) || hasLine(fileText, TRIAL_FILE_PREFIX);
}

function hasLine(fileText: string, start: string): boolean {
  return `\n${fileText.trimStart()}`.includes(`\n${start}`);
}
