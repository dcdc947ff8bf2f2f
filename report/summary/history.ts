/** Summarizes the result of a workload's history check that passed. */

import { joinTexts, msg, type Text } from '../../core/base/errors/message.ts';
import { compact } from '../../core/base/util/lists.ts';
import type { HistoryResult } from '../../core/result/result.ts';
import { formatTimestamp } from '../text/units.ts';

export function describeHistory(history: HistoryResult | undefined): Text[] {
  if (history?.linearizable)
    return [msg`[operations-linearizable] ${history.operations} operations are linearizable`];
  if (!history?.collection?.valid) return [];

  const { acknowledgedWrites, lastWriteMs = 0, keys, finalReads } = history.collection;
  const answering = finalReads
    .filter(({ answeredKeys }) => answeredKeys > 0)
    .map(({ server, answeredKeys }) =>
      answeredKeys < keys
        ? msg`[answered-some-keys] ${server} (${answeredKeys} of ${keys} keys)`
        : server,
    );

  const silent = finalReads.flatMap(({ server, answeredKeys }) => (answeredKeys > 0 ? [] : server));
  const readBack =
    acknowledgedWrites === 1
      ? msg`[read-back-write] read back 1 acknowledged write`
      : msg`[read-back-writes] read back ${acknowledgedWrites} acknowledged writes`;

  return compact([
    // A service that stopped taking writes before the fault had little to lose.
    msg`[last-write-at] the last write was acknowledged at ${formatTimestamp(lastWriteMs)} s`,
    answering.length > 0
      ? msg`[read-back-from] ${readBack} from ${joinTexts(answering, ', ')}`
      : readBack,
    silent.length > 0 && msg`[no-final-read-on] no final read succeeded on ${silent.join(', ')}`,
  ]);
}
