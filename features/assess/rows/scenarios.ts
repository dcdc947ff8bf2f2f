/** Generates the scenarios that `quorate assess` runs. They are ordinary scenarios, which `--out` saves. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Assumption } from '../../../core/plugin/declarations/assumption.ts';
import type { PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import { leadingStates } from '../../../core/plugin/declarations/service.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { DurationRange } from '../../../core/plugin/values/duration.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { masterRoleQuorums } from '../../../core/scenario/single-points.ts';
import { pickUptimeUs } from '../../../core/scenario/uptime.ts';
import { startCommand } from '../../../core/scenario/validate/start-roles.ts';
import type { Guess } from '../../import/index.ts';
import { STEP_NAMES, TRIAL_NAMES } from '../../trials/identifiers.ts';
import { limitOf } from '../../trials/limits.ts';
import type { Leaders, TrialDaemon } from '../../trials/measurements.ts';
import {
  durationOf,
  type ScenarioText,
  type TrialClients,
  trialScenario,
} from '../../trials/scenario.ts';
import { clientsRecoverSteps, clientsWorkStep, serviceNameOf } from '../../trials/services.ts';
import type { UserCluster } from '../../trials/target.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import type { Injection } from './failures.ts';

export interface TrialConfig extends TrialClients {
  readonly cluster: ClusterModel;
  readonly registry: Registry;
  readonly limitMs: number;
  readonly waitMs: number;
  /** The range of cluster uptimes before the fault. A row's runs are spread across it. */
  readonly uptime?: DurationRange | undefined;
  /** Values that were missing from the user's files, so the importer guessed them. */
  readonly guesses: readonly Guess[];
  readonly assumed: readonly Assumption[];
  /** Reads the source again, for the alternatives of `assumed`. */
  readonly reread?: UserCluster['reread'];
  /** Keys that the simulation ignores. The report lists them once, so rows do not repeat the warnings about them. */
  readonly ignoredKeys: readonly string[];
  readonly pods?: UserCluster['pods'];
  /** Runs as if all data folders were on volumes. */
  readonly keepsFolders?: boolean;
}

/** One run of a failure. Its number determines the seed, the uptime and the time of the fault. */
export interface RowAttempt {
  readonly injection: Injection;
  readonly number: number;
  /** The number of seeds skipped because the worst-case timing never occurred with them. */
  readonly skipped?: number;
  /** Services use their `worstCaseWorkload`, if they have one for the lost host. */
  readonly isWorstCase?: boolean;
  /** The fault comes at the `worstMoment` of this service. */
  readonly worstMomentOf?: string | undefined;
  /** Moves the leaders but skips the worst-case timing, which could not be set up. */
  readonly isUntimed?: boolean;
}

/** The time between the fault and the repair in {@link repairScenario}. */
export const REPAIR_AFTER_MS = 120_000;
/** The least time that clients get to recover after a repair. It exceeds YARN's expiry of 10 minutes and its retries. */
const MIN_RECOVERY_MS = 1_200_000;
/** Faults that clear up by themselves in production. The process or host may cause damage when it comes back. */
const TEMPORARY = ['pause', 'partition'];
const SILENT_HOST_FAULTS = ['power-off', 'partition'];
/** Spaces out the derived seeds, so that `--seed 1` and `--seed 2` share no run. */
const SEED_STRIDE = 1_000;
const SERIES_STRIDE = 100_000;
const SKIP_STRIDE = 100;
const FIRST_FAULT_TIME_MS = 10_000;
/** Shifts the fault time between runs. Not a multiple of common heartbeat intervals, so the phase varies too. */
const FAULT_TIME_STRIDE_MS = 3_700;

type SeedOfAttempt = Pick<RowAttempt, 'number'> & Partial<RowAttempt>;

export function attemptSeed(
  { number, skipped = 0, injection }: SeedOfAttempt,
  { seed }: TrialConfig,
): number {
  return (
    seed + (injection?.series ?? 0) * SERIES_STRIDE + number * SEED_STRIDE + skipped * SKIP_STRIDE
  );
}

export function isTemporaryFault({ fault }: Injection): boolean {
  return TEMPORARY.includes(fault.fault);
}

/** Returns a scenario that only starts the cluster, to find out which hosts become leaders. */
export function startupScenario(seed: number, config: TrialConfig): ScenarioText {
  return scenario(
    'the start',
    { ...config, seed, services: [], uptime: undefined },
    { timeline: [{ wait: '1ms' }] },
  );
}

