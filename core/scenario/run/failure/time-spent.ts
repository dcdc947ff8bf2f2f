/** Explains an outage by the time-outs that ran during it: where the time went, key by key. */

import type { TraceRecord } from '../../../kernel/trace.ts';
import { KIND } from '../../../machine/kinds.ts';
import type { Registry } from '../../../plugin/registry.ts';
import type { Period } from '../../../plugin/workload.ts';
import type { WorkloadModel } from '../../model.ts';
import type { OutageResult, TimeSpent } from '../../result.ts';
import type { Past } from '../past.ts';
import { behind } from '../workloads/operation-log.ts';
import { lengthOf, type Outage } from '../workloads/subject.ts';

/** A time-out, as the period in which it ran. */
interface Wait extends Period {
  readonly record: TraceRecord;
  /** It is the client's own, or among the causes of the recovery. Others only ran at the same time. */
  readonly isCause: boolean;
}

/** In microseconds. Shorter waits count as the rest. */
const SHORTEST_WAIT = 1_000_000;
/** A wait without a limit appears in the trace about this often, in microseconds. */
const PING_INTERVAL = 60_000_000;
const CAUSE_WEIGHT = 3;

export function explainOutage(
  { name, workload }: WorkloadModel,
  outage: Outage,
  past: Past,
  registry: Registry,
): OutageResult {
  const { from, to, subject, endedBy } = outage;
  const waits = waitsIn(outage, workload, past, registry);
  const [said] = past.explainer.originsOf(behind(outage).at(-1));
  return {
    workload: name,
    subject: subject.name || 'a client',
    fromMs: from / 1_000,
    toMs: to / 1_000,
    isOpen: !endedBy,
    spent: divided(outage, waits, past),
    said:
      String(said?.data.why ?? '')
        .trim()
        .split('\n')[0]!
        .replace(/; For more details see:.*/, '') || undefined,
  };
}

function waitsIn(outage: Outage, workload: string, past: Past, registry: Registry): Wait[] {
  const { explainer } = past;
  const { plugin } = registry.workloads.get(workload)!;
  const roleOf = (record: TraceRecord) => registry.roles.get(explainer.programOf(record));
  const during = past.trace.filter(({ time }) => outage.from < time && time <= outage.to);
  const takeovers = during.filter((record) => {
    const standing = roleOf(record)?.definition.standing?.[String(record.data.state)];
    return record.kind === KIND.state && roleOf(record)?.plugin === plugin && standing === 'leads';
  });
  const recoveries = [outage.endedBy?.answer?.event, ...takeovers];
  const causes = new Set(recoveries.flatMap((event) => explainer.originsOf(event)));
  return during.flatMap((record) => {
    if (record.kind !== KIND.timeout) return [];
    const isCause = causes.has(record) || explainer.programOf(record) === workload;
    if (!isCause && roleOf(record)?.plugin !== plugin) return [];
    const limit = Number(record.data.ms) * 1_000;
    const from = limit === 0 ? outage.from : Math.max(outage.from, record.time - limit);
    const to = limit === 0 ? Math.min(outage.to, record.time + PING_INTERVAL) : record.time;
    return [{ record, from, to, isCause }];
  });
}

/** Time-outs overlap. The one that explains most gets its whole period, the next what is left, and so on. */
function divided(outage: Period, waits: readonly Wait[], { explainer }: Past): TimeSpent[] {
  let free: readonly Period[] = [outage];
  const shares = new Map<string, TimeSpent & { readonly from: number }>();
  const share = (wait: Wait) => free.reduce((sum, part) => sum + overlap(part, wait), 0);
  const weight = (wait: Wait) => share(wait) * (wait.isCause ? CAUSE_WEIGHT : 1);
  for (let left = waits; ; ) {
    left = left.filter((wait) => share(wait) >= SHORTEST_WAIT);
    if (left.length === 0) break;
    const best = left.reduce((most, one) => (weight(one) > weight(most) ? one : most));
    const { label, key, ms } = best.record.data;
    const known = shares.get(String(key || label));
    shares.set(String(key || label), {
      ms: (known?.ms ?? 0) + share(best) / 1_000,
      what: known?.what ?? `${explainer.programOf(best.record)}: ${label}`,
      key: String(key) || undefined,
      limitMs: known?.limitMs ?? Number(ms),
      from: Math.min(best.from, known?.from ?? best.from),
    });
    free = free.flatMap((part) => without(part, best));
  }
  return [...shares.values()].sort((a, b) => a.from - b.from).map(({ from: _, ...one }) => one);
}

function overlap(one: Period, other: Period): number {
  return Math.max(0, Math.min(one.to, other.to) - Math.max(one.from, other.from));
}

function without({ from, to }: Period, taken: Period): Period[] {
  const parts = [
    { from, to: Math.min(to, taken.from) },
    { from: Math.max(from, taken.to), to },
  ];
  return parts.filter((part) => lengthOf(part) > 0);
}
