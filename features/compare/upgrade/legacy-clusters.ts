/**
 * The built-in clusters as earlier releases defined them. An outcome that was saved on one of them says nothing about
 * today's, so it is compared with a simulation of the former cluster.
 */

import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { namedClusterText, tunedName } from '../../../core/scenario/named-clusters.ts';
import { findSavedOutcome } from '../saved.ts';

const ADDED_PROPERTY = 'yarn.resourcemanager.connect.retry-interval.ms';

export interface FormerCluster {
  readonly name: string;
  /** Today's name of the tuned cluster, if `name` meant that one then. */
  readonly tunedName?: string;
  /** The properties that the tuned cluster did not set yet. */
  readonly lacks: readonly string[];
}

/** Replaces the built-in cluster if it is passed to the loader as `texts`. */
export function formerClusterTexts({ name, lacks }: FormerCluster): Map<string, string> {
  const lines = namedClusterText(tunedName(name)).split('\n');
  const kept = lines.filter((line) => !lacks.some((key) => line.includes(key)));
  return new Map([[name, kept.join('\n')]]);
}

/**
 * Returns the scenario on a former cluster, if only that one has a saved outcome.
 * @param loadFormer loads the same scenario with {@link formerClusterTexts}
 * @throws QuorateError real/bad-outcome
 */
export async function findFormerScenario(
  current: ScenarioModel,
  loadFormer: (cluster: FormerCluster) => Promise<ScenarioModel | undefined>,
): Promise<{ scenario: ScenarioModel; cluster: FormerCluster } | undefined> {
  const { builtIn } = current.cluster;
  if (builtIn === undefined || current.skip !== undefined || hasSavedOutcome(current))
    return undefined;

  for (const cluster of formerClusters(builtIn)) {
    const scenario = await loadFormer(cluster);
    if (scenario && hasSavedOutcome(scenario)) return { scenario, cluster };
  }
  return undefined;
}

/** Up to release 0.1.10, the plain names meant the tuned clusters. Up to 0.1.6, those with YARN lacked a property. */
function formerClusters(name: string): FormerCluster[] {
  const tuned = tunedName(name);
  const renamed = tuned === name ? undefined : { name, tunedName: tuned, lacks: [] };
  const former: FormerCluster[] = renamed ? [renamed] : [];
  if (namedClusterText(tuned).includes(ADDED_PROPERTY))
    former.push({ ...renamed, name, lacks: [ADDED_PROPERTY] });
  return former;
}

function hasSavedOutcome(scenario: ScenarioModel): boolean {
  return typeof findSavedOutcome(scenario) === 'object';
}