/** Returns a scenario that injects the fault and waits for recovery. Moves leaders first only if given `leaders`. */
export function faultScenario(
  attempt: RowAttempt,
  rowConfig: TrialConfig,
  leaders: Leaders | undefined,
): ScenarioText {
  const config = configForAttempt(attempt, rowConfig);
  const { injection } = attempt;
  const { services } = config;
  const within = durationOf(config.waitMs);
  const healingSteps = [
    { heal: 'failure' },
    ...clientsRecoverSteps(services, { after: 'repair', within }),
  ];

  const { stage, steps } = untilFault(attempt, config, leaders);
  const timeline = [
    ...steps,
    ...takeoverChecks(injection, rowConfig),
    ...clientsRecoverSteps(services, { after: 'fault', within, since: 'failure' }),
    ...(isTemporaryFault(injection) ? healingSteps : []),
  ];
  return scenario(injection.name, config, { stage, timeline, attempt });
}

/** How long {@link repairScenario} waits for the clients. */
export function recoveryWaitMs({ cluster, waitMs }: TrialConfig): number {
  const startsMs = Object.values(cluster.restartTimes ?? {}).map(({ maxMs }) => maxMs);
  return Math.max(waitMs, MIN_RECOVERY_MS + Math.max(0, ...startsMs));
}

/** Returns a scenario with the fault and then an operator's repair, so that the clients can verify their data. */
export function repairScenario(
  attempt: RowAttempt,
  rowConfig: TrialConfig,
  leaders: Leaders | undefined,
  downDaemons: readonly TrialDaemon[],
): ScenarioText {
  const config = configForAttempt(attempt, rowConfig);
  const { injection } = attempt;
  const { stage, steps } = untilFault(attempt, config, leaders);
  const needsHealing = injection.fault.fault !== 'kill' && !injection.followUp;
  const timeline = [
    ...steps,
    { wait: durationOf(REPAIR_AFTER_MS) },
    ...(needsHealing ? [{ heal: 'failure' }] : []),
    { wait: '10s' },
    ...downDaemons.map(({ host, role }) => startRoleStep(role, [host], config)),
    ...clientsRecoverSteps(config.services, {
      after: 'fault',
      within: durationOf(recoveryWaitMs(config)),
    }),
  ];
  const name = TRIAL_NAMES.repaired(injection.name);
  return scenario(name, config, { stage, timeline, attempt, hasLimit: false });
}

/** Returns a scenario with a temporary fault, for measuring tolerances. It fails if a service abandons work. */
export function disturbanceScenario(
  role: string,
  fault: Plain,
  forMs: number,
  number: number,
  config: TrialConfig,
): ScenarioText {
  const { services, cluster } = config;
  // Under `count`, a host's name takes precedence over a role's.
  const processes = cluster.hosts.some(({ name }) => name === role) ? `each ${role}` : role;
  const timeline = [
    clientsWorkStep(services),
    { wait: durationOf(FIRST_FAULT_TIME_MS + number * FAULT_TIME_STRIDE_MS) },
    { expect: { count: processes, is: 'at least 1' }, within: '1m' },
    { ...fault, for: durationOf(forMs), as: 'failure' },
    { wait: 'failure' },
    ...clientsRecoverSteps(services, { after: 'repair', within: '5m' }),
  ];
  const never = services.flatMap(({ plugin }) => plugin.service?.lostWork?.() ?? []);
  const attempt = { number };
  // Skip the uptime, which would multiply the cost of the many short runs in a tolerance search.
  const withoutUptime = { ...config, uptime: undefined };

  return scenario(`${role} is disturbed`, withoutUptime, {
    timeline,
    never,
    attempt,
    hasLimit: false,
  });
}

/** Narrows the trial configuration to the services and workloads that this attempt runs. */
export function configForAttempt(attempt: RowAttempt, config: TrialConfig): TrialConfig {
  const { injection, number, isWorstCase, worstMomentOf } = attempt;
  // The first run of a row has all clients, so that each cell is measured.
  if (injection.role !== undefined)
    return number === 0 ? config : withAffectedServices(injection.role, config);
  if (!SILENT_HOST_FAULTS.includes(injection.fault.fault)) return config;

  const services = config.services.map((service) => {
    const isAtWorstMoment = worstMomentOf === service.name;
    if (!isWorstCase && !isAtWorstMoment) return service;
    const workloads = injection.hosts.map((host) =>
      service.plugin.service?.worstCaseWorkload?.(host, config.cluster, isAtWorstMoment),
    );
    return { ...service, workload: workloads.find(Boolean) ?? service.workload };
  });
  return { ...config, services };
}

/** Leaves out the clients of services that do not depend on this role, since clients dominate the cost of a run. */
export function withAffectedServices(role: string, config: TrialConfig): TrialConfig {
  const services = config.services.filter(({ plugin }) => dependsOn(plugin, role, config));
  return services.length > 0 ? { ...config, services } : config;
}

