/**
 * Finds the clients that cannot work on an imported cluster. `quorate init --conf` omits them from the scenario that it
 * generates, which would otherwise fail before it reaches its reboot steps.
 */

import { unique } from '../core/base/util/lists.ts';
import type { Failure } from '../core/result/failure.ts';
import type { LoadedCluster } from '../core/scenario/cluster-loader.ts';
import { CLUSTER_FILE, type ImportedCluster } from '../features/import/index.ts';
import {
  buildWorkloadEntries,
  clientsWorkStep,
  listServices,
  servicesWithFailedClients,
  type TestedService,
} from '../features/trials/services.ts';
import {
  describeClients,
  RESTORE_CLIENTS,
  type RuledOutClients,
  STARTER_SCENARIO_FILE,
} from '../features/trials/starter-scenario.ts';
import { fatalWarnings } from '../features/trials/user-keys.ts';
import { logOf } from '../features/trials/working-services.ts';
import { yamlLines } from '../features/trials/yaml-text.ts';
import { SecretMask } from '../report/redaction/secret-mask.ts';
import { sanitizeLine } from '../report/text/clean.ts';
import {
  boot,
  describeWarning,
  inSource,
  loadInMemory,
  MAX_HOSTS,
  shortLine,
} from './first-boot.ts';

/**
 * Runs the clients of each service that has a fatal warning, and returns the services whose clients fail. The warning
 * alone is not proof, since it may concern a host that the clients do not need.
 * Returns undefined if no clients would remain, because such a scenario would pass on an unusable cluster.
 */
export async function findRuledOutClients(
  imported: ImportedCluster,
  cluster: LoadedCluster,
): Promise<RuledOutClients | undefined> {
  const services = listServices(imported.plugins, imported.plan);
  const suspects = services.filter((service) => warningsAgainst(service, cluster).length > 0);
  if (suspects.length === 0 || services.length === 1 || imported.hosts.length > MAX_HOSTS)
    return undefined;

  const { files, scenario } = await loadInMemory(imported, clientsScenario(suspects, imported));
  const result = scenario && (await boot(scenario));
  if (!result?.failure) return undefined;

  const failed = servicesWithFailedClients(suspects, result.failure);
  if (failed.length === 0 || failed.length === services.length) return undefined;

  const { warning } = result.failure;
  const clientLogs = failed.flatMap((service) => logOf({ result }, service, cluster.registry));

  return new SecretMask(files.sources).inData({
    services: failed.map(({ name }) => name),
    errors: unique([...clientLogs, ...symptomOfWarning(result.failure, cluster)]),
    warning: warning && inSource(warning, imported),
  });
}

export function describeRuledOutClients(ruledOut: RuledOutClients): string[] {
  const { errors, warning } = ruledOut;
  return [
    `${STARTER_SCENARIO_FILE} does not test ${describeClients(ruledOut)}, which fail even without a fault.`,
    ...errors.map((line) => shortLine(`| ${line}`)),
    ...(warning ? [sanitizeLine(describeWarning(warning))] : []),
    RESTORE_CLIENTS,
  ];
}

/** The daemon's error that confirms the warning. A job's client may learn only that its tasks failed. */
function symptomOfWarning(failure: Failure, { registry }: LoadedCluster): string[] {
  const { said = [], daemonErrors = [], warning } = failure;
  const symptoms = registry.advice.get(warning?.code ?? '')?.definition.symptoms ?? [];

  return [...said, ...daemonErrors]
    .map(({ sentence }) => sentence)
    .filter((error) => symptoms.some((part) => error.includes(part)))
    .slice(0, 1);
}

/** Returns the fatal warnings of a service's plugin and of the plugins that it requires. */
function warningsAgainst({ plugin }: TestedService, cluster: LoadedCluster) {
  return cluster.registry.plugins
    .filter(({ name }) => name === plugin.name || plugin.requires?.[name])
    .flatMap((definition) => fatalWarnings(definition, cluster));
}

function clientsScenario(services: readonly TestedService[], { client }: ImportedCluster): string {
  return yamlLines({
    cluster: `./${CLUSTER_FILE}`,
    workloads: buildWorkloadEntries(services, client),
    timeline: [clientsWorkStep(services)],
  }).join('\n');
}
