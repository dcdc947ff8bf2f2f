/**
 * Breaks an outage down by the time-outs that elapsed during it, with their configuration keys.
 *
 * A timeout event is emitted on expiry, so its wait covers the `data.ms` before it. Periods are in microseconds.
 */

import { english } from '../../../core/base/errors/message.ts';
import { groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { Period } from '../../../core/plugin/declarations/workload.ts';
import type { PendingTimeout } from '../../../core/result/failure.ts';
import type { OutageResult, TimeSpent } from '../../../core/result/outage.ts';
import type { WorkloadModel } from '../../../core/scenario/model.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { limitMsOf } from '../../../core/simulator/host/records/timeout.ts';
import type { RecordOf } from '../../../core/simulator/kernel/trace.ts';
import { outageEvidence } from '../../../core/timeline/workloads/operation-log.ts';
import { type Outage, periodLength } from '../../../core/timeline/workloads/subject.ts';
import type { TraceReader } from '../../../core/trace/trace-reader.ts';
import type { FailedCommand } from '../causes/symptoms.ts';
import { HADOOP_WIKI_LINK } from '../errors/error-text.ts';
import { explainerOf } from '../events/explainer-cache.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { type RunningTimeout, workerTimeouts } from './running-timeouts.ts';
import { NO_LIMIT, RANK, type Rank, rankTimeouts } from './timeout-ranking.ts';

/** A time-out, represented by the period during which its timer ran. */
interface Wait extends Period, Omit<TimeSpent, 'ms'> {
  readonly rank: Rank;
}

/** The part of an outage that is attributed to one wait. */
interface Share {
  readonly wait: Wait;
  readonly lengthUs: number;
}

/** Microseconds. Shorter waits are not listed. */
const MIN_WAIT_US = 1_000_000;
/** A shorter outage that has not ended is an ordinary failover in progress. */
const MIN_ENDLESS_US = 60_000_000;
/** Shorter pending timeouts are routine retries. */
const MIN_PENDING_MS = 60_000;
/** A call without a time-out emits a trace event about this often while it waits, in microseconds. */
const PING_INTERVAL_US = 60_000_000;

/** `running` has the time-outs that still keep a master from being replaced. */
export function explainOutage(
  { name, workload }: WorkloadModel,
  outage: Outage,
  reader: TraceReader,
  running: readonly RunningTimeout[],
): OutageResult {
  const { from, to, subject, endedBy } = outage;
  const { traceIndex } = explainerOf(reader);
  const { plugin } = traceIndex.sources.registry.workloads.get(workload)!;
  const lastError = traceIndex.origins.find(outageEvidence(outage).at(-1))?.data.why;

  const client = { workload, plugin, getsErrors: Boolean(lastError) };
  const waits = rankTimeouts(outage, client, traceIndex).map(({ timeout, rank }) => ({
    ...waitOf(timeout, outage, traceIndex),
    rank,
  }));
  const [headline = '', ...furtherLines] = String(lastError ?? '')
    .trim()
    .split('\n');

  return {
    workload: name,
    subject: english(subject.name) || 'a client',
    fromMs: from / 1_000,
    toMs: to / 1_000,
    isOpen: !endedBy,
    spent: divideOutage(outage, [...waits, ...waitsOfServers(outage, plugin, running, traceIndex)]),
    said: headline.replace(HADOOP_WIKI_LINK, '') || undefined,
    ...(!endedBy && furtherLines.length > 0 && { saidFurther: furtherLines }),
  };
}

/**
 * For an outage that has not ended: the running timeouts that are longer than the outage so far, in the workload's
 * service or in a service that it depends on.
 */
function waitsOfServers(
  outage: Outage,
  plugin: string,
  running: readonly RunningTimeout[],
  traceIndex: TraceIndex,
): Wait[] {
  if (outage.endedBy || periodLength(outage) < MIN_ENDLESS_US) return [];

  return running.flatMap(({ record, stops }) => {
    const limitMs = limitMsOf(record);
    if (!stops(plugin) || limitMs * 1_000 < periodLength(outage)) return [];

    const { program, awaited, key } = describeTimeout(record, traceIndex);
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

function waitOf(
  record: RecordOf<'process/timed-out'>,
  outage: Period,
  traceIndex: TraceIndex,
): Omit<Wait, 'rank'> {
  const limitMs = limitMsOf(record);
  const period =
    limitMs === NO_LIMIT
      ? { from: outage.from, to: Math.min(outage.to, record.time + PING_INTERVAL_US) }
      : { from: Math.max(outage.from, record.time - limitMs * 1_000), to: record.time };

  return { ...period, limitMs, ...describeTimeout(record, traceIndex) };
}

/** The timeouts that the programs of a failed command waited for. */
export function waitsOfCommand(
  { programs, startedAt }: FailedCommand,
  endUs: number,
  traceIndex: TraceIndex,
): TimeSpent[] {
  const period = { from: startedAt, to: endUs };
  const waits = traceIndex.sources.trace
    .filter((record) => record.kind === EVENT_KIND.timeout)
    .filter(({ time }) => time > startedAt)
    .filter((record) => programs.some((program) => traceIndex.isEventOf(record, program)))
    .map((record) => ({ ...waitOf(record, period, traceIndex), rank: RANK.ofClient }));
  return divideOutage(period, waits);
}

/** The timeouts that have not expired, longest first. A timer has at most its full length left. */
export function pendingTimeouts(
  running: readonly RecordOf<'process/timed-out'>[],
  endUs: number,
  traceIndex: TraceIndex,
  checkedPlugins: readonly string[] = [],
): PendingTimeout[] {
  const timers = running.map((record) => {
    const limitMs = limitMsOf(record);
    return { ...describeTimeout(record, traceIndex), limitMs, remainingMs: limitMs };
  });
  const longestFirst = [...timers, ...workerTimeouts(traceIndex, endUs, checkedPlugins)].sort(
    (a, b) => b.limitMs - a.limitMs,
  );
  return uniqueBy(longestFirst, ({ key }) => key).filter(
    ({ limitMs }) => limitMs >= MIN_PENDING_MS,
  );
}

/** Returns a time-out's description and configuration key. A session expiry is attributed to the session's owner. */
export function describeTimeout(record: RecordOf<'process/timed-out'>, traceIndex: TraceIndex) {
  const { roles, plugins } = traceIndex.sources.registry;
  const holderEvent = traceIndex.disturbances.holderOf(record.awaits[0] ?? '');
  const holder = holderEvent && traceIndex.programOf(holderEvent);
  const holderPlugin = plugins.find(({ name }) => name === roles.get(holder ?? '')?.plugin);
  const key = holderPlugin?.service?.sessionKey;
  if (holder && key) return { ...describeWaiter(holder, 'waiting for its session to expire'), key };
  const waiter = describeWaiter(traceIndex.programOf(record), String(record.data.label));
  return { ...waiter, key: String(record.data.key) || undefined };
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
  const groups = groupBy(
    assignShares(outage, waits),
    ({ wait }) => `${wait.key ?? wait.what} ${wait.limitMs}`,
  );
  return groups.sort((a, b) => lastEndUs(a) - lastEndUs(b)).map(addUp);
}

function assignShares(outage: Period, waits: readonly Wait[]): Share[] {
  const shares: Share[] = [];
  let unexplained: readonly Period[] = [outage];
  let candidates = possibleShares(waits, unexplained);

  while (candidates.length > 0) {
    const best = candidates.reduce(betterShare);
    shares.push(best);

    unexplained = unexplained.flatMap((part) => subtract(part, best.wait));
    candidates = possibleShares(
      candidates.map(({ wait }) => wait),
      unexplained,
    );
  }

  return shares;
}

function possibleShares(waits: readonly Wait[], periods: readonly Period[]): Share[] {
  return waits.flatMap((wait) => {
    const lengthUs = periods.reduce((sum, period) => sum + overlap(period, wait), 0);
    return lengthUs >= MIN_WAIT_US ? { wait, lengthUs } : [];
  });
}

/** On a tie, the first wins. */
function betterShare(a: Share, b: Share): Share {
  if (a.wait.rank !== b.wait.rank) return a.wait.rank > b.wait.rank ? a : b;
  return a.lengthUs >= b.lengthUs ? a : b;
}

function lastEndUs(shares: readonly Share[]): number {
  return Math.max(...shares.map(({ wait }) => wait.to));
}

function addUp(shares: readonly Share[]): TimeSpent {
  const { what, program, awaited, key, limitMs } = shares[0]!.wait;
  const isMixed = shares.some(({ wait }) => wait.what !== what);
  const ms = shares.reduce((sum, { lengthUs }) => sum + lengthUs / 1_000, 0);

  return { ...(isMixed && { isMixed }), ms, what, program, awaited, key, limitMs };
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
