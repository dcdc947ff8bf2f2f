/** Writes the scenario of a trial: the cluster of a variant, clients, a timeline, and the checks at the end. */

import type { ClusterPlan } from '../../core/plugin/cluster-plan.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { formatDuration } from '../../core/plugin/values/duration.ts';
import { CLUSTER_FILE } from '../import/index.ts';
import { namesOfCluster, withUnusedHandles } from './handles.ts';
import { TRIAL_NAMES } from './identifiers.ts';
import { highestLimitOf, limitOf, type OutageLimits } from './limits.ts';
import {
  buildWorkloadEntries,
  clientsRecoverSteps,
  clientsWorkStep,
  nothingLostChecks,
  outageLimitChecks,
  type TestedService,
} from './services.ts';
import { noExpiryChecks, sessionWorkloads } from './sessions.ts';
import { formatYaml, type Plain } from './yaml-text.ts';

export interface ScenarioText {
  readonly name: string;
  readonly text: string;
}

export interface TrialClients {
  /** The command that the scenario names as its author. */
  readonly command: 'assess' | 'rehearse';
  readonly services: readonly TestedService[];
  /** Generated handles must not collide with this cluster's host and role names. */
  readonly cluster?: ClusterPlan;
  readonly registry?: Registry;
  /** The host of the workloads. */
  readonly client: string;
  readonly seed: number;
  /** The timeouts of `--session`. An expired session fails the run only if `limitMs` is set. */
  readonly sessionsMs?: readonly number[] | undefined;
  /** The longest outage that is allowed. Undefined if outages do not fail the run. */
  readonly limitMs: number | undefined;
  readonly serviceLimitsMs?: OutageLimits['serviceLimitsMs'];
}

export interface TrialScript {
  readonly name: string;
  /** Steps between the start of the cluster and that of the clients. */
  readonly stage?: { readonly name: string; readonly steps: readonly unknown[] } | undefined;
  readonly params?: unknown;
  /** Replaces the `uptime` of the cluster. */
  readonly uptimeUs?: number | undefined;
  readonly never?: readonly unknown[];
  readonly timeline: readonly unknown[];
  /** Once some clients have missed the limit, so that the run fails, the others slow down. */
  readonly slowsClients?: boolean;
}

export function trialScenario(clients: TrialClients, script: TrialScript): ScenarioText {
  const { command, services, client, seed, sessionsMs } = clients;
  const { name, stage, params, uptimeUs, never = [], timeline } = script;
  const taken = takenNames(clients);
  const sessions = sessionWorkloads(services, client, sessionsMs);
  const hasClients = services.length > 0;

  const finalChecks = [
    ...nothingLostChecks(services),
    ...limitChecks(clients, sessions),
    // `never` ends with the timeline, but the clients then still finish and verify their work.
    ...(hasClients ? never.map((check) => ({ not: check })) : []),
  ];

  const text = formatYaml(`Written by \`quorate ${command}\`.`, {
    name,
    ...clusterFields(stage, taken),
    ...(uptimeUs !== undefined && { uptime: formatDuration(uptimeUs) }),
    seed,
    params,
    ...(never.length > 0 && { never }),
    ...(hasClients && {
      workloads: {
        ...buildWorkloadEntries(services, client, paceFields(clients, script)),
        ...sessions,
      },
    }),
    timeline: withUnusedHandles(timeline, taken).filter((step) => !isEmptyExpect(step)),
    ...(finalChecks.length > 0 && { eventually: finalChecks }),
  });
  return { name, text };
}

function clusterFields(stage: TrialScript['stage'], taken: readonly string[]): Plain {
  const file = `./${CLUSTER_FILE}`;
  if (!stage) return { cluster: file };

  const stages = { [stage.name]: withUnusedHandles(stage.steps, taken) };
  return { cluster: { extends: file, stages }, start: stage.name };
}

function paceFields(
  { services, limitMs, serviceLimitsMs }: TrialClients,
  { slowsClients }: TrialScript,
): Plain {
  if (!slowsClients || limitMs === undefined || services.length <= 1) return {};
  return { 'slow-after': durationOf(highestLimitOf({ limitMs, serviceLimitsMs }, services)) };
}

function limitChecks(
  { services, limitMs, serviceLimitsMs }: TrialClients,
  sessions: ReturnType<typeof sessionWorkloads>,
): unknown[] {
  if (limitMs === undefined) return [];

  const limits = { limitMs, serviceLimitsMs };
  const outageChecks = services.flatMap((service) =>
    outageLimitChecks([service], durationOf(limitOf(limits, service.name))),
  );
  return [...outageChecks, ...noExpiryChecks(sessions)];
}

/** Such steps occur if there are no clients to check. */
function isEmptyExpect(step: unknown): boolean {
  return (step as { expect?: { length?: number } }).expect?.length === 0;
}

function takenNames({ cluster, registry, services }: TrialClients): string[] {
  const clusterNames = cluster && registry ? namesOfCluster(cluster, registry.plugins) : [];
  return [...clusterNames, ...services.map(({ handle }) => handle)];
}

export function faultFreeScenario(clients: TrialClients): ScenarioText {
  const { services } = clients;
  const timeline = [
    clientsWorkStep(services),
    ...clientsRecoverSteps(services, { after: 'fault', within: '5m' }),
  ];
  return trialScenario(clients, { name: TRIAL_NAMES.noFault, timeline });
}

/** Returns a short scenario, cheap to repeat, that only checks that one service's clients get a first response. */
export function firstAnswerScenario(clients: TrialClients, service: TestedService): ScenarioText {
  const services = [service];
  const timeline = [clientsWorkStep(services, '1m')];
  return trialScenario({ ...clients, services }, { name: TRIAL_NAMES.firstAnswer, timeline });
}

export function durationOf(ms: number): string {
  return formatDuration(Math.round(ms * 1_000));
}
