/** How the JournalNode in other Hadoop releases differs from the modelled release. */

import {
  msg,
  type ReleaseTable,
  type UnmodelledDifference,
  unmodelledRow,
} from '../../core/plugin/internal.ts';
import { HADOOP, keyDifferences } from '../hadoop-common/api.ts';
import { JOURNAL_SITE, LONG_CACHE_SIZE } from './keys.ts';

/** The behaviour of releases that derive the default size of the edits cache from the heap. */
export const CACHE_BY_HEAP = 'edits-cache-by-heap';

/** The behaviour of releases in which the time limit of a call to the JournalNodes runs on while the caller is paused. */
export const COUNTS_OWN_PAUSE = 'pause-counts-as-timeout';

export const NO_EDITS_CACHE: UnmodelledDifference = {
  product: HADOOP,
  releases: { since: '3.0', before: '3.2.1', except: [{ since: '3.1.3', before: '3.2' }] },
  name: msg`[tailing-without-cache] In-progress tailing without the edits cache`,
  what: msg`[tails-over-http] a standby downloads the open segment over HTTP, and applies only edits that a JournalNode knows to be committed`,
  source: '`QuorumJournalManager` of 3.0.0, 3.1.1 to 3.1.4, 3.2.0 and 3.2.1',
};

export const releases: ReleaseTable = {
  product: HADOOP,
  ofKeys: keyDifferences(JOURNAL_SITE),
  differences: [
    {
      before: '2.8.3',
      except: [{ since: '2.7.4', before: '2.8' }],
      behaviour: COUNTS_OWN_PAUSE,
      about:
        "a NameNode's own pause counts against its timeout for the JournalNodes, so a long garbage collection can end it",
      source: '`QuorumCall` of 2.6.5, 2.7.1 to 2.7.7, 2.8.0 to 2.8.5, 2.9.0 and 3.0.0',
    },
    unmodelledRow(NO_EDITS_CACHE),
    {
      since: '3.4.0',
      behaviour: CACHE_BY_HEAP,
      about:
        "a JournalNode's edits cache defaults to half of its heap, which is simulated as 2 GiB",
      source: '`hdfs-default.xml` of 3.4.0, `JournaledEditsCache` of 3.4.3',
    },
    {
      since: '3.5.0',
      behaviour: LONG_CACHE_SIZE,
      about: "a JournalNode's edits cache can be set to 2 GiB or more",
      source: '`JournaledEditsCache` of 3.5.0',
    },
  ],
};
