/** Finds the longest pause, slowest fsync and highest packet loss that a role tolerates. */

import type { Band } from '../../../core/result/chart.ts';
import { masterRoleQuorums } from '../../../core/scenario/single-points.ts';
import { isSevere } from '../../trials/harm.ts';
import type { TrialOutput } from '../../trials/runner.ts';
import { findLastPassingIndex, ROUND_VALUES } from '../../trials/threshold-search.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import type { Margin, Tolerance } from '../assessment.ts';
import type { Baseline } from '../rows/baseline.ts';
import { daemonsDownAt, faultTimeMs } from '../rows/outcome.ts';
import {
  attemptSeed,
  disturbanceScenario,
  type TrialConfig,
  withAffectedServices,
} from '../rows/scenarios.ts';

const MAX_PAUSE_MS = 300_000;
const PAUSES_MS = ROUND_VALUES.map((s) => s * 1_000).filter((ms) => ms <= MAX_PAUSE_MS);
const FSYNCS_MS = [20, 50, 100, 200, 500, 1_000, 2_000, 3_000, 5_000, 10_000, 20_000, 30_000];
const LOSSES_PERCENT = [1, 2, 5, 10, 15, 20, 30, 40, 50, 70, 90];
/** How long a slow disk or a lossy link lasts. */
const DEGRADED_MS = 120_000;
/** How many fault times each value is tried at. The time matters, since timeouts count from the last heartbeat. */
const FAULT_TIMES = 3;
const USUAL_TIMEOUT_MS = 10_000;

interface Scale {
  readonly values: readonly number[];
  readonly unit: Tolerance['unit'];
  /** An estimate of the tolerance. The search starts at the largest candidate that is not above it. */
  readonly guess: number;
  /** Returns the fault step and its duration. `host` is undefined for a role that runs only inside jobs. */
  fault(value: number, host: string | undefined): { step: Plain; forMs: number };
}

/**
 * Returns the longest pause that a role tolerates, or undefined if the role never runs.
 * @param timeoutsMs the timeouts that probably determine the result
 * @throws Interrupted
 */
export function measurePauseTolerance(
  role: string,
  baseline: Baseline,
  timeoutsMs: readonly number[] = [],
): Promise<Tolerance | undefined> {
  return findTolerance(role, baseline, {
    values: PAUSES_MS,
    unit: 'ms',
    guess: timeoutsMs.length > 0 ? Math.min(...timeoutsMs) : USUAL_TIMEOUT_MS,
    fault: (forMs, host) => ({ step: { fault: 'pause', process: `any ${role}`, host }, forMs }),
  });
}

/** The margins of each master and worker role. @throws Interrupted */
export async function measureMargins(baseline: Baseline): Promise<Margin[]> {
  const { registry, cluster, services } = baseline.config;
  const masters = masterRoleQuorums(registry.plugins);
  const workers = services.flatMap(({ plugin }) => plugin.service?.workers ?? []);
  const roles = [...masters.keys(), ...workers].filter((role) =>
    cluster.hosts.some((host) => host.roles.includes(role)),
  );
  const fsyncMs = cluster.disk.fsync / 1_000;
  const slowDisk: Scale = {
    values: FSYNCS_MS,
    unit: 'ms',
    guess: USUAL_TIMEOUT_MS,
    fault: (ms, host) => ({
      step: { fault: 'disk', host, is: 'slow', factor: Math.ceil(ms / fsyncMs) },
      forMs: DEGRADED_MS,
    }),
  };

  const lossyLink: Scale = {
    values: LOSSES_PERCENT,
    unit: 'percent',
    guess: 20,
    fault: (percent, host) => ({
      step: { fault: 'loss', between: [host, 'rest'], rate: `${percent}%` },
      forMs: DEGRADED_MS,
    }),
  };
  const margins = roles.map(async (role) => {
    const isMaster = masters.has(role);
    const [pause, fsync, packetLoss] = await Promise.all([
      measurePauseTolerance(role, baseline),
      isMaster && fsyncMs > 0 && findTolerance(role, baseline, slowDisk, role),
      isMaster && cluster.hosts.length > 1 && findTolerance(role, baseline, lossyLink, role),
    ]);

    return pause
      ? [{ role, pause, ...(fsync && { fsync }), ...(packetLoss && { packetLoss }) }]
      : [];
  });
  return (await Promise.all(margins)).flat();
}

