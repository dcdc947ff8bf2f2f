/**
 * Ranks the timeouts that expired during an outage, to decide which of several overlapping ones explains a moment.
 *
 * A recovery is an event at which one of the service's daemons took the lead or made progress. A server's timeout that
 * led to one, such as the session expiry before a failover, ranks highest. Next come the timeouts of the client and
 * those behind its responses, and then the service's other timeouts. The rest are dropped.
 *
 * Only a wait whose end can let the client continue explains its outage. An ApplicationMaster on an isolated host waits
 * for the ResourceManager throughout, but its job goes on only when the ResourceManager gives that host up.
 */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { Outage } from '../../../core/timeline/workloads/subject.ts';
import type { TraceIndex } from '../events/trace-index.ts';

export const RANK = { stillRunning: 4, beforeRecovery: 3, ofClient: 2, ofService: 1 } as const;

export type Rank = (typeof RANK)[keyof typeof RANK];

/** The `ms` of the timeout event of a call that has no time limit, and is still waiting. */
export const NO_LIMIT = 0;

type TimeoutEvent = RecordOf<'process/timed-out'>;

/** The client that suffered an outage. */
interface OutageClient {
  readonly workload: string;
  /** The plugin of the workload and of its service. */
  readonly plugin: string;
  /** Its operations failed with errors, as opposed to hanging. */
  readonly getsErrors: boolean;
}

export function rankTimeouts(
  outage: Outage,
  client: OutageClient,
  traceIndex: TraceIndex,
): { timeout: TimeoutEvent; rank: Rank }[] {
  const events = traceIndex.sources.trace.filter(({ time }) => isDuring(time, outage));
  const recoveries = findRecoveries(events, client, traceIndex);
  const behindRecoveries = new Set(recoveries.flatMap((event) => traceIndex.origins.chain(event)));
  const behindResponses = eventsBehindResponses(outage, traceIndex);
  const isIsolated = isolationFrom(client, outage, traceIndex);

  const rankOf = (timeout: TimeoutEvent): Rank | undefined => {
    if (traceIndex.programOf(timeout) === client.workload) return RANK.ofClient;
    // A response can get through a partition that flaps.
    if (isIsolated(timeout) && !behindResponses.has(timeout)) return undefined;
    // A wait without a time limit must not get the top rank: it would cover the whole outage.
    if (behindRecoveries.has(timeout))
      return isUnlimitedWait(timeout) ? RANK.ofClient : RANK.beforeRecovery;
    if (behindResponses.has(timeout)) return RANK.ofClient;
    return rankInService(timeout, client, traceIndex);
  };

  return events.flatMap((event) => {
    if (event.kind !== EVENT_KIND.timeout) return [];
    const rank = rankOf(event);
    return rank === undefined ? [] : { timeout: event, rank };
  });
}

/** Returns a test for whether a timeout's host is cut off from the clients, both at its expiry and as the outage ends. */
function isolationFrom(
  { workload }: OutageClient,
  outage: Outage,
  { sources, disturbances }: TraceIndex,
): (timeout: TimeoutEvent) => boolean {
  const clientLanes = sources.trace
    .filter(({ kind, data }) => kind === EVENT_KIND.started && data.program === workload)
    .map(({ lane }) => lane);
  if (clientLanes.length === 0) return () => false;

  const connectedAtEnd = disturbances.lanesConnectedTo(clientLanes, outage.to);
  return ({ lane, time }) =>
    !connectedAtEnd.has(lane) && !disturbances.lanesConnectedTo(clientLanes, time).has(lane);
}

/** Keeps each process's first event of each kind, since later events are normal work after the recovery. */
function findRecoveries(
  events: readonly TraceRecord[],
  client: OutageClient,
  traceIndex: TraceIndex,
): TraceRecord[] {
  // A client that waits for an unresponsive server without a time limit gains nothing from the progress of others.
  const isClientStuck = events.some(
    (event) => isUnlimitedWait(event) && traceIndex.programOf(event) === client.workload,
  );

  const recoveries = events.filter((event) => {
    if (roleOf(event, traceIndex)?.plugin !== client.plugin) return false;
    if (event.kind === EVENT_KIND.state) return traceIndex.takesLead(event);
    return !isClientStuck && isProgress(event, client, traceIndex);
  });

  return uniqueBy(recoveries, ({ lane, pid, kind }) => `${lane}/${pid}/${kind}`);
}

/** Whether the event is important. If the client gets errors, it must also come from a leader. */
function isProgress(
  event: TraceRecord,
  { getsErrors }: OutageClient,
  traceIndex: TraceIndex,
): boolean {
  if (event.kind === EVENT_KIND.timeout || traceIndex.importanceOf(event) !== 'high') return false;
  if (!getsErrors) return true;

  const lastState = traceIndex
    .changesOf(traceIndex.actorOf(event))
    .findLast(({ kind, time }) => kind === EVENT_KIND.state && time <= event.time);
  return lastState !== undefined && traceIndex.takesLead(lastState);
}

function eventsBehindResponses(outage: Outage, { origins }: TraceIndex): Set<TraceRecord> {
  const ended = outage.subject.operations.filter(({ endedAt = 0 }) => isDuring(endedAt, outage));
  return new Set(ended.flatMap(({ answer }) => origins.reactions(answer?.event)));
}

/**
 * Ranks a timeout that the trace does not link to the client. If the client gets errors, those explain more. Then only
 * a worker's unlimited wait for another plugin's role counts, since it causes the errors.
 */
function rankInService(
  timeout: TimeoutEvent,
  { plugin, getsErrors }: OutageClient,
  traceIndex: TraceIndex,
): Rank | undefined {
  if (roleOf(timeout, traceIndex)?.plugin !== plugin) return undefined;
  if (!getsErrors) return RANK.ofService;

  const { plugins, roles } = traceIndex.sources.registry;
  const workers = plugins.find(({ name }) => name === plugin)?.service?.workers ?? [];
  if (!workers.includes(traceIndex.programOf(timeout)) || !isUnlimitedWait(timeout))
    return undefined;

  const awaited = roles.get(traceIndex.disturbances.awaitedRole(timeout) ?? '');
  return awaited && awaited.plugin !== plugin ? RANK.ofClient : undefined;
}

function isUnlimitedWait({ kind, data }: TraceRecord): boolean {
  return kind === EVENT_KIND.timeout && data.ms === NO_LIMIT;
}

function isDuring(timeUs: number, { from, to }: Outage): boolean {
  return from < timeUs && timeUs <= to;
}

function roleOf(event: TraceRecord, traceIndex: TraceIndex) {
  return traceIndex.sources.registry.roles.get(traceIndex.programOf(event));
}
