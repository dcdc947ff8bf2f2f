/** Finds the time-outs that daemons still sit out at the end of a run. The trace has only those that expired. */

import { compact } from '../../../core/base/util/lists.ts';
import type { PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import type { PendingTimeout } from '../../../core/result/failure.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { Timeout } from '../../../core/simulator/host/records/timeout.ts';
import type { Coordinator } from '../../../core/simulator/kernel/coordinator.ts';
import type { RecordOf } from '../../../core/simulator/kernel/trace.ts';
import { askHost } from '../../../core/trace/host-queries.ts';
import { findInjectedFaults } from '../events/injected-faults.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { type DaemonStatus, isReachable, RoleHealth } from '../now/role-health.ts';

export interface RunningTimeout {
  /** The trace event that the timeout would emit if it expired now. */
  readonly record: RecordOf<'process/timed-out'>;
  /** Whether the service of this plugin needs the master that is missing. */
  stops(plugin: string): boolean;
}

/** The timers that still wait for a peer, each as the event that its expiry would be. */
export async function readRunningTimeouts(
  coordinator: Coordinator,
  traceIndex: TraceIndex,
  end: number,
): Promise<RecordOf<'process/timed-out'>[]> {
  const timeouts: RecordOf<'process/timed-out'>[] = [];
  for (const { index: lane } of traceIndex.sources.cluster.hosts) {
    const place = { lane, time: end, sequence: 0, cause: undefined, kind: EVENT_KIND.timeout };
    for (const timeout of await askHost<Timeout>(coordinator, lane, { kind: 'time-outs' }))
      timeouts.push({ ...timeout, ...place });
  }
  return timeouts;
}

/** A peer that was paused has answered since, whereas a connection can stay silent long after a partition or a reboot. */
export function awaitsSilencedPeer(
  timer: RecordOf<'process/timed-out'>,
  { disturbances }: TraceIndex,
): boolean {
  const cause = disturbances.causeOfTimeout(timer);
  return cause !== undefined && (cause.kind !== EVENT_KIND.stopped || disturbances.lasts(cause));
}

/** The running timeouts of the masters of a service that has no leader. */
export function timeoutsBeforeTakeover(
  running: readonly RecordOf<'process/timed-out'>[],
  traceIndex: TraceIndex,
): RunningTimeout[] {
  const health = new RoleHealth(traceIndex, findInjectedFaults(traceIndex));
  const { plugins } = traceIndex.sources.registry;

  return running.flatMap((record) => {
    const program = traceIndex.programOf(record);
    const masterPlugin = traceIndex.pluginOf(record);
    const daemon = health.member(traceIndex.actorOf(record));
    if (!daemon || !isReachable(daemon) || !health.isMaster(program)) return [];
    if (!health.rolesOf(masterPlugin).some((role) => health.isLeaderless(role))) return [];

    const dependents = withDependents(masterPlugin, plugins);
    return { record, stops: (plugin) => dependents.has(plugin) };
  });
}

/** The plugin and all that require it, directly or not. */
function withDependents(
  plugin: string | undefined,
  plugins: readonly PluginDefinition[],
): Set<string> {
  const names = new Set(compact([plugin]));
  // The loop also visits the names that it adds.
  for (const needed of names) {
    for (const { name, requires } of plugins) if (requires?.[needed]) names.add(name);
  }
  return names;
}

/** The timeouts after which masters will declare a silent worker dead. Masters poll for this, so no timer shows it. */
export function workerTimeouts(
  traceIndex: TraceIndex,
  endUs: number,
  checkedPlugins: readonly string[],
): PendingTimeout[] {
  const { registry, cluster } = traceIndex.sources;
  const namesSystem = registry.plugins.some(
    ({ name, service }) => service && checkedPlugins.includes(name),
  );
  const health = new RoleHealth(traceIndex, findInjectedFaults(traceIndex));

  return registry.plugins.flatMap(({ name, service }) => {
    const workers = service?.workers?.flatMap((role) => health.members(role)) ?? [];
    const silent = workers.find(({ isDown, activeFault }) => isDown || activeFault?.cutsLinks);
    const timeout = silent && service?.workerTimeout?.(cluster);
    if (!silent || !timeout) return [];

    const { key, limitMs, checkIntervalMs } = timeout;
    const sinceUs = silent.isDown ? silent.change.time : silent.activeFault!.from;

    // Only a master that has heard from the worker is waiting for it.
    const isAwaited = health
      .mastersOf(name)
      .some((master) => hasRunSince(master, sinceUs, traceIndex));
    if (!hasBeenReady(silent, traceIndex) || !isAwaited) return [];

    // An upper bound: the master may notice up to one polling interval after the limit has passed.
    const remainingMs = (sinceUs - endUs) / 1_000 + limitMs + checkIntervalMs;
    const what = `no heartbeat from a ${silent.program}`;
    const isOfOtherSystem = namesSystem && !checkedPlugins.includes(name);
    return remainingMs > 0
      ? { what, key, limitMs, remainingMs, ...(isOfOtherSystem && { isOfOtherSystem }) }
      : [];
  });
}

/** Whether the worker's last process got as far as joining its master. */
function hasBeenReady(worker: DaemonStatus, traceIndex: TraceIndex): boolean {
  const { standing = {} } = traceIndex.sources.registry.roles.get(worker.program)!.definition;
  return traceIndex
    .changesOf(worker)
    .some(
      ({ kind, pid, data }) =>
        kind === EVENT_KIND.state && pid === worker.change.pid && standing[data.state] !== 'seeks',
    );
}

function hasRunSince(
  { lane, change }: DaemonStatus,
  timeUs: number,
  traceIndex: TraceIndex,
): boolean {
  const startedUs = traceIndex.startOf(lane, change.pid)?.time ?? 0;
  return change.kind !== EVENT_KIND.exited && startedUs < timeUs;
}