/**
 * Searches for the largest tolerated value. For a host-wide fault, `onlyRole` limits the check to one role.
 *
 * Only the first fault time gets a full search. Each further one starts from that result and steps down until a run
 * passes. The value is 0 if even the smallest candidate does harm (`at` is then -1). Returns undefined if no run got as
 * far as the fault.
 */
async function findTolerance(
  role: string,
  baseline: Baseline,
  { values, unit, guess, fault }: Scale,
  onlyRole?: string,
): Promise<Tolerance | undefined> {
  const config = configForRole(role, baseline.config);
  const hosts = config.cluster.hosts.filter(({ roles }) => roles.includes(role));

  let wasInjected = false;
  const survives = async (at: number, runNumber: number) => {
    const leaders = await baseline.leaders(attemptSeed({ number: runNumber }, config));
    const leader = leaders.get(role)?.[0];
    // The last run targets a follower, since a slow disk that a leader survives may get a follower dropped.
    const follower = hosts.find(({ name }) => name !== leader)?.name;
    const host = runNumber === FAULT_TIMES - 1 ? (follower ?? leader) : (leader ?? follower);
    const { step, forMs } = fault(values[at]!, host);
    const run = await baseline.variant.run(
      disturbanceScenario(role, step, forMs, runNumber, config),
    );
    wasInjected ||= faultTimeMs(run.result) !== undefined;
    return isUnharmed(run, role, config, onlyRole);
  };

  const guessIndex = values.findLastIndex((value) => value <= guess);
  let at = await findLastPassingIndex(values.length, guessIndex, (index) => survives(index, 0));
  for (let runNumber = 1; runNumber < FAULT_TIMES; runNumber++)
    while (at >= 0 && !(await survives(at, runNumber))) at--;
  if (!wasInjected) return undefined;
  return { value: values[at] ?? 0, unit, isLowerBound: at === values.length - 1 };
}

/** Narrows the trial to the services that depend on the role. For a worker role, that is only its own service. */
function configForRole(role: string, config: TrialConfig): TrialConfig {
  const { registry, services } = config;
  const servicesOfRole = services.filter(({ plugin }) => plugin.service?.workers?.includes(role));
  const isWorker = servicesOfRole.length > 0 && !masterRoleQuorums(registry.plugins).has(role);
  return isWorker ? { ...config, services: servicesOfRole } : withAffectedServices(role, config);
}

/** Whether the run had no harm, no failover and no lost work. */
function isUnharmed(
  run: TrialOutput,
  role: string,
  config: TrialConfig,
  onlyRole?: string,
): boolean {
  const { result, chart } = run;
  const faultMs = faultTimeMs(result);
  if (faultMs === undefined || !chart || !result.passed || run.harms.some(isSevere)) return false;

  const isChecked = (daemon: { readonly role: string }) =>
    (onlyRole ?? daemon.role) === daemon.role;
  const bands = chart.hosts.flatMap((host) => host.bands).filter(isChecked);
  if (bands.some((band) => stepsDownOrRejoins(band, faultMs, role) || endsPaused(band)))
    return false;
  if (daemonsDownAt(result.virtualTimeMs, run, config).some(isChecked)) return false;
  if (onlyRole !== undefined) return true;

  // Count failed operations only for worker roles, since clients retry a master by design.
  const failsWork = config.services.some(({ plugin, handle }) => {
    const { failed, unknown } =
      result.workloads.find(({ name }) => name === handle)?.measures ?? {};
    return plugin.service?.workers?.includes(role) && Boolean(failed?.value || unknown?.value);
  });
  return !failsWork;
}

/** Whether a leader steps down, or a process of the disturbed role has to rejoin. */
function stepsDownOrRejoins(
  { role, spans }: Band,
  faultMs: number,
  disturbedRole: string,
): boolean {
  // Start 1 ms early, so that `before` is the process's state just before the fault.
  const [before, ...later] = spans.filter(({ toMs }) => toMs >= faultMs - 1);
  if (before?.standing === 'leads') return later.some(({ standing }) => standing !== 'leads');
  const wasReady = role === disturbedRole && before?.standing !== 'seeks';
  return wasReady && later.some(({ standing }) => standing === 'seeks');
}

/** Whether a process was killed while it was paused, as by fencing. */
function endsPaused({ spans }: Band): boolean {
  return spans.some(
    ({ paused, toMs }) => paused && !spans.some((next) => !next.paused && next.fromMs === toMs),
  );
}