/** Whether the role belongs to this plugin, or to one that it requires. */
export function dependsOn(plugin: PluginDefinition, role: string, config: TrialConfig): boolean {
  const required = config.registry.plugins.filter(({ name }) => plugin.requires?.[name]);
  return (
    masterRoleQuorums([plugin]).has(role) ||
    plugin.roles?.[role] !== undefined ||
    required.some((other) => dependsOn(other, role, config))
  );
}

/** Returns checks that another host takes over within the outage limit, for roles that no workload exercises. */
function takeoverChecks({ hosts, leads, fault }: Injection, config: TrialConfig): object[] {
  const { cluster, registry, services } = config;
  return leads.flatMap((role) => {
    const { plugin, definition } = registry.roles.get(role)!;
    if (fault.fault === 'disk' || services.some((service) => service.plugin.name === plugin))
      return [];

    const survivors = cluster.hosts.filter(
      ({ name, roles }) => roles.includes(role) && !hosts.some((lost) => lost.name === name),
    );
    const leaderChecks = survivors.flatMap(({ name }) =>
      leadingStates(definition).map((state) => ({ role, host: name, is: state })),
    );
    const owner = registry.plugins.find(({ name }) => name === plugin)!;
    const limitMs = limitOf(config, serviceNameOf(owner));
    return {
      name: STEP_NAMES.takeover(role),
      expect: { any: leaderChecks },
      within: durationOf(limitMs),
    };
  });
}

/** Returns, for each service that declares a `worstMoment` for this fault, the steps that lead up to it. */
export function worstMoments(
  { hosts, role, leads, fault, isFollower }: Injection,
  { services, cluster }: TrialConfig,
): ReadonlyMap<string, readonly unknown[]> {
  if (isFollower || ![...SILENT_HOST_FAULTS, 'pause'].includes(fault.fault)) return new Map();
  const lost = role === undefined ? hosts[0]! : { ...hosts[0]!, roles: [role] };
  const moments = services.map(
    ({ name, plugin }) =>
      [name, plugin.service?.worstMoment?.(lost, leads, cluster) ?? []] as const,
  );
  return new Map(moments.filter(([, steps]) => steps.length > 0));
}

/** Whether the scenario moves leaders or waits for a worst-case timing. Such steps can fail on a healthy cluster. */
export function hasSetupSteps(attempt: RowAttempt, config: TrialConfig, leaders: Leaders): boolean {
  const { stage = [], moment } = untilFault(attempt, configForAttempt(attempt, config), leaders);
  return stage.length + moment.length > 0;
}

/**
 * Builds a scenario's steps up to and including the fault, which later steps refer to as `failure`.
 * - `stage` runs before the clients start, and moves leaders and work onto the failing host.
 * - `steps` is the start of the timeline.
 * - `moment` is the part of `steps` that waits for a service's `worstMoment`, or else until the failing hosts are busy.
 *
 * Without `leaders`, there is neither a stage nor a moment.
 */
function untilFault(attempt: RowAttempt, config: TrialConfig, leaders: Leaders | undefined) {
  const { injection, number } = attempt;
  const { kind, moment } = faultTiming(attempt, config, leaders);
  const hasMoment = moment.length > 0;

  const steps: unknown[] = [
    clientsWorkStep(config.services),
    { wait: durationOf(FIRST_FAULT_TIME_MS + number * FAULT_TIME_STRIDE_MS) },
  ];
  if (hasMoment) steps.push({ name: STEP_NAMES.worstMoment, steps: moment });
  if (kind !== 'worst-moment') steps.push(...untilOperation(injection, number, config, hasMoment));
  const followUp = (config.keepsFolders && injection.followUpWithoutLoss) || injection.followUp;
  steps.push({ ...injection.fault, as: 'failure' }, ...(followUp ?? []));

  const stage = leaders && stageSteps(injection, kind, leaders, config);
  return { stage, steps, moment };
}

interface FaultTiming {
  readonly kind: 'untimed' | 'worst-moment' | 'busy';
  /** The steps that wait for it. */
  readonly moment: readonly unknown[];
}

function faultTiming(
  { injection, isUntimed, worstMomentOf = '' }: RowAttempt,
  config: TrialConfig,
  leaders: Leaders | undefined,
): FaultTiming {
  if (!leaders || isUntimed) return { kind: 'untimed', moment: [] };

  const worstMoment = worstMoments(injection, config).get(worstMomentOf);
  if (worstMoment) return { kind: 'worst-moment', moment: worstMoment };

  const lostHosts = injection.role === undefined ? injection.hosts : [];
  return { kind: 'busy', moment: untilBusy(lostHosts, config) };
}

