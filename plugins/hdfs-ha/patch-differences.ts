/** How failover and recovery in early patch releases differ from the last release of their line. */

import {
  msg,
  type ReleaseDifference,
  type UnmodelledDifference,
  unmodelledRow,
} from '../../core/plugin/internal.ts';
import { HADOOP } from '../hadoop-common/api.ts';

export const PATCH_BEHAVIOURS = {
  oneReplacement: 'one-pipeline-replacement',
  zkfcIgnoresBindHost: 'zkfc-ignores-bind-host',
} as const;

export const SCAN_AFTER_PAUSE: UnmodelledDifference = {
  product: HADOOP,
  releases: { before: '2.7.5' },
  name: msg`[scan-after-pause] The heartbeat scan after a long pause`,
  what: msg`[scan-races-heartbeats] a NameNode can declare healthy DataNodes dead before it reads the heartbeats that arrived during its pause`,
  isLenient: true,
  source: '`HeartbeatManager` of 2.6.5, 2.7.1 to 2.7.7 and 2.8.0',
};

export const STALE_REPORT_LEASE: UnmodelledDifference = {
  product: HADOOP,
  releases: {
    since: '2.8',
    before: '3.2.1',
    except: [
      { since: '2.10', before: '3.0' },
      { since: '3.1.3', before: '3.2' },
    ],
  },
  name: msg`[stale-report-lease] A stale lease for a block report`,
  what: msg`[keeps-report-lease] a DataNode that registers again keeps its old lease, so a restarted NameNode may discard its block report`,
  isLenient: true,
  source: '`BPServiceActor` of 2.8.5, 2.9.2, 2.10.0, 3.1.1 to 3.1.4, 3.2.0 and 3.2.1',
};

export const PATCH_DIFFERENCES: readonly ReleaseDifference[] = [
  {
    before: '2.7.2',
    behaviour: PATCH_BEHAVIOURS.oneReplacement,
    about: 'a writer tries one replacement for a failed DataNode, not three',
    source: '`DFSOutputStream` of 2.6.5, 2.7.1 and 2.7.2',
  },
  {
    before: '3.3.1',
    except: [
      { since: '2.10.1', before: '3.0' },
      { since: '3.1.4', before: '3.2' },
      { since: '3.2.2', before: '3.3' },
    ],
    behaviour: PATCH_BEHAVIOURS.zkfcIgnoresBindHost,
    about: "a ZKFC listens on its NameNode's address, whatever `dfs.namenode.rpc-bind-host` says",
    source:
      '`DFSZKFailoverController` of 2.10.0, 2.10.1, 3.1.1 to 3.1.4, 3.2.0 to 3.2.2, 3.3.0 and 3.3.1',
  },
  unmodelledRow(SCAN_AFTER_PAUSE),
  unmodelledRow(STALE_REPORT_LEASE),
];
