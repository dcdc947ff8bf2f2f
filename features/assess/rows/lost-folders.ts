/**
 * Treats data folders that are off their volumes as a failure mode, whose structural fix is to put them on volumes.
 *
 * A replaced container can fail its row for other reasons, such as its new address. So the folders are blamed only if
 * the same run goes better without their loss (`runSample` in sample.ts).
 */

import { unique } from '../../../core/base/util/lists.ts';
import { joinNames } from '../../../report/document/wording.ts';
import { listFolderRisks } from '../../import/index.ts';
import { listFailureModes, type ResolvedFailureMode } from '../../trials/failure-modes.ts';
import type { TrialConfig } from './scenarios.ts';

export const LOST_FOLDERS = 'import/folders-off-volumes';
const MAX_NAMED_FOLDERS = 4;

/** The failure modes of the deployment, and then those of the plugins. */
export function failureModesOf(config: TrialConfig): ResolvedFailureMode[] {
  return [...lostFolderModes(config), ...listFailureModes(config.registry, config.cluster)];
}

function lostFolderModes({ pods = new Map(), keepsFolders }: TrialConfig): ResolvedFailureMode[] {
  const risks = keepsFolders
    ? []
    : listFolderRisks(pods).filter(({ folder }) => folder.fate === 'lost');
  if (risks.length === 0) return [];

  const paths = unique(risks.map(({ folder }) => `\`${folder.configured}\``));
  const folders = joinNames(paths, MAX_NAMED_FOLDERS);
  const [are, them] = paths.length > 1 ? ['are', 'them'] : ['is', 'it'];
  return [
    {
      id: LOST_FOLDERS,
      why: `${folders} ${are} not on a volume that the source mounts, so a replaced ${risks[0]!.kind} can start without ${them}.`,
      fix: 'Copy the data to a volume, and then move the mount or the folder.',
      set: undefined,
      structuralFix: { testedAs: `${folders} on a volume` },
      matches: ({ facts }) => facts.isDueToLostFolders === true,
      needs: () => true,
    },
  ];
}
