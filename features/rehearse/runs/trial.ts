/** Turns plan steps into an ordinary scenario with client workloads, and runs that scenario. */

import type { ClusterPlan, HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import type { TrialOutput } from '../../trials/runner.ts';
import { type ScenarioText, trialScenario } from '../../trials/scenario.ts';
import {
  allServedChecks,
  clientsRecoverSteps,
  listServices,
  type Recovery,
  type TestedService,
} from '../../trials/services.ts';
import { readSessions, type SessionResult } from '../../trials/sessions.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import { listDaemons, type Plan, type PlanStep } from '../plan/plan.ts';
import { probeSteps } from '../plan/pod-probes.ts';
import type { RoleCatalog } from '../plan/roles.ts';

export interface RehearsalContext {
  readonly subject: RolloutClusters;
  readonly roles: RoleCatalog;
  readonly seed: number;
  readonly limitMs: number;
  readonly sessionsMs?: readonly number[] | undefined;
  /** The services whose clients do not check their data even in the plan's own run. */
  readonly unverified?: readonly string[];
}

export interface RehearsalTrialSpec {
  readonly name: string;
  /** Supplies the scenario's `setup` and `params`. */
  readonly plan?: Plan;
  /** Steps that run before the clients start. */
  readonly stage?: readonly PlanStep[];
  /** Steps that run under load. */
  readonly steps: readonly PlanStep[];
  /** Scenario steps that run after `steps`. */
  readonly ending?: readonly object[];
  /** Gives the clients the configuration of the new cluster. */
  readonly hasNewClients?: boolean;
  /** Long outages and daemon crashes do not fail the run. */
  readonly isTolerant?: boolean;
  readonly seed?: number | undefined;
  /** The run has no step of the plan, and only serves as a comparison. */
  readonly isOld?: boolean;
}

export interface RehearsalTrial extends TrialOutput {
  readonly script: RehearsalTrialSpec;
  readonly services: readonly TestedService[];
  readonly sessions?: readonly SessionResult[];
  /** Adds the trial's scenario file to the output, and returns its path. */
  save(): string;
}

/**
 * The number of timeline steps that `scenarioOf` puts before the spec's steps. `stepTimes` finds steps by position,
 * so change both together.
 */
export const LEAD_IN_STEP_COUNT = 2;
/** Exit codes that count as a crash. Excludes 128 + N, which a JVM returns when it is stopped by signal N. */
const CRASH_CODES = ['1..127', '255'];

/** Splits the steps into those that run before the clients start and those that run under load. */
export function splitAtClientStart(steps: readonly PlanStep[]) {
  return {
    stage: steps.filter(({ preparesClients }) => preparesClients),
    steps: steps.filter(({ preparesClients }) => !preparesClients),
  };
}

/** Returns steps that wait until each client has completed a new operation. `handle` must be unique. */
export function clientProgressSteps(
  { subject }: RehearsalContext,
  within: string,
  after: Recovery['after'] = 'repair',
  handle = 'settled',
): Plain[] {
  return clientsRecoverSteps(servicesForTrial(subject, false), { after, within, as: handle });
}

/** Returns steps that check that all daemons of the cluster are running and that its clients make progress. */
export function healthCheckSteps(
  context: RehearsalContext,
  { hosts }: ClusterPlan,
  handle?: string,
): Plain[] {
  const { roles } = context;
  const expect = roles.readyChecks(listDaemons(hosts));
  return [
    { name: 'all daemons run', expect, within: roles.checkTimeout },
    ...clientProgressSteps(context, roles.checkTimeout, 'repair', handle),
  ];
}

/** Returns steps that check that the plan has led to a working NEW. */
export function planEndSteps(context: RehearsalContext, plan: Plan, handle?: string): Plain[] {
  const { endChecks: expect = [] } = plan;
  return [
    ...(expect.length > 0 ? [{ name: 'the hosts have the keys of NEW', expect }] : []),
    ...healthCheckSteps(context, context.subject.target, handle),
    ...probeSteps(context.subject),
  ];
}

/** @throws Interrupted */
export async function runTrial(
  context: RehearsalContext,
  spec: RehearsalTrialSpec,
): Promise<RehearsalTrial> {
  const { variant } = context.subject;
  const services = servicesForTrial(context.subject, spec.hasNewClients ?? false).map((service) =>
    context.unverified?.includes(service.name) ? { ...service, harms: [] } : service,
  );
  const scenario = scenarioOf(context, spec, services);
  const output = await variant.run(scenario, {
    withOutages: true,
    subject: spec.isOld ? 'old' : 'judged',
  });

  let file: string | undefined;
  const sessions = readSessions(output.result, context.sessionsMs);
  return {
    ...output,
    script: spec,
    services,
    sessions,
    save: () => (file ??= variant.save(scenario)),
  };
}

function scenarioOf(
  context: RehearsalContext,
  spec: RehearsalTrialSpec,
  services: readonly TestedService[],
): ScenarioText {
  const { name, plan, stage = [], steps, ending = [], isTolerant, seed = context.seed } = spec;
  const { subject, limitMs } = context;
  const groups = [...stage, ...steps].map(({ title, commands }, at) => ({
    name: `(${at + 1}) ${title.replaceAll('${{', '{{')}`,
    steps: commands,
  }));
  const preparationSteps = [...(plan?.setup ?? []), ...groups.slice(0, stage.length)];

  const crashes = crashChecks(subject.target);
  const clients = {
    services,
    cluster: subject.cluster.model,
    registry: subject.cluster.registry,
    client: subject.client,
    sessionsMs: context.sessionsMs,
    seed,
    limitMs: isTolerant ? undefined : limitMs,
  };

  return trialScenario(
    { command: 'rehearse', ...clients },
    {
      name,
      stage:
        preparationSteps.length > 0 ? { name: 'prepared', steps: preparationSteps } : undefined,
      params: plan?.params,
      never: isTolerant ? [] : crashes,
      timeline: [
        services.length > 0
          ? { name: 'clients work', expect: allServedChecks(services), within: '5m' }
          : { wait: '1s' },
        { wait: '5s' },
        ...groups.slice(stage.length),
        ...ending,
      ],
    },
  );
}

/** Returns checks that match the crash of any of the cluster's daemons. */
function crashChecks({ hosts }: ClusterPlan) {
  const roles = new Set(listDaemons(hosts).map(({ role }) => role));
  // Several roles become a pattern with alternatives, such as `<NameNode|DataNode>`. A single name stays as it is.
  const alternatives = [...roles].join('|');
  const program = alternatives.includes('|') ? `<${alternatives}>` : alternatives;
  return CRASH_CODES.map((code) => ({ event: 'process/exited', program, code }));
}

/**
 * Returns the services and their workloads. Clients are configured with old and new daemons, unless `hasNewClients`.
 *
 * A workload derives its default options from the scenario's cluster, which is the old one. If the daemons that the
 * clients should know lead to other options, those are written into the workload's entry.
 */
export function servicesForTrial(
  { cluster, target }: RolloutClusters,
  hasNewClients: boolean,
): TestedService[] {
  const { model, registry } = cluster;
  const hostsWithAllRoles = model.hosts.map((host) => withAddedRoles(host, target));
  const clientView = hasNewClients ? target : { ...model, hosts: hostsWithAllRoles };

  return listServices(registry.plugins, hasNewClients ? target : model).map((service) => {
    const { definition } = registry.workloads.get(String(service.workload.workload)) ?? {};
    const defaultOptions = definition?.fromCluster?.({}, model);
    const clientOptions = definition?.fromCluster?.({}, clientView);
    const isSame = JSON.stringify(defaultOptions) === JSON.stringify(clientOptions);
    return isSame ? service : { ...service, workload: { ...clientOptions, ...service.workload } };
  });
}

/** A host that gains a role in `target` is returned as it is there, but keeps its old roles too. */
function withAddedRoles(host: HostPlan, target: ClusterPlan): HostPlan {
  const newHost = hostNamed(target.hosts, host.name);
  if (!newHost) return host;

  const gainsRole = newHost.roles.some((role) => !host.roles.includes(role));
  return gainsRole ? { ...newHost, roles: [...new Set([...host.roles, ...newHost.roles])] } : host;
}
