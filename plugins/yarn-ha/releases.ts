/** How YARN of other releases of Hadoop differs from the modelled one. */

import type { ReleaseTable } from '../../core/plugin/internal.ts';
import { bugDifferences, HADOOP, keyDifferences } from '../hadoop-common/api.ts';
import { BUGS } from './history/bugs.ts';
import { CAPACITY_SCHEDULER, YARN_SITE } from './keys/index.ts';
import { STAYS_REGISTERED } from './nodemanager/node-status-updater.ts';
import { REPORTS_UPLOADS_ONCE } from './nodemanager/upload-reports.ts';
import { EXITS_ON_STORE_ERROR } from './resourcemanager/resource-manager.ts';

export const releases: ReleaseTable = {
  product: HADOOP,
  ofKeys: keyDifferences(
    YARN_SITE,
    Object.values({ ...YARN_SITE.keys, ...CAPACITY_SCHEDULER.keys }),
  ),
  differences: [
    {
      before: '2.7.2',
      behaviour: EXITS_ON_STORE_ERROR,
      about:
        'a ResourceManager exits when a write to its state store fails, instead of becoming standby or going on, unless another one has fenced it',
      source: '`RMStateStore` and `ResourceManager` of 2.7.1 and 2.7.2',
    },
    {
      before: '2.8',
      behaviour: STAYS_REGISTERED,
      about: 'a NodeManager that is stopped does not unregister',
      source: '`NodeStatusUpdaterImpl` of 2.7.7 and 2.8.5',
    },
    {
      before: '3.1',
      behaviour: REPORTS_UPLOADS_ONCE,
      about:
        'a new active ResourceManager does not learn the log aggregation status of finished applications',
      source: '`NMLogAggregationStatusTracker`, which 3.1.4 has and 3.0.3 lacks',
    },
    ...bugDifferences(BUGS),
  ],
};
