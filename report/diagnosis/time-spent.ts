/**
 * Breaks an outage down by the time-outs that elapsed during it, with their configuration keys.
 *
 * A timeout event is emitted on expiry, so its wait covers the `data.ms` before it. An `ms` of 0 marks a call that has
 * no time limit and is still waiting. Periods are in microseconds.
 */

import { english } from '../../core/base/errors/message.ts';
import { uniqueBy } from '../../core/base/util/lists.ts';
import type { Period } from '../../core/plugin/declarations/workload.ts';
import type { PendingTimeout } from '../../core/result/failure.ts';
import type { OutageResult, TimeSpent } from '../../core/result/outage.ts';
import type { WorkloadModel } from '../../core/scenario/model.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import { limitMsOf } from '../../core/simulator/host/records/timeout.ts';
import type { RecordOf, TraceRecord } from '../../core/simulator/kernel/trace.ts';
import { outageEvidence } from '../../core/timeline/workloads/operation-log.ts';
import { type Outage, periodLength } from '../../core/timeline/workloads/subject.ts';
import type { TraceReader } from '../../core/trace/trace-reader.ts';
import { explainerOf } from './explainer-cache.ts';
import { type RunningTimeout, workerTimeouts } from './running-timeouts.ts';
import type { FailedCommand } from './symptoms.ts';
import type { TraceIndex } from './trace-index.ts';

/** A time-out, represented by the period during which its timer ran. */
interface Wait extends Period, Omit<TimeSpent, 'ms'> {
  readonly rank: (typeof RANK)[keyof typeof RANK];
}

/** Priorities for overlapping time-outs. A time-out that triggered recovery outranks a client's retry time-out. */
const RANK = { stillRunning: 4, beforeRecovery: 3, ofClient: 2, ofService: 1 } as const;
/** Microseconds. Shorter waits are not listed. */
const MIN_WAIT_US = 1_000_000;
/** A shorter outage that has not ended is an ordinary failover in progress. */
const MIN_ENDLESS_US = 60_000_000;
/** Shorter pending timeouts are routine retries. */
const MIN_PENDING_MS = 60_000;
/** A call without a time-out emits a trace event about this often while it waits, in microseconds. */
const PING_INTERVAL = 60_000_000;

/** `running` has the time-outs that still keep a master from being replaced. */
export function explainOutage(
  { name, workload }: WorkloadModel,
  outage: Outage,
  reader: TraceReader,
  running: readonly RunningTimeout[],
): OutageResult {
  const { from, to, subject, endedBy } = outage;
  const lastError = explainerOf(reader).history.origins.find(outageEvidence(outage).at(-1));
  // If operations fail with an error, drop unrelated server-side time-outs, since the error explains more.
  const isRefused = Boolean(lastError?.data.why);
  const waits = waitsIn(outage, workload, isRefused, reader).filter(
    ({ rank }) => !isRefused || rank > RANK.ofService,
  );
  const [said = '', ...rest] = String(lastError?.data.why ?? '')
    .trim()
    .split('\n');

  return {
    workload: name,
    subject: english(subject.name) || 'a client',
    fromMs: from / 1_000,
    toMs: to / 1_000,
    isOpen: !endedBy,
    spent: divideOutage(outage, [...waits, ...waitsOfServers(outage, workload, running, reader)]),
    said: said.replace(/; For more details see:.*/, '') || undefined,
    ...(!endedBy && rest.length > 0 && { saidFurther: rest }),
  };
}

/**
 * For an outage that has not ended: the running timeouts that are longer than the outage so far, in the workload's
 * service or in a service that it depends on.
 */
function waitsOfServers(
  outage: Outage,
  workload: string,
  running: readonly RunningTimeout[],
  reader: TraceReader,
): Wait[] {
  const { history } = explainerOf(reader);
  const { registry } = history.sources;
  const { plugin } = registry.workloads.get(workload)!;
  if (outage.endedBy || periodLength(outage) < MIN_ENDLESS_US) return [];

  return running.flatMap(({ record, stops }) => {
    const limitMs = limitMsOf(record);
    if (!stops(plugin) || limitMs * 1_000 < periodLength(outage)) return [];

    const { program, awaited, key } = describeTimeout(record, history);
    const { from, to } = outage;

    return {
      from,
      to,
      rank: RANK.stillRunning,
      limitMs,
      key,
      ...describeWaiter(program, `${awaited} (still waiting)`),
    };
  });
}

