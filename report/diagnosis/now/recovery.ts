/** Explains a check that expected trouble, and found the cluster healthy again. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { DaemonHealth } from '../../../core/result/failure.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { FailureContext } from '../context.ts';
import { isInForce } from '../events/injected-faults.ts';
import { outlastingTimeouts } from './brief-faults.ts';

const MAX_EVENTS = 3;

export function withRecovery(
  health: DaemonHealth,
  context: FailureContext,
  chainStart: TraceRecord | undefined,
): DaemonHealth {
  const timeouts =
    health.broken.length === 0 && !context.command?.error ? outlastingTimeouts(context) : [];
  return {
    ...withLastChanges(health, context, chainStart),
    ...(timeouts.length > 0 && { outlastingTimeouts: timeouts }),
  };
}

/** Adds the event that the check has seen and the last takeover of that role, or else the last changes of the daemons that the failed command has asked. */
function withLastChanges(
  health: DaemonHealth,
  { draft, timelineRun, explainer, hostRecords, conditions, command }: FailureContext,
  chainStart: TraceRecord | undefined,
): DaemonHealth {
  const { traceIndex, analyzer, end } = hostRecords;
  const isHealthy =
    health.broken.length + health.unstarted + conditions.length === 0 &&
    !analyzer.faults.some(isInForce);
  const isInTimeline = ({ time }: TraceRecord) => time > timelineRun.startedAt && time <= end;
  const lastChange = [...traceIndex.changes].findLast(isInTimeline);
  if (!isHealthy || draft.kind !== 'expectation' || health.healthy === 0) return health;
  if (!lastChange) return command?.error ? health : { ...health, recovery: [] };
  if (draft.violations?.length || command?.error) return health;

  const isChange = (record: TraceRecord) =>
    isInTimeline(record) &&
    traceIndex.isDaemon(record) &&
    (traceIndex.changes.has(record) || traceIndex.importanceOf(record) === 'high');
  const isOnCheckedHost = (record: TraceRecord) =>
    draft.subject?.hosts.includes(explainer.linkTo(record).host);
  const checked = chainStart ?? [...traceIndex.changes].findLast(isOnCheckedHost);
  const takeover = [...traceIndex.changes].findLast(
    (change) =>
      traceIndex.takesLead(change) &&
      checked !== undefined &&
      traceIndex.programOf(change) === traceIndex.programOf(checked),
  );
  const isAsked = (record: TraceRecord) =>
    command
      ? command.peers.some((peer) => traceIndex.isEventOf(record, peer))
      : record === checked || record === takeover;
  const seen = traceIndex.sources.trace.filter(isAsked);

  const latestFirst = seen
    .filter(isChange)
    .reverse()
    .map((record) => explainer.linkTo(record));
  const recovery = uniqueBy(latestFirst, ({ sentence }) => sentence)
    .slice(0, MAX_EVENTS)
    .reverse();
  return recovery.length > 0 ? { ...health, recovery } : health;
}
