/** `--session`: idle clients that are added to trials, and what happened to their sessions. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { groupBy } from '../../core/base/util/lists.ts';
import { some, type Truth } from '../../core/base/util/truth.ts';
import { formatDuration } from '../../core/plugin/values/duration.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { type Field, type Section, section } from '../../report/document/document.ts';
import { roundDuration } from '../../report/document/wording.ts';
import { violationsOfKind } from './facts.ts';
import { listServices, type TestedService } from './services.ts';
import type { Plain } from './yaml-text.ts';

/** The worst outcome among the sessions that requested the same timeout. */
export interface SessionResult {
  readonly requestedMs: number;
  /** Undefined if no server granted a session. */
  readonly grantedMs: number | undefined;
  /** The longest time that a client had no connection. */
  readonly disconnectedMs: number;
  /** `unknown` if the run ended before a server had confirmed the sessions. */
  readonly expired: Truth;
}

/** @throws QuorateError assess/no-sessions */
export function requireSessions(
  { registry, model }: LoadedCluster,
  sessionsMs: readonly number[] = [],
): void {
  const services = listServices(registry.plugins, model);
  if (sessionsMs.length > 0 && !services.some(({ plugin }) => plugin.service?.idleSessions))
    throw new QuorateError('assess/no-sessions');
}

function handleOf(requestedMs: number): string {
  return `session-${Math.round(requestedMs)}ms`;
}

/** Returns entries for `workloads:`. There are none if the service that has sessions is not among `services`. */
export function sessionWorkloads(
  services: readonly TestedService[],
  host: string,
  sessionsMs: readonly number[] = [],
): Record<string, Plain> {
  const [entry] = services.flatMap<Plain>(
    ({ plugin, workload }) => plugin.service?.idleSessions?.(workload) ?? [],
  );
  if (!entry) return {};

  const entries = sessionsMs.map((ms) => [
    handleOf(ms),
    { ...entry, timeout: formatDuration(Math.round(ms * 1_000)), host },
  ]);
  return Object.fromEntries(entries);
}

export function noExpiryChecks(workloads: Readonly<Record<string, Plain>>): Plain[] {
  return Object.keys(workloads).map((handle) => ({ measure: `${handle}.expired`, is: 0 }));
}

/** Whether the run failed only by {@link noExpiryChecks}. */
export function failedByExpiry(
  { failure }: ScenarioResult,
  sessionsMs: readonly number[] = [],
): boolean {
  const missed = violationsOfKind(failure?.violations ?? [], 'measure');
  const checked = sessionsMs.map((ms) => `${handleOf(ms)}.expired`);
  return missed.length > 0 && missed.every(({ measure }) => checked.includes(measure));
}

export function workloadOfSession({ workloads }: ScenarioResult, requestedMs: number) {
  return workloads.find(({ name }) => name === handleOf(requestedMs));
}

export function readSessions(
  result: ScenarioResult,
  sessionsMs: readonly number[] = [],
): SessionResult[] {
  return sessionsMs.flatMap((requestedMs) => {
    const measures = workloadOfSession(result, requestedMs)?.measures;
    if (!measures) return [];

    const { granted, expired } = measures;
    return {
      requestedMs,
      grantedMs: granted && granted.value / 1_000,
      disconnectedMs: (measures['longest-outage']?.value ?? 0) / 1_000,
      expired: expired ? expired.value > 0 : ('unknown' as const),
    };
  });
}

/** Merges the results of several runs into one for each timeout. */
export function worstSessions(results: readonly SessionResult[]): SessionResult[] {
  return groupBy(results, ({ requestedMs }) => `${requestedMs}`).map((sameTimeout) => {
    const granted = sameTimeout.flatMap(({ grantedMs }) => grantedMs ?? []);
    return {
      requestedMs: sameTimeout[0]!.requestedMs,
      grantedMs: granted.length > 0 ? Math.min(...granted) : undefined,
      disconnectedMs: Math.max(...sameTimeout.map(({ disconnectedMs }) => disconnectedMs)),
      expired: some(sameTimeout.map(({ expired }) => expired)),
    };
  });
}

export function describeExpiry({ requestedMs, grantedMs = requestedMs }: SessionResult): string {
  const asked =
    grantedMs === requestedMs ? '' : ` (its client asked for ${roundDuration(requestedMs)})`;
  return `a session of ${roundDuration(grantedMs)} expires${asked}`;
}

interface SessionsOfRun {
  readonly name: string;
  readonly sessions?: readonly SessionResult[] | undefined;
}

/** A table with a column for each timeout. */
export function sessionsSection(runs: readonly SessionsOfRun[]): Section[] {
  const worstPerTimeout = worstSessions(runs.flatMap(({ sessions = [] }) => sessions));
  if (worstPerTimeout.length === 0) return [];
  const head = worstPerTimeout.map(
    ({ requestedMs, grantedMs }) =>
      `${roundDuration(requestedMs)}, granted ${grantedMs === undefined ? 'nothing' : roundDuration(grantedMs)}`,
  );
  const rows = runs.flatMap(({ name, sessions = [] }) =>
    sessions.length > 0 ? [[{ text: name }, ...sessions.map(sessionField)]] : [],
  );
  const legend =
    'Each figure is the longest time that an idle client was disconnected. Servers grant a timeout from `minSessionTimeout` to `maxSessionTimeout`, by default 2 to 20 ticks.';
  return section('ZooKeeper sessions', [{ head: ['', ...head], rows }, { text: legend }]);
}

function sessionField({ disconnectedMs, expired }: SessionResult): Field {
  const time = disconnectedMs < 1_000 ? '< 1 s' : `${Math.ceil(disconnectedMs / 1_000)} s`;
  if (expired === 'unknown') return { text: `${time} or more, expiry unknown`, tone: 'unknown' };
  return expired ? { text: `${time}, expires`, tone: 'bad' } : { text: time, tone: 'good' };
}
