/** Explains a check that expected trouble, and found the cluster healthy again. */

import { english } from '../../core/base/errors/message.ts';
import { uniqueBy } from '../../core/base/util/lists.ts';
import { hasToken } from '../../core/base/util/tokens.ts';
import type { DaemonHealth, OutlastingTimeout } from '../../core/result/failure.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { FailureContext } from './context.ts';
import { pluginsOf } from './failed-programs.ts';
import { isInForce } from './injected-faults.ts';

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

/** Adds the event that the check has seen, or else the last changes of the daemons that the failed command has asked. */
function withLastChanges(
  health: DaemonHealth,
  { draft, runner, explainer, hostRecords, conditions, command }: FailureContext,
  chainStart: TraceRecord | undefined,
): DaemonHealth {
  const { traceIndex, analyzer, end } = hostRecords;
  const isHealthy =
    health.broken.length + health.unstarted + conditions.length === 0 &&
    !analyzer.faults.some(isInForce);
  const isInTimeline = ({ time }: TraceRecord) => time > runner.startedAt && time <= end;
  const lastChange = [...traceIndex.changes].findLast(isInTimeline);
  if (!isHealthy || draft.kind !== 'expectation' || health.healthy === 0) return health;
  if (!lastChange) return command?.error ? health : { ...health, recovery: [] };
  if (draft.violations?.length || command?.error) return health;

  const isChange = (record: TraceRecord) =>
    isInTimeline(record) &&
    traceIndex.isDaemon(record) &&
    (traceIndex.changes.has(record) || traceIndex.importanceOf(record) === 'high');
  const isOnCheckedHost = (record: TraceRecord) =>
    hasToken(english(draft.expected ?? ''), explainer.linkTo(record).host);
  const checked = chainStart ?? [...traceIndex.changes].findLast(isOnCheckedHost);
  const isAsked = (record: TraceRecord) =>
    command ? command.peers.some((peer) => traceIndex.isEventOf(record, peer)) : record === checked;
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

/** The timeouts for silent workers that the last fault, which is over, has stayed below. */
function outlastingTimeouts({
  draft,
  hostRecords: { traceIndex, analyzer },
  command,
}: FailureContext): OutlastingTimeout[] {
  const { registry, cluster } = traceIndex.sources;
  const fault = analyzer.faults.at(-1);
  const silences =
    fault?.cutsLinks || fault?.effects.some(({ kind }) => kind === EVENT_KIND.stopped);
  if (!fault || !silences || !Number.isFinite(fault.to) || draft.kind !== 'expectation') return [];

  const faultMs = (fault.to - fault.from) / 1_000;
  return registry.plugins.flatMap(({ name, service }) => {
    const role = service?.workers?.find((program) =>
      cluster.hosts.some(
        ({ index: lane, roles }) => roles.includes(program) && fault.hits({ lane, program }),
      ),
    );
    const isAsked = command
      ? pluginsOf(
          command.peers.map(({ program }) => program),
          registry,
        ).includes(name)
      : english(draft.expected ?? '')
          .toLowerCase()
          .includes(String(role).toLowerCase());
    const timeout = role && isAsked ? service?.workerTimeout?.(cluster) : undefined;
    return role && timeout && faultMs < timeout.limitMs
      ? { role, faultMs, key: timeout.key, limitMs: timeout.limitMs }
      : [];
  });
}
