/** The attributes at a NameNode's `/jmx` that older releases lack. An alert on one of them never fires there. */

import type { System } from '../../../../core/plugin/index.ts';
import type { ReleaseTable } from '../../../../core/plugin/internal.ts';
import type { Bean } from '../../../hadoop-common/api.ts';

/** `lastChecked` is the newest release whose source was seen to lack the names. The next line may lack some too. */
const LATER_METRICS = [
  {
    before: '2.8',
    lastChecked: '2.7.7',
    names: [
      'NumFilesUnderConstruction',
      'NumActiveClients',
      'TotalSyncCount',
      'BytesWithFutureGenerationStamps',
      'SlowPeersReport',
      'SlowDisksReport',
      'NumInMaintenanceLiveDataNodes',
      'NumInMaintenanceDeadDataNodes',
      'NumEnteringMaintenanceDataNodes',
      'EnteringMaintenanceNodes',
      'NNStartedTimeInMillis',
      'NumberOfSnapshottableDirs',
      'SuccessfulReReplications',
      'TimeoutReReplications',
    ],
  },
  {
    before: '3.0',
    lastChecked: '2.10.2',
    names: [
      'LowRedundancyBlocks',
      'PendingReconstructionBlocks',
      'LowRedundancyReplicatedBlocks',
      'CorruptReplicatedBlocks',
      'MissingReplicatedBlocks',
      'MissingReplicationOneBlocks',
      'PendingDeletionReplicatedBlocks',
      'TotalReplicatedBlocks',
      'NumTimedOutPendingReconstructions',
      'LowRedundancyECBlockGroups',
      'CorruptECBlockGroups',
      'MissingECBlockGroups',
      'BytesInFutureECBlockGroups',
      'PendingDeletionECBlocks',
      'TotalECBlockGroups',
    ],
  },
  {
    before: '3.1',
    lastChecked: '3.0.3',
    names: [
      'ProvidedCapacity',
      'ProvidedCapacityTotal',
      'HighestPriorityLowRedundancyReplicatedBlocks',
      'HighestPriorityLowRedundancyECBlocks',
    ],
  },
  {
    before: '3.2',
    lastChecked: '3.1.4',
    names: ['NumInServiceLiveDataNodes', 'EnabledEcPolicies', 'tag.EnabledEcPolicies'],
  },
  {
    before: '3.3',
    lastChecked: '3.2.4',
    names: ['CorruptFilesCount', 'CurrentTokensCount'],
  },
];

const behaviourOf = (before: string) => `metrics-before-${before}`;

export const METRIC_DIFFERENCES: ReleaseTable['differences'] = LATER_METRICS.map(
  ({ before, lastChecked, names }) => ({
    before,
    behaviour: behaviourOf(before),
    about: `a NameNode's \`/jmx\` lacks ${names.length} later metrics, such as \`${names[0]}\``,
    source: `\`FSNamesystem\` and the beans of ${lastChecked}`,
  }),
);

export function withoutLaterMetrics({ release }: System, beans: readonly Bean[]): readonly Bean[] {
  const missing = LATER_METRICS.flatMap(({ before, names }) =>
    release.behaviours.includes(behaviourOf(before)) ? names : [],
  );
  if (missing.length === 0) return beans;
  if (release.isVendorBuild) return beans.map((bean) => ({ ...bean, backported: missing }));

  return beans.map((bean) => ({
    ...bean,
    attributes: () =>
      Object.fromEntries(
        Object.entries(bean.attributes()).filter(([name]) => !missing.includes(name)),
      ),
  }));
}
