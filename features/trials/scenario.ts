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
import { formatYaml } from './yaml-text.ts';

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

export function trialScenario(
  clients: TrialClients,
  { name, stage, params, uptimeUs, never = [], timeline, slowsClients }: TrialScript,
): ScenarioText {
  const { command, services, client, seed, limitMs, serviceLimitsMs, sessionsMs } = clients;
  const taken = takenNames(clients);
  const file = `./${CLUSTER_FILE}`;
  const sessions = sessionWorkloads(services, client, sessionsMs);
  const limits = limitMs === undefined ? undefined : { limitMs, serviceLimitsMs };
  const pace =
    slowsClients && limits && services.length > 1
      ? { 'slow-after': durationOf(highestLimitOf(limits, services)) }
      : {};

  const checks = [
    ...nothingLostChecks(services),
    ...(limits
      ? services.flatMap((it) => outageLimitChecks([it], durationOf(limitOf(limits, it.name))))
      : []),
    ...(limits ? noExpiryChecks(sessions) : []),
    // `never` ends with the timeline, but the clients then still finish and verify their work.
    ...(services.length > 0 ? never.map((check) => ({ not: check })) : []),
  ];
  const text = formatYaml(`Written by \`quorate ${command}\`.`, {
    name,
    ...(stage
      ? {
          cluster: {
            extends: file,
            stages: { [stage.name]: withUnusedHandles(stage.steps, taken) },
          },
          start: stage.name,
        }
      : { cluster: file }),
    ...(uptimeUs !== undefined && { uptime: formatDuration(uptimeUs) }),
    seed,
    params,
    ...(never.length > 0 && { never }),
    ...(services.length > 0 && {
      workloads: { ...buildWorkloadEntries(services, client, pace), ...sessions },
    }),
    // Drop empty `expect` steps, which occur if there are no clients to check.
    timeline: withUnusedHandles(timeline, taken).filter(
      (step) => (step as { expect?: { length?: number } }).expect?.length !== 0,
    ),
    ...(checks.length > 0 && { eventually: checks }),
  });
  return { name, text };
}

function takenNames({ cluster, registry, services }: TrialClients): string[] {
  const ofCluster = cluster && registry ? namesOfCluster(cluster, registry.plugins) : [];
  return [...ofCluster, ...services.map(({ handle }) => handle)];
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
