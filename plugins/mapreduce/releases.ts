/** How MapReduce of other releases of Hadoop differs from the modelled one. */

import type { ReleaseTable } from '../../core/plugin/internal.ts';
import { HADOOP, keyDifferences } from '../hadoop-common/api.ts';
import { MAPRED_SITE } from './keys.ts';

export const BROKEN_TEST_DRIVER = 'broken-test-driver';

export const releases: ReleaseTable = {
  product: HADOOP,
  ofKeys: keyDifferences(MAPRED_SITE),
  differences: [
    {
      since: '3.5',
      behaviour: BROKEN_TEST_DRIVER,
      about:
        'the real test jar cannot start `sleep` or `fail`. The simulated job runs, with a note',
      source: 'a run of `MapredTestDriver` of 3.5.0',
    },
  ],
};
