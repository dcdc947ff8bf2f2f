/** Finds the differences between the simulated and the real run of a scenario. */

import { lazy } from '../../core/base/util/lazy.ts';
import { IMPORT_SOURCE } from '../../core/plugin/loading/loader.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { loadClusterRegistry } from '../../core/runner/machines.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { loadRealPluginsFor } from '../apache/plugins.ts';
import { compareCommands } from './commands.ts';
import { diffLines } from './diff-lines.ts';
import { createOutputMask } from './mask.ts';
import { compareMeasures } from './measures.ts';
import { compareMoments } from './monitors.ts';
import {
  type ComparedOutcome,
  type ComparedRuns,
  haveSameResult,
  type OutcomeDifference,
  type RunComparison,
  statesAfter,
} from './outcome.ts';
import { SeedSampler, toleranceMs } from './seeds.ts';
import { findShortfall, wereOnlySlow } from './throughput.ts';
import { compareWaits } from './waits.ts';

/**
 * Always compares the commands and the waits after faults. The moment of a failure, the final daemons and the metrics
 * are compared only if both runs have the same result. A throughput check that the real run met late (`lateWork`) or
 * never (`shortfall`) is not a difference if the real clients were only slow; it is reported as `slowClients`.
 */
export async function compareRuns(
  scenario: ScenarioModel,
  sides: ComparedRuns,
): Promise<RunComparison> {
  const { simulated, real } = sides;
  const registry = await loadClusterRegistry(scenario, IMPORT_SOURCE);
  const mask = createOutputMask(scenario.cluster, await loadRealPluginsFor(registry));
  const commandDifferences = await compareCommands(scenario, sides, mask);
  const seeds = new SeedSampler(simulated, scenario.seed, sides.rerun);
  const waits = await compareWaits(scenario, seeds, real, sides.slackMs);
  const slowStarts = waits.slowStarts.length > 0 ? waits.slowStarts : undefined;
  const measures = lazy(() => compareMeasures(scenario, registry, seeds, real));

  const { lateWork } = waits;
  const shortfall = findShortfall(scenario, simulated, real);
  const slow = shortfall ?? (lateWork && { step: lateWork.step, measure: lateWork.measure });
  const slowClients =
    slow && wereOnlySlow(slow, sides, (await measures()).differences) ? slow : undefined;
  const workDifferences = lateWork && !slowClients ? [lateWork.difference] : [];
  const inSteps = [...commandDifferences, ...workDifferences, ...waits.differences];
  const stepComparison = { differences: inSteps, ranges: [], slowStarts, slowClients };
  // The real run ended early, so its daemons and measures are not comparable.
  if (shortfall && slowClients) return stepComparison;

  const result = compareResults(simulated, real);
  if (result.length > 0) return { ...stepComparison, differences: [...inSteps, ...result] };
  const moments = await compareMoments(seeds, real, sides.slackMs);
  const daemons = compareDaemons(
    commonPart(simulated, real),
    commonPart(real, simulated),
    scenario,
    registry,
  );
  const { differences, ranges } = await measures();
  return {
    ...stepComparison,
    differences: [...inSteps, ...moments, ...daemons, ...differences],
    ranges,
  };
}

/**
 * Drops the steps that `other` did not reach, since a failed `always` or `never` check can end the two runs at
 * different steps.
 */
function commonPart(outcome: ComparedOutcome, other: ComparedOutcome): ComparedOutcome {
  if (!outcome.failure?.monitor) return outcome;
  return { ...outcome, steps: outcome.steps.slice(0, other.steps.length) };
}

/** Whether a slow machine explains a difference: the real side took longer, or missed a time limit. */
export function isExplainedBySlowMachine({ isLate = false }: OutcomeDifference): boolean {
  return isLate;
}

/** A saved outcome may have lost steps, and would then agree with whatever the simulation does in them. */
function missingSteps(simulated: ComparedOutcome, real: ComparedOutcome): OutcomeDifference[] {
  const missing = simulated.steps.find(
    ({ path }) => !real.steps.some((step) => step.path === path),
  );
  if (!missing) return [];
  return [
    { step: missing.path, what: 'result', simulated: ['passed'], real: ['has no such step'] },
  ];
}

/** If the results differ, reports that at the step where the first of the two runs failed. */
function compareResults(simulated: ComparedOutcome, real: ComparedOutcome): OutcomeDifference[] {
  if (haveSameResult(simulated, real)) return real.failure ? [] : missingSteps(simulated, real);

  const simulationFailedFirst =
    simulated.failure && (!real.failure || simulated.steps.length <= real.steps.length);
  const step = (simulationFailedFirst ? simulated : real).failure?.step ?? real.steps.at(-1)!.path;

  const messages = ({ failure }: ComparedOutcome) => {
    if (failure?.step === step) return failure.said;
    return failure?.monitor
      ? [`failed later, after step ${failure.step}:`, ...failure.said]
      : ['passed'];
  };

  const isLate = real.failure?.step === step && real.failure.isLate;
  return [
    {
      step,
      what: 'result',
      simulated: messages(simulated),
      real: messages(real),
      ...(isLate && { isLate }),
    },
  ];
}

/**
 * Compares only the final states. Earlier states depend on timing, so the scenario's checks test them.
 *
 * Host names are dropped, since either run may elect another leader. What remains is the number of daemons of each
 * role, and how many of them lead.
 */
function compareDaemons(
  simulated: ComparedOutcome,
  real: ComparedOutcome,
  { cluster }: ScenarioModel,
  registry: Registry,
): OutcomeDifference[] {
  const planned = new Set(cluster.hosts.flatMap(({ roles }) => roles));
  const unsettled = new Set([simulated, real].flatMap(unsettledRoles));
  const daemons = (outcome: ComparedOutcome) =>
    statesAfter(outcome).flatMap((line) => {
      const [, role = '', state = ''] = line.split(' ');
      const standing = registry.roles.get(role)?.definition.standing?.[state];
      const leads = standing === 'leads' && !unsettled.has(role);
      return planned.has(role) ? [leads ? `${state} ${role}` : role] : [];
    });

  const step = simulated.steps.at(-1)!.path;
  return diffLines({ step, what: 'daemons', simulated: daemons(simulated), real: daemons(real) });
}

/** Returns the roles whose state changed just before the run ended, and so may not have settled. */
function unsettledRoles(outcome: ComparedOutcome): string[] {
  const endMs = outcome.steps.at(-1)!.endMs;
  const earlier = outcome.steps.filter((step) => step.endMs < endMs - toleranceMs(0));
  const before = statesAfter(outcome, earlier.length);
  return statesAfter(outcome).flatMap((line) => (before.includes(line) ? [] : line.split(' ')[1]!));
}
