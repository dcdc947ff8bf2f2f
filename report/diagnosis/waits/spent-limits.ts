/** Finds the time-outs and the counts of retries that ran out in a run. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { SpentLimit } from '../../../core/runner/collectors/progress.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { limitMsOf, RAN_OUT_TAG } from '../../../core/simulator/host/records/timeout.ts';
import type { Annotation, RecordOf } from '../../../core/simulator/kernel/trace.ts';
import type { TraceIndex } from '../events/trace-index.ts';

/** ZooKeeper's word for the time-out that the client of a session has asked for. */
const SESSION_TIMEOUT = 'sessionTimeout';

export function spentLimits(
  traceIndex: TraceIndex,
  annotations: readonly Annotation[],
  registry: Registry,
): SpentLimit[] {
  const timeouts = traceIndex.sources.trace
    .filter((record) => record.kind === EVENT_KIND.timeout)
    .flatMap((record) => limitsOfTimeout(record, traceIndex, registry));
  const noted = annotations
    .filter(({ words }) => words[0] === RAN_OUT_TAG)
    .map(({ lane, words: [, key = '', amount] }) => ({ key, lane, amount: Number(amount) }));
  return uniqueBy([...timeouts, ...noted], ({ key, lane }) => `${lane} ${key}`);
}

/** A time-out may be made of several keys, as in `syncLimit * tickTime`. */
function limitsOfTimeout(
  record: RecordOf<'process/timed-out'>,
  traceIndex: TraceIndex,
  { roles, plugins }: Registry,
): SpentLimit[] {
  const amount = limitMsOf(record);
  const keys = String(record.data.key).split(' ');
  if (!keys.includes(SESSION_TIMEOUT))
    return keys.map((key) => ({ key, lane: record.lane, amount }));

  // A session expires on the server, but its timeout is set by the client. So report the host of the process that held
  // the session, and the property that its plugin declares for the timeout.
  const client = traceIndex.disturbances.holderOf(record.awaits[0] ?? '') ?? record;
  const owner = roles.get(traceIndex.programOf(client))?.plugin;
  const key = plugins.find(({ name }) => name === owner)?.service?.sessionKey;
  return key === undefined ? [] : [{ key, lane: client.lane, amount }];
}
