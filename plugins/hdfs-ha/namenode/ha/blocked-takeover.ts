/**
 * A NameNode closes its journals when it leaves the standby state. If they were the last users of the RPC client, an old
 * client then waits for all its connections, and cannot interrupt one that is still being opened. For a silent host,
 * the default is 46 attempts of 20 s.
 */

import { msg, type UnmodelledDifference } from '../../../../core/plugin/internal.ts';
import { HADOOP } from '../../../hadoop-common/api.ts';

export const BLOCKED_TAKEOVER: UnmodelledDifference = {
  product: HADOOP,
  releases: { before: '3.1.2', except: [{ since: '2.9.2', before: '3.0' }] },
  name: msg`[journal-connect-wait] The wait for an unreachable JournalNode`,
  what: msg`[takeover-blocks] a standby that is still connecting to one may not become active until its attempts end, which takes up to 15 minutes by default`,
  isLenient: true,
  source: '`ipc.Client` of 2.7.7, 2.8.5, 2.9.2, 3.0.3, 3.1.1 and 3.1.2, and a run of 2.7.7',
};
