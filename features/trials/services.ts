/** Lists the services (such as HDFS) that a cluster provides, and builds workloads, steps and checks to test them. */

import type { ClusterPlan, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import {
  STANDARD_MEASURES,
  type WorkloadDefinition,
} from '../../core/plugin/declarations/workload.ts';
import { rootPluginOf } from '../../core/plugin/loading/reserved.ts';
import type { Failure } from '../../core/result/failure.ts';
import { sortByDependencies } from '../../core/scenario/validate/start-roles.ts';
import { violationsOfKind } from './facts.ts';
import { namesOfCluster, unusedName } from './handles.ts';
import { STEP_NAMES } from './identifiers.ts';
import type { Plain } from './yaml-text.ts';

export interface TestedService {
  readonly name: string;
  readonly plugin: PluginDefinition;
  /** The name of the service's workload in generated scenarios. */
  readonly handle: string;
  /** The service's entry under `workloads:`, without `host`. */
  readonly workload: Readonly<Record<string, unknown>>;
  /** The measures that must be 0. */
  readonly harms: readonly string[];
}

export function serviceNameOf(plugin: PluginDefinition): string {
  return plugin.service?.name ?? plugin.name;
}

export function isPluginDeployed(
  { roles = {} }: PluginDefinition,
  { hosts }: ClusterPlan,
): boolean {
  return hosts.some((host) => host.roles.some((role) => Object.hasOwn(roles, role)));
}

/** Returns the deployed services that have a workload, in dependency order. */
export function listServices(
  plugins: readonly PluginDefinition[],
  cluster: ClusterPlan,
): TestedService[] {
  const takenNames = namesOfCluster(cluster, plugins);
  return sortByDependencies(plugins).flatMap((plugin) => {
    const { service } = plugin;
    if (!isPluginDeployed(plugin, cluster)) return [];

    const entry = service?.workload ? service.workload(cluster) : firstExample(plugin);
    if (!entry) return [];

    const { host: _, ...workload } = entry;
    const [owner, kind = ''] = String(workload.workload).split('/');
    const owners = plugins.filter(({ name }) => rootPluginOf(name) === owner);
    const [definition] = owners.flatMap(({ workloads }) => workloads?.[kind] ?? []);
    const handle = takenNames.includes(kind)
      ? unusedName(`${plugin.name}-${kind}`, takenNames)
      : kind;
    takenNames.push(handle);

    return {
      name: serviceNameOf(plugin),
      plugin,
      handle,
      workload,
      harms: measuresThatMustBeZero(definition?.measures),
    };
  });
}

/** Returns the names of the measures that must be 0, among the standard measures and the workload's declared ones. */
export function measuresThatMustBeZero(declaredMeasures: WorkloadDefinition['measures']): string[] {
  const measures = Object.entries({ ...STANDARD_MEASURES, ...declaredMeasures });
  return measures.flatMap(([name, spec]) => ('isHarm' in spec && spec.isHarm ? name : []));
}

/** Returns the services whose clients violated the limit on a measure or could not verify their data. */
export function servicesWithFailedClients(
  services: readonly TestedService[],
  { violations = [] }: Failure,
): TestedService[] {
  return services.filter(
    ({ handle }) =>
      violationsOfKind(violations, 'measure').some(({ measure }) =>
        measure.startsWith(`${handle}.`),
      ) ||
      violationsOfKind(violations, 'stuck-workload').some(({ workload }) => workload === handle),
  );
}

export function buildWorkloadEntries(
  services: readonly TestedService[],
  host: string,
  extraOptions: Plain = {},
): object {
  return Object.fromEntries(
    services.map(({ handle, workload }) => [handle, { ...workload, ...extraOptions, host }]),
  );
}

/** Builds checks that each client, file and region had a successful operation, optionally since a step. */
export function allServedChecks(
  services: readonly Pick<TestedService, 'handle'>[],
  since?: string,
): Plain[] {
  return services.map(({ handle }) => ({
    measure: `${handle}.unserved`,
    ...(since && { since }),
    is: 0,
  }));
}

export function clientsWorkStep(services: readonly TestedService[], within = '5m'): object {
  return { name: STEP_NAMES.clientsWork, expect: allServedChecks(services), within };
}

/**
 * How long to wait after a fault or repair before operations count as a recovery. Earlier ones may succeed only because
 * the fault is still undetected, or because a returning daemon has not yet done any damage.
 */
const SETTLING_TIME = { fault: '45s', repair: '20s' };

export interface Recovery {
  readonly after: keyof typeof SETTLING_TIME;
  readonly within: string;
  /** The step from which `within` counts. Default: the end of the wait. */
  readonly since?: string;
  /** The handle of the wait, which must be unique in its scenario. */
  readonly as?: string;
  /** The name of the check, and what must hold beside the clients' progress. */
  readonly name?: string;
  readonly also?: readonly Plain[];
}

/** Builds steps that wait, and then until each client has begun and finished another operation. */
export function clientsRecoverSteps(
  services: readonly Pick<TestedService, 'handle'>[],
  { after, within, since, also = [], ...names }: Recovery,
): Plain[] {
  const { as = after === 'fault' ? 'noticed' : 'back' } = names;
  const { name = after === 'fault' ? STEP_NAMES.clientsRecover : STEP_NAMES.clientsContinue } =
    names;
  const expect = [...allServedChecks(services, as), ...also];
  return [
    { wait: SETTLING_TIME[after], as },
    ...(expect.length > 0 ? [{ name, expect, within, ...(since && { since }) }] : []),
  ];
}

export function nothingLostChecks(services: readonly TestedService[]): readonly object[] {
  return services.flatMap(({ handle, harms }) =>
    harms.map((name) => ({ measure: `${handle}.${name}`, is: 0 })),
  );
}

export function outageLimitChecks(
  services: readonly TestedService[],
  limit: string,
): readonly object[] {
  return services.map(({ handle }) => ({
    measure: `${handle}.longest-outage`,
    is: `at most ${limit}`,
  }));
}

/** A `modelWorkload` does not know its own name, so its example lacks it. */
function firstExample({
  name,
  workloads = {},
}: PluginDefinition): Record<string, unknown> | undefined {
  const [first] = Object.entries(workloads);
  if (!first) return undefined;

  const [kind, { example }] = first;
  return { workload: `${rootPluginOf(name)}/${kind}`, ...example };
}
