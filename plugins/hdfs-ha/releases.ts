/** How HDFS in other Hadoop releases differs from the modelled release. */

import { type ReleaseTable, unmodelledRow } from '../../core/plugin/internal.ts';
import { bugDifferences, HADOOP, keyDifferences, WITHOUT_BACKPORTS } from '../hadoop-common/api.ts';
import { journalKeys } from '../journalnode/api.ts';
import { movedPorts } from './former-ports.ts';
import { BUGS } from './history/bugs.ts';
import { HDFS_SITE, hdfsKeys } from './keys/index.ts';
import { KEYS_WITHOUT_UNIT } from './keys/without-unit.ts';
import { OLD_FSCK_DETAILS } from './namenode/fsck/old-details.ts';
import { BLOCKED_TAKEOVER } from './namenode/ha/blocked-takeover.ts';
import { METRIC_DIFFERENCES } from './namenode/web/later-metrics.ts';
import { STOPS_AT_UNKNOWN_NAME, TWO_NAME_NODES } from './nameservices.ts';
import { EARLY_OBSERVER_READS, OBSERVER_BY_KEY } from './observers.ts';
import { PATCH_DIFFERENCES } from './patch-differences.ts';

/** The behaviour of releases whose standby counts `dfs.ha.log-roll.period` from the last edit that it has read. */
export const ROLLS_WHEN_IDLE = 'rolls-when-idle';

/** The behaviour of releases whose NameNode leaves safe mode when its disk has space again. */
export const LEAVES_LOW_DISK_SAFE_MODE = 'leaves-low-disk-safe-mode';

/** The behaviour of releases whose DataNodes need more free space than a new block takes. */
export const KEEPS_SPACE_FREE = 'keeps-space-free';

/** The behaviour of releases whose `dfs -mkdir` names its argument if the parent is missing. */
export const MKDIR_NAMES_ARGUMENT = 'mkdir-names-argument';

/** The behaviour of releases whose `namenode -format` prints the cluster ID instead of logging it. */
export const PRINTS_CLUSTER_ID = 'prints-cluster-id';

export const releases: ReleaseTable = {
  product: HADOOP,
  movedPorts,
  ofKeys: keyDifferences(
    HDFS_SITE,
    Object.values(hdfsKeys).filter(({ name }) => !(name in journalKeys)),
  ),
  differences: [
    ...KEYS_WITHOUT_UNIT,
    {
      before: '2.8',
      behaviour: STOPS_AT_UNKNOWN_NAME,
      about: 'an HA client fails when it gets to a NameNode whose name does not resolve',
      source: '`NameNodeProxies` of 2.7.7, `ClientHAProxyFactory` of 2.8.5 and 2.10.2',
    },
    {
      before: '2.10',
      behaviour: TWO_NAME_NODES,
      about: 'a nameservice with more than two NameNodes does not start',
      source: '`HAUtil` in the jars',
    },
    {
      ...WITHOUT_BACKPORTS,
      behaviour: EARLY_OBSERVER_READS,
      about:
        'a run that uses `ObserverReadProxyProvider` notes that the release may not include it',
      source: '`GlobalStateIdContext` in the jars of 2.9.2, 2.10.2, 3.0.3, 3.1.4 and 3.2.4',
    },
    {
      ...WITHOUT_BACKPORTS,
      behaviour: ROLLS_WHEN_IDLE,
      about: 'a standby does not trigger a log roll while it keeps receiving edits',
      source: '`EditLogTailer` in the jars of 2.9.2, 2.10.2, 3.0.3, 3.1.4 and 3.2.4',
    },
    {
      before: '3.2',
      behaviour: MKDIR_NAMES_ARGUMENT,
      about: 'the error of `dfs -mkdir` names the new directory, not its missing parent',
      source: '`Mkdir` of 2.7.7, 2.10.2, 3.1.4 and 3.2.0',
    },
    {
      before: '3.3',
      behaviour: PRINTS_CLUSTER_ID,
      about: '`namenode -format` prints the cluster ID on stdout',
      source: '`NameNode` of 2.7.7, 2.10.2, 3.1.4, 3.2.4 and 3.3.0',
    },
    {
      since: '3.4.0',
      behaviour: OBSERVER_BY_KEY,
      about: 'a NameNode with `dfs.namenode.observer.enabled` always starts as an observer',
      source: '`NameNode.java` of 3.3.6 and 3.4.0',
    },
    {
      since: '3.4.0',
      behaviour: LEAVES_LOW_DISK_SAFE_MODE,
      about: 'a NameNode automatically leaves low-disk safe mode once space is freed',
      source: '`FSNamesystem.java` of 3.3.6 and 3.4.0',
    },
    {
      since: '3.4.0',
      behaviour: KEEPS_SPACE_FREE,
      about: 'by default, a DataNode rejects a block that would leave less than 1 GiB free',
      source: '`hdfs-default.xml` of 3.4.0, `RoundRobinVolumeChoosingPolicy` of 3.4.3',
    },
    ...METRIC_DIFFERENCES,
    ...PATCH_DIFFERENCES,
    unmodelledRow(BLOCKED_TAKEOVER),
    unmodelledRow(OLD_FSCK_DETAILS),
    ...bugDifferences(BUGS),
  ],
};
