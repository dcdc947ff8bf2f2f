/** The first half of a comparison, which needs no Java: it simulates the scenario, or says why that is pointless. */

import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import { loadClusterRegistry } from '../../../core/runner/machines.ts';
import { withoutDefaultRestartTimes } from '../../../core/scenario/default-timing.ts';
import { withDrawnDurations } from '../../../core/scenario/drawn-durations.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { pickUptimeUs } from '../../../core/scenario/uptime.ts';
import { findPlayablePart } from '../../../features/apache/prepare.ts';
import { findLackingCommands } from '../../../features/apache/support/lacking-commands.ts';
import type { UnsupportedFeature } from '../../../features/apache/support/unsupported.ts';
import { estimateRealMs } from '../../../features/compare/estimate.ts';
import {
  findSavedOutcome,
  savedOutcomePath,
  withDisksAsSaved,
} from '../../../features/compare/saved.ts';
import { withFixedUptime } from '../../../features/compare/uptimes.ts';
import type { RunPool } from '../../../features/run/pool/run-pool.ts';
import {
  brokenComparison,
  type ComparisonPlan,
  inconclusive,
  isBrokenRun,
  leftOutOf,
  type ScenarioComparison,
  SIMULATION,
} from './comparison.ts';

export function isPlan(planned: ComparisonPlan | ScenarioComparison): planned is ComparisonPlan {
  return !('verdict' in planned);
}

/** Returns the finished comparison if the real side is not needed for it. @throws QuorateError real/bad-outcome */
export async function planComparison(
  scenario: ScenarioModel,
  against: 'real' | 'saved',
  pool: RunPool,
): Promise<ComparisonPlan | ScenarioComparison> {
  const { name, file, skip, seed } = scenario;
  if (skip !== undefined) return inconclusive(scenario, `it is skipped: ${skip}`);

  const saved = against === 'saved' ? findSavedOutcome(scenario) : undefined;
  const equipped = typeof saved === 'object' ? withDisksAsSaved(scenario, saved) : scenario;
  const playable = await findPlayablePart(equipped);
  if (playable.refusals.length > 0)
    return unsupported(scenario, playable.refusals.map(describeRefusal));

  if (saved === 'none')
    return { ...inconclusive(scenario, 'it has no saved outcome'), ...leftOutOf(playable) };
  if (saved === 'out of date') {
    const why = `${savedOutcomePath(scenario)} has the outcome of other steps or settings; save it again`;
    return { name, file, verdict: 'differs', why };
  }

  const part = saved?.leftOut ? await findPlayablePart(equipped, saved.leftOut) : playable;
  const uptimeMs = saved ? (saved.uptimeMs ?? 0) : pickUptimeUs(part.scenario.uptime, seed) / 1_000;
  // The simulation may try other seeds, which must keep the real run's durations.
  const fixed = withFixedUptime(withDrawnDurations(part.scenario, seed), uptimeMs);
  // The default restart times stand for any machine, up to a busy one, but the real run has had just one.
  const asStated = { ...fixed, cluster: withoutDefaultRestartTimes(fixed.cluster) };
  const { played, output, violatedInvariant } = await simulate(
    asStated,
    { processes: !saved },
    pool,
  );
  const { result: first, processes = [] } = output;
  if (isBrokenRun(first)) return brokenComparison(scenario, first);

  const lacking = saved ? [] : await findLackingCommands(played, processes);
  if (lacking.length > 0) return unsupported(scenario, lacking);

  const estimateMs = estimateRealMs(first.virtualTimeMs, processes);
  return { scenario, part, played, uptimeMs, first, estimateMs, saved, violatedInvariant };
}

/**
 * Real runs check no invariants, and so go on where a violation ends the simulation. In that case the simulation is
 * repeated without them. A workload's history, which fails like an invariant, is still checked.
 */
async function simulate(scenario: ScenarioModel, collect: { processes: boolean }, pool: RunPool) {
  const options = {
    ...SIMULATION,
    seed: scenario.seed,
    collect: { ...SIMULATION.collect, ...collect },
  };
  const output = await pool.run({ scenario, options });

  const { failure } = output.result;
  const { invariants } = await loadClusterRegistry(scenario, IMPORT_SOURCE);
  if (failure?.kind !== 'invariant' || !invariants.has(failure.by))
    return { played: scenario, output };

  const because = 'real runs do not check it';
  const without = [...invariants.keys()].map((invariant) => ({ invariant, because }));
  const played = { ...scenario, without: [...scenario.without, ...without] };
  const repeated = await pool.run({ scenario: played, options });
  return { played, output: repeated, violatedInvariant: failure.by };
}

function unsupported(scenario: ScenarioModel, features: readonly string[]): ScenarioComparison {
  return inconclusive(scenario, `real hosts do not support ${features.join(', ')}`);
}

function describeRefusal({ what, isCheck }: UnsupportedFeature): string {
  return isCheck ? `${what} (the scenario depends on this check, so it cannot be skipped)` : what;
}
