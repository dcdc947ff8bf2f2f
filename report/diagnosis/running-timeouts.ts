/** Finds the time-outs that daemons still sit out at the end of a run. The trace has only those that expired. */

import type { PendingTimeout } from '../../core/result/failure.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { Timeout } from '../../core/simulator/host/records/timeout.ts';
import type { Coordinator } from '../../core/simulator/kernel/coordinator.ts';
import type { RecordOf } from '../../core/simulator/kernel/trace.ts';
import { askHost } from '../../core/trace/host-queries.ts';
import { findInjectedFaults } from './injected-faults.ts';
import { type DaemonStatus, isReachable, RoleHealth } from './role-health.ts';
import type { TraceIndex } from './trace-index.ts';

export interface RunningTimeout {
  /** The trace event that the timeout would emit if it expired now. */
  readonly record: RecordOf<'process/timed-out'>;
  /** Whether the service of this plugin needs the master that is missing. */
  stops(plugin: string): boolean;
}

/** The timers that still wait for a peer that a fault has silenced, each as the event that its expiry would be. */
export async function readRunningTimeouts(
  coordinator: Coordinator,
  history: TraceIndex,
  end: number,
): Promise<RecordOf<'process/timed-out'>[]> {
  const timeouts: RecordOf<'process/timed-out'>[] = [];
  for (const { index: lane } of history.sources.cluster.hosts) {
    const place = { lane, time: end, sequence: 0, cause: undefined, kind: EVENT_KIND.timeout };
    for (const timeout of await askHost<Timeout>(coordinator, lane, { kind: 'time-outs' }))
      timeouts.push({ ...timeout, ...place });
  }
  return timeouts.filter((record) => history.disturbances.causeOfTimeout(record));
}

/** The running timeouts of the masters of a service that has no leader. */
export function timeoutsBeforeTakeover(
  running: readonly RecordOf<'process/timed-out'>[],
  history: TraceIndex,
): RunningTimeout[] {
  const health = new RoleHealth(history, findInjectedFaults(history));
  const { plugins } = history.sources.registry;

  return running.flatMap((record) => {
    const program = history.programOf(record);
    const masterPlugin = history.pluginOf(record);
    const daemon = health.member(history.actorOf(record));
    if (!daemon || !isReachable(daemon) || !health.isMaster(program)) return [];
    if (!health.rolesOf(masterPlugin).some((role) => health.isLeaderless(role))) return [];

    // The master's plugin and all that require it, directly or not. The loop also visits the names that it adds.
    const dependents = new Set([masterPlugin]);
    for (const needed of dependents)
      for (const { name, requires } of plugins) if (requires?.[needed ?? '']) dependents.add(name);
    return { record, stops: (plugin) => dependents.has(plugin) };
  });
}

/** The timeouts after which masters will declare a silent worker dead. Masters poll for this, so no timer shows it. */
export function workerTimeouts(history: TraceIndex, endUs: number): PendingTimeout[] {
  const { registry, cluster } = history.sources;
  const health = new RoleHealth(history, findInjectedFaults(history));

  return registry.plugins.flatMap(({ name, service }) => {
    const workers = service?.workers?.flatMap((role) => health.members(role)) ?? [];
    const silent = workers.find(({ isDown, activeFault }) => isDown || activeFault?.cutsLinks);
    const timeout = silent && service?.workerTimeout?.(cluster);
    if (!silent || !timeout) return [];

    const { key, limitMs, checkIntervalMs } = timeout;
    const sinceUs = silent.isDown ? silent.change.time : silent.activeFault!.from;

    // Only a master that has heard from the worker is waiting for it.
    const masters = health
      .rolesOf(name)
      .filter((role) => health.isMaster(role))
      .flatMap((role) => health.members(role));
    const knowsWorker = ({ lane, change }: DaemonStatus) =>
      change.kind !== EVENT_KIND.exited && (history.startOf(lane, change.pid)?.time ?? 0) < sinceUs;
    if (silent.state === undefined || !masters.some(knowsWorker)) return [];

    // An upper bound: the master may notice up to one polling interval after the limit has passed.
    const remainingMs = (sinceUs - endUs) / 1_000 + limitMs + checkIntervalMs;
    const what = `no heartbeat from a ${silent.program}`;
    return remainingMs > 0 ? { what, key, limitMs, remainingMs } : [];
  });
}
