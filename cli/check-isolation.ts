/** Reports, before any run starts, that this machine cannot isolate the real processes of the selected clusters. */

import { QuorateError } from '../core/base/errors/quorate-error.ts';
import { problem } from '../core/plugin/values/problem.ts';
import type { Problem, Span } from '../core/plugin/values/source.ts';
import type { ClusterModel, ScenarioModel } from '../core/scenario/model.ts';
import type { Nemesis } from '../core/scenario/nemesis.ts';
import { commandPrograms } from '../core/scenario/real-members.ts';
import { findDiskObstacle } from '../features/machine/disk/requirements.ts';
import { requireNetworkSupport } from '../features/machine/namespaces/requirements.ts';
import {
  findStepThatNeedsDisks,
  stormsNeedDisks,
} from '../features/services/faults/disks-on-demand.ts';

/** @param scenarios each must have real programs */
export async function checkIsolationOfRuns(
  scenarios: readonly ScenarioModel[],
): Promise<Problem[]> {
  const clusters = scenarios.map(({ cluster }) => cluster);
  return [...(await checkNetwork(clusters)), ...checkDisks(scenarios.flatMap(placeThatNeedsDisks))];
}

/** @param nemeses the `nemesis` section of each scenario, or none for a cluster file */
export async function checkIsolationOfStorms(
  cluster: ClusterModel,
  nemeses: readonly (Nemesis | undefined)[],
): Promise<Problem[]> {
  const { isolated, isOnDemand } = cluster.disk;
  const isDemanded = nemeses.length === 0 || nemeses.some((nemesis) => stormsNeedDisks(nemesis));
  const places = isolated && (!isOnDemand || isDemanded) ? [placeOfProgram(cluster)] : [];
  return [...(await checkNetwork([cluster])), ...checkDisks(places)];
}

async function checkNetwork(clusters: readonly ClusterModel[]): Promise<Problem[]> {
  const cluster = clusters.find(({ network }) => network.isolated);
  if (!cluster) return [];

  try {
    await requireNetworkSupport();
    return [];
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    return [problem(error.code, error.parameters, placeOfProgram(cluster))];
  }
}

/** Reports only the first place, since one remedy serves all. */
function checkDisks([place]: readonly Span[]): Problem[] {
  const obstacle = place && findDiskObstacle();
  return obstacle ? [problem('real/no-disk', obstacle, place)] : [];
}

function placeThatNeedsDisks(scenario: ScenarioModel): Span | [] {
  const { cluster } = scenario;
  if (!cluster.disk.isolated) return [];
  if (!cluster.disk.isOnDemand) return placeOfProgram(cluster);
  return findStepThatNeedsDisks(scenario)?.at ?? [];
}

function placeOfProgram(cluster: ClusterModel): Span {
  return commandPrograms(cluster)[0]!.command.at;
}
