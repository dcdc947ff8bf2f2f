/** Finds the timeouts that the last fault, which is over, was too short to set off. */

import { compact, maxBy } from '../../../core/base/util/lists.ts';
import type { OutlastingTimeout } from '../../../core/result/failure.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { limitMsOf } from '../../../core/simulator/host/records/timeout.ts';
import type { RecordOf } from '../../../core/simulator/kernel/trace.ts';
import { pluginsOf } from '../check/failed-programs.ts';
import type { FailureContext } from '../context.ts';
import type { InjectedFault } from '../events/injected-faults.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { isDamage } from '../timeline/step-records.ts';
import { describeTimeout } from '../waits/time-spent.ts';

type Timer = RecordOf<'process/timed-out'>;
type Timeout = Omit<OutlastingTimeout, 'faultMs'>;

export function outlastingTimeouts(context: FailureContext): OutlastingTimeout[] {
  const { draft, hostRecords, checkedPlugins: plugins } = context;
  const fault = hostRecords.analyzer.faults.at(-1);
  const silences =
    fault?.cutsLinks || fault?.effects.some(({ kind }) => kind === EVENT_KIND.stopped);
  if (!fault || !silences || !Number.isFinite(fault.to) || draft.kind !== 'expectation') return [];

  const { traceIndex, analyzer } = hostRecords;
  const overlaps = analyzer.faults.some(
    (other) => other !== fault && other.isHealable && other.to > fault.from,
  );
  const hasFailedOver = [...traceIndex.changes].some(
    (change) => change.time > fault.from && traceIndex.takesLead(change),
  );
  if (overlaps || hasFailedOver) return [];

  const faultMs = (fault.to - fault.from) / 1_000;

  return compact([firstTimer(fault, plugins, context), ...workerLimits(fault, plugins, context)])
    .filter(({ limitMs }) => limitMs > faultMs)
    .map((timeout) => ({ ...timeout, faultMs }));
}

/**
 * The timer that would have expired next.
 *
 * The trace does not say which timers were running when the fault ended. But a timer for a single call has left a long
 * wait in its host's records, and one that watches a lasting connection or session is running again now. Either counts if
 * the fault had silenced its peer, and no timer with its property has expired meanwhile.
 */
function firstTimer(
  fault: InjectedFault,
  plugins: readonly string[],
  { timers, timelineRun, hostRecords: { usage, traceIndex } }: FailureContext,
): Timeout | undefined {
  const place = { sequence: 0, cause: undefined, kind: EVENT_KIND.timeout };
  const endedWaits = [...usage.audits].flatMap(([lane, { longestWaits }]) =>
    longestWaits
      .filter(({ fromUs, toUs }) => fromUs < fault.to && toUs >= fault.to)
      .map((wait) => ({ ...wait, ...place, lane })),
  );
  const isOfFault = (timer: Timer) => {
    const cause = traceIndex.disturbances.causeOfTimeout(timer);
    return cause !== undefined && cause.time >= fault.from;
  };

  const expiredKeys = traceIndex.sources.trace
    .filter((record) => record.kind === EVENT_KIND.timeout)
    .filter((record) => record.time > fault.from && isOfFault(record))
    .map((record) => describeTimeout(record, traceIndex).key);
  const outlasting = [
    ...sessionTimers(timers, traceIndex),
    ...endedWaits,
    ...timers.map(ofFirstPeer),
  ]
    .map((timer) => ({ ...timer, time: fault.to }))
    .filter((timer) => isOfFault(timer) && limitMsOf(timer) * 1_000 > fault.to - fault.from)
    .flatMap((timer) => {
      const { what, program, key } = describeTimeout(timer, traceIndex);
      const [plugin] = pluginsOf([program], timelineRun.registry);
      const { service } = timelineRun.registry.plugins.find(({ name }) => name === plugin) ?? {};
      // A worker's wait for its master changes nothing that a check could see.
      const isOfWorker = service?.workers?.includes(traceIndex.programOf(timer));
      return plugins.includes(plugin ?? '') && !isOfWorker && key && !expiredKeys.includes(key)
        ? { what, key, limitMs: limitMsOf(timer) }
        : [];
    });

  return maxBy(outlasting, ({ limitMs }) => -limitMs);
}

/** One timer can watch several sessions, each with its own limit. */
function sessionTimers(timers: readonly Timer[], { disturbances }: TraceIndex): Timer[] {
  return timers.flatMap((timer) =>
    timer.awaits.flatMap((session) => {
      const ms = Number(disturbances.holderOf(session)?.data.timeoutMs);
      return ms > 0 ? { ...timer, awaits: [session], data: { ...timer.data, ms } } : [];
    }),
  );
}

/** The limit of a timer is that for its first peer. */
function ofFirstPeer(timer: Timer): Timer {
  return { ...timer, awaits: timer.awaits.slice(0, 1) };
}

/** Masters poll for silent workers, so no timer shows these timeouts. They are beside the point if a leader was silent. */
function workerLimits(
  fault: InjectedFault,
  plugins: readonly string[],
  { timelineRun: { registry, scenario }, hostRecords: { traceIndex } }: FailureContext,
): Timeout[] {
  const { cluster } = scenario;
  const isHit = (program: string) =>
    cluster.hosts.some(
      ({ index: lane, roles }) => roles.includes(program) && fault.hits({ lane, program }),
    );

  const takeovers = [...traceIndex.changes].filter((change) => traceIndex.takesLead(change));

  return registry.plugins.flatMap(({ name, service }) => {
    const leader = takeovers.findLast((change) => traceIndex.pluginOf(change) === name);
    if (!plugins.includes(name) || (leader && fault.hits(traceIndex.actorOf(leader)))) return [];

    const role = service?.workers?.find(isHit);
    const timeout = role && service?.workerTimeout?.(cluster);
    if (!timeout) return [];

    // The silence may have outlasted the fault. Damage early in the wait, such as a stale DataNode, has its own timeout.
    const { key, limitMs } = timeout;
    const halfwayUs = fault.from + (limitMs / 2) * 1_000;
    const mayHaveExpired = traceIndex.sources.trace.some(
      (record) => record.time > halfwayUs && isDamage(record, traceIndex),
    );
    return mayHaveExpired ? [] : { what: `no heartbeat from a ${role}`, key, limitMs };
  });
}