function stageSteps(
  injection: Injection,
  timing: FaultTiming['kind'],
  leaders: Leaders,
  config: TrialConfig,
): unknown[] {
  const { services, cluster } = config;
  const host = cluster.hosts.find(({ name }) => name === injection.hosts[0]!.name)!;
  const handOvers = injection.leads.flatMap((role) => handOver(role, host, leaders, config));

  // `arrange` moves work onto the failing host, whereas a `worstMoment` needs work on the other hosts.
  const losesHost = injection.role === undefined && injection.fault.fault !== 'disk';
  const movesWork = timing === 'busy' && losesHost && !injection.isFollower;
  if (!movesWork) return handOvers;

  const arrangements = services.flatMap(
    ({ plugin }) => plugin.service?.arrange?.(host, cluster) || [],
  );
  return [...handOvers, ...arrangements];
}

function untilBusy(lost: readonly HostPlan[], { services, cluster }: TrialConfig): unknown[] {
  const busy = services.flatMap(({ plugin }) => plugin.service?.busy?.(lost) ?? []);
  const before = services.flatMap(
    ({ plugin }) => plugin.service?.beforeBusy?.(lost, cluster) ?? [],
  );
  return [...before, ...(busy.length > 0 ? [{ expect: busy, within: '3m' }] : [])];
}

/** Waits for an operation to begin, so that the fault interrupts it. Runs rotate through the affected services. */
function untilOperation(
  { role, hosts }: Injection,
  number: number,
  { services }: TrialConfig,
  isBusy: boolean,
): object[] {
  const roles = role === undefined ? hosts.flatMap((host) => host.roles) : [role];
  const affectedServices = services.filter(
    ({ plugin }) => roles.some((candidate) => plugin.roles?.[candidate]) && !plugin.service?.busy,
  );
  const service = affectedServices.toReversed()[number % affectedServices.length];
  if (!service) return [];

  // Keep this wait short, or the activity that the `busy` steps waited for would end before the fault.
  const within = isBusy ? '1s' : '1m';
  const wait = { event: 'workload/begun', workload: service.handle };
  return [{ wait, within, 'if possible': true }];
}

/**
 * Returns the steps that make `to` the role's leader, or none if it leads already or no host does. Unless the plugin
 * supplies these steps, they stop the role on all other hosts, wait until `to` leads, and start the others again.
 */
function handOver(role: string, to: HostPlan, leaders: Leaders, config: TrialConfig) {
  const { cluster, registry } = config;
  const from = cluster.hosts.find(({ name }) => name === leaders.get(role)?.[0]);
  if (!from || leaders.get(role)?.includes(to.name)) return [];

  const { plugin, definition } = registry.roles.get(role)!;
  const { service } = registry.plugins.find(({ name }) => name === plugin)!;
  const pluginSteps = service?.handOver?.({ role, from, to }, cluster);
  if (pluginSteps) return pluginSteps;

  const peers = cluster.hosts.flatMap((host) =>
    host !== to && host.roles.includes(role) ? host.name : [],
  );
  // Several leading states give the pattern `<a|b>`. A single one is written without the brackets.
  const statePattern = `<${leadingStates(definition).join('|')}>`.replace(/^<([^|]*)>$/, '$1');
  const leaderCheck = { role, host: to.name, is: statePattern };

  return [
    { fault: 'stop', process: `each ${role}`, host: peers },
    { expect: leaderCheck, within: '5m' },
    startRoleStep(role, peers, config),
  ];
}

function startRoleStep(
  role: string,
  host: readonly string[],
  { registry, cluster }: TrialConfig,
): object {
  return {
    host,
    run: startCommand(role, registry.roles.get(role)!.definition, cluster),
    exit: 'any',
  };
}

interface Parts {
  /** Steps between the start of the cluster and that of the clients. */
  readonly stage?: readonly unknown[] | undefined;
  readonly timeline: readonly unknown[];
  readonly never?: readonly unknown[];
  readonly attempt?: SeedOfAttempt;
  readonly hasLimit?: boolean;
}

function scenario(
  name: string,
  config: TrialConfig,
  { stage = [], timeline, never = [], attempt = { number: 0 }, hasLimit = true }: Parts,
): ScenarioText {
  // Wait a minute, since a freshly started daemon cannot take over right away.
  const handedOver = { name: 'handed-over', steps: [...stage, { wait: '1m' }] };
  const limitMs = hasLimit ? config.limitMs : undefined;
  // Use the attempt's number rather than its seed, since only consecutive numbers cover the uptime range evenly.
  const uptimeUs = pickUptimeUs(config.uptime, config.seed + attempt.number);

  return trialScenario(
    { ...config, seed: attemptSeed(attempt, config), limitMs },
    {
      name,
      stage: stage.length > 0 ? handedOver : undefined,
      uptimeUs: uptimeUs > 0 || config.cluster.uptime ? uptimeUs : undefined,
      never,
      timeline,
      slowsClients: hasLimit,
    },
  );
}