/**
 * Ranks the timeouts that expired during an outage. `isRefused` means that the client got errors.
 * It first finds the recoveries: the events at which the service's daemons took the lead or made progress. A server's
 * timeout that led to one, such as the session expiry before a failover, ranks highest. Next come the timeouts of the
 * client and those behind its responses, and then the service's other timeouts. The rest are dropped.
 */
function waitsIn(
  outage: Outage,
  workload: string,
  isRefused: boolean,
  reader: TraceReader,
): Wait[] {
  const { history } = explainerOf(reader);
  const { registry } = history.sources;
  const { plugin } = registry.workloads.get(workload)!;
  const roleOf = (record: TraceRecord) => registry.roles.get(history.programOf(record));
  const during = reader.trace.filter(({ time }) => outage.from < time && time <= outage.to);

  // A client waiting on an unresponsive server without a time-out stays stuck, so no event counts as progress.
  const isStuck = during.some(
    (record) =>
      record.kind === EVENT_KIND.timeout &&
      record.data.ms === 0 &&
      history.programOf(record) === workload,
  );
  const isLead = (record: TraceRecord | undefined) =>
    record?.kind === EVENT_KIND.state &&
    roleOf(record)?.definition.standing?.[record.data.state] === 'leads';

  // If the client gets error responses, only events of a leader count as progress.
  const isProgress = (record: TraceRecord) => {
    if (isStuck || record.kind === EVENT_KIND.timeout || history.importanceOf(record) !== 'high')
      return false;
    const isBefore = ({ kind, time }: TraceRecord) =>
      kind === EVENT_KIND.state && time <= record.time;
    return !isRefused || isLead(history.changesOf(history.actorOf(record)).findLast(isBefore));
  };

  // Keep each process's first event of each kind, since later events are normal work after the recovery.
  const recoveries = new Map<string, TraceRecord>();
  for (const record of during.toReversed()) {
    const { kind, lane, pid } = record;
    const isRecovery =
      kind === EVENT_KIND.state
        ? history.changes.has(record) && isLead(record)
        : isProgress(record);
    if (isRecovery && roleOf(record)?.plugin === plugin)
      recoveries.set(`${lane}/${pid}/${kind}`, record);
  }

  const causes = new Set([...recoveries.values()].flatMap((event) => history.origins.chain(event)));
  const ofOperations = new Set(
    outage.subject.operations
      .filter(({ endedAt = 0 }) => outage.from < endedAt && endedAt <= outage.to)
      .flatMap(({ answer }) => history.origins.reactions(answer?.event)),
  );
  const { workers = [] } = registry.plugins.find(({ name }) => name === plugin)?.service ?? {};
  const isWorker = (record: TraceRecord) => workers.includes(history.programOf(record));

  const rankOf = (record: TraceRecord) => {
    const isClient = history.programOf(record) === workload;
    // A wait without a time limit must not get the top rank: it would cover the whole outage.
    if (causes.has(record) && !isClient && record.data.ms !== 0) return RANK.beforeRecovery;
    if (isClient || causes.has(record) || ofOperations.has(record)) return RANK.ofClient;
    if (roleOf(record)?.plugin !== plugin) return undefined;

    // Rank a worker's indefinite wait on another plugin's role like a client's wait: it causes the client's errors.
    const awaited = registry.roles.get(history.disturbances.awaitedRole(record) ?? '');
    const hangsBelow =
      isRefused && isWorker(record) && record.data.ms === 0 && awaited && awaited.plugin !== plugin;
    return hangsBelow ? RANK.ofClient : RANK.ofService;
  };

  return during.flatMap((record) => {
    if (record.kind !== EVENT_KIND.timeout) return [];
    const rank = rankOf(record);
    return rank === undefined ? [] : { ...waitOf(record, outage, history), rank };
  });
}

function waitOf(
  record: RecordOf<'process/timed-out'>,
  outage: Period,
  history: TraceIndex,
): Omit<Wait, 'rank'> {
  const limitMs = limitMsOf(record);
  const from = limitMs === 0 ? outage.from : Math.max(outage.from, record.time - limitMs * 1_000);
  const to = limitMs === 0 ? Math.min(outage.to, record.time + PING_INTERVAL) : record.time;
  return { from, to, limitMs, ...describeTimeout(record, history) };
}

