/**
 * Historical bugs of YARN with high availability. The fault `yarn-ha/behaviour` turns each bug on or off.
 * docs/reference/historical-bugs.md is generated from this table.
 */

import type { System } from '../../../core/plugin/index.ts';
import { behaviourFault, type HistoricalBug, hasBug } from '../../hadoop-common/api.ts';

const PACKAGE = 'org.apache.hadoop.yarn.server.resourcemanager';

export const BUGS = {
  'YARN-5677': {
    role: 'ResourceManager',
    code: `${PACKAGE}.EmbeddedElectorService`,
    story: 'two ResourceManagers were active after one lost its connection to ZooKeeper',
    wrong: 'an active ResourceManager stayed active after losing contact with ZooKeeper',
    afterFix: 'it becomes standby after the session timeout, unless it has reconnected by then',
    fixedIn: ['2.8', '3.0'],
  },
  'YARN-10896': {
    role: 'ResourceManager',
    code: `${PACKAGE}.NodesListManager`,
    story: 'decommissioned nodes disappeared from the node list after a failover',
    wrong:
      'a ResourceManager added the excluded hosts to its node list only when it started or became standby, and so missed those that were excluded later',
    afterFix: 'a ResourceManager also does this when it becomes active',
    fixedIn: [],
    usual: 'old',
  },
  'YARN-11622': {
    role: 'ResourceManager',
    code: `${PACKAGE}.ResourceManager`,
    story: 'a ResourceManager became standby right after becoming active',
    wrong:
      'a failed write from its previous active term was handled late, and ended the current term',
    afterFix: 'such a failure ends only the term that it belongs to',
    fixedIn: [],
    usual: 'old',
  },
  'YARN-11870': {
    role: 'ResourceManager',
    code: `${PACKAGE}.AdminService`,
    story: 'no ResourceManager was active after `-transitionToStandby --forcemanual`',
    wrong:
      'the ResourceManager became standby but kept the lock, so no other one could win the election',
    afterFix: 'it releases the lock, and another one takes over',
    fixedIn: [],
    usual: 'old',
  },
} as const satisfies Readonly<Record<string, HistoricalBug>>;

export const behaviour = behaviourFault('yarn-ha', BUGS, 'YARN-5677');

export function hasYarnBug(sys: System, bug: keyof typeof BUGS): boolean {
  return hasBug(sys, BUGS, bug);
}