/** The timeouts that the programs of a failed command waited for. */
export function waitsOfCommand(
  { programs, startedAt }: FailedCommand,
  endUs: number,
  history: TraceIndex,
): TimeSpent[] {
  const period = { from: startedAt, to: endUs };
  const waits = history.sources.trace
    .filter((record) => record.kind === EVENT_KIND.timeout)
    .filter(({ time }) => time > startedAt)
    .filter((record) => programs.some((program) => history.isEventOf(record, program)))
    .map((record) => ({ ...waitOf(record, period, history), rank: RANK.ofClient }));
  return divideOutage(period, waits);
}

/** The timeouts that have not expired, longest first. A timer has at most its full length left. */
export function pendingTimeouts(
  running: readonly RecordOf<'process/timed-out'>[],
  endUs: number,
  history: TraceIndex,
): PendingTimeout[] {
  const timers = running.map((record) => {
    const limitMs = limitMsOf(record);
    return { ...describeTimeout(record, history), limitMs, remainingMs: limitMs };
  });
  const all = [...timers, ...workerTimeouts(history, endUs)].sort((a, b) => b.limitMs - a.limitMs);
  return uniqueBy(all, ({ key }) => key).filter(({ limitMs }) => limitMs >= MIN_PENDING_MS);
}

/** Returns a time-out's description and configuration key. A session expiry is attributed to the session's owner. */
export function describeTimeout(record: RecordOf<'process/timed-out'>, history: TraceIndex) {
  const { roles, plugins } = history.sources.registry;
  const held = history.disturbances.holderOf(record.awaits[0] ?? '');
  const holder = held && history.programOf(held);
  const owner = plugins.find(({ name }) => name === roles.get(holder ?? '')?.plugin);
  const key = owner?.service?.sessionKey;
  if (holder && key) return { ...describeWaiter(holder, 'waiting for its session to expire'), key };
  // The label, and not its description, because plugins' `cures` match this text.
  const waiter = describeWaiter(history.programOf(record), record.data.label);
  return { ...waiter, key: record.data.key || undefined };
}

function describeWaiter(program: string, awaited: string) {
  return { what: `${program}: ${awaited}`, program, awaited };
}

/**
 * Attributes an outage's duration to overlapping time-outs, greedily: by rank, then by the time that each covers.
 *
 * Each moment is attributed once. If a session timeout covers seconds 0 to 10 and a lower-ranked retry covers 5 to 15,
 * they get 10 s and 5 s. Waits with the same key and limit share an entry, which `isMixed` if their descriptions
 * differ. The entries are sorted by their ends, and need not add up to the whole outage.
 */
function divideOutage(outage: Period, waits: readonly Wait[]): TimeSpent[] {
  let free: readonly Period[] = [outage];
  const shares = new Map<string, TimeSpent & { readonly to: number }>();
  const share = (wait: Wait) => free.reduce((sum, part) => sum + overlap(part, wait), 0);
  for (let left = waits; ; ) {
    left = left.filter((wait) => share(wait) >= MIN_WAIT_US);
    if (left.length === 0) break;

    const best = left.reduce((top, wait) =>
      (wait.rank - top.rank || share(wait) - share(top)) > 0 ? wait : top,
    );
    const name = `${best.key ?? best.what} ${best.limitMs}`;
    const { what, program, awaited, key, limitMs, ms = 0, to } = { ...best, ...shares.get(name) };
    const total = ms + share(best) / 1_000;

    const isMixed = shares.get(name)?.isMixed || what !== best.what;
    shares.set(name, {
      ...(isMixed && { isMixed }),
      ms: total,
      what,
      program,
      awaited,
      key,
      limitMs,
      to: Math.max(to, best.to),
    });
    free = free.flatMap((part) => subtract(part, best));
  }

  return [...shares.values()].sort((a, b) => a.to - b.to).map(({ to: _, ...spent }) => spent);
}

function overlap(a: Period, b: Period): number {
  return Math.max(0, Math.min(a.to, b.to) - Math.max(a.from, b.from));
}

function subtract({ from, to }: Period, taken: Period): Period[] {
  const parts = [
    { from, to: Math.min(to, taken.from) },
    { from: Math.max(from, taken.to), to },
  ];
  return parts.filter((part) => periodLength(part) > 0);
}
