/** Finds the differences between the simulated and the real run of a scenario. */

import { SECRET_MASK } from '../../../core/base/util/secret-names.ts';
import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { SecretMask } from '../../../core/redaction/secret-mask.ts';
import { loadClusterRegistry } from '../../../core/runner/machines.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { loadRealPluginsFor } from '../plugins.ts';
import { createOutputMask } from './mask.ts';
import { compareMeasures } from './measures.ts';
import {
  type CommandOutcome,
  type ComparedOutcome,
  type ComparedStep,
  type Findings,
  haveSameResult,
  type OutcomeDifference,
  statesAfter,
} from './outcome.ts';
import { SeedSampler, toleranceMs } from './seeds.ts';
import { compareWaits } from './waits.ts';

export interface ComparedRuns {
  readonly simulated: ComparedOutcome;
  readonly real: ComparedOutcome;
  readonly slackMs: number;
  /** Runs the simulation with another seed, to find out whether a difference in timing is due to chance. */
  rerun?(seed: number): Promise<ComparedOutcome>;
}

export async function compareRuns(scenario: ScenarioModel, sides: ComparedRuns): Promise<Findings> {
  const { simulated, real } = sides;
  const registry = await loadClusterRegistry(scenario, IMPORT_SOURCE);
  const mask = createOutputMask(scenario.cluster, await loadRealPluginsFor(registry));
  const ofCommands = simulated.steps.flatMap((step) => {
    const other = real.steps.find(({ path }) => path === step.path);
    if (other?.passed !== step.passed) return [];
    // Only a saved outcome lacks its secrets. Otherwise, a different secret is a difference.
    if (!JSON.stringify(other.commands ?? []).includes(SECRET_MASK))
      return compareCommands(step, other, mask);
    const secrets = new SecretMask(scenario);
    return compareCommands(secrets.inData(step), secrets.inData(other), mask);
  });
  const seeds = new SeedSampler(simulated, scenario.seed, sides.rerun);
  const waits = await compareWaits(seeds, real, sides.slackMs);
  const slowStarts = waits.slowStarts.length > 0 ? waits.slowStarts : undefined;
  const inSteps = [...ofCommands, ...waits.differences];
  const result = compareResults(simulated, real);
  if (result.length > 0) return { differences: [...inSteps, ...result], ranges: [], slowStarts };
  const daemons = compareDaemons(simulated, real, scenario, registry);
  const { differences, ranges } = await compareMeasures(scenario, registry, seeds, real);
  return { differences: [...inSteps, ...daemons, ...differences], ranges, slowStarts };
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

function compareResults(simulated: ComparedOutcome, real: ComparedOutcome): OutcomeDifference[] {
  if (haveSameResult(simulated, real)) return real.failure ? [] : missingSteps(simulated, real);
  const first = simulated.failure && (!real.failure || simulated.steps.length <= real.steps.length);
  const step = (first ? simulated : real).failure?.step ?? real.steps.at(-1)!.path;
  const messages = ({ failure }: ComparedOutcome) =>
    failure?.step === step ? failure.said : ['passed'];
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

function compareCommands(
  step: ComparedStep,
  other: ComparedStep,
  mask: (line: string) => string,
): OutcomeDifference[] {
  const exits = ({ commands = [] }: ComparedStep) => commands.map(({ exit }) => `${exit}`);
  const lines = ({ commands = [] }: ComparedStep) =>
    commands.flatMap((command) => maskedLines(command, mask));
  return (['exit code', 'output'] as const).flatMap((what) => {
    const read = what === 'output' ? lines : exits;
    return diffLines({ step: step.path, what, simulated: read(step), real: read(other) });
  });
}

function maskedLines(command: CommandOutcome, mask: (line: string) => string): string[] {
  return (['stdout', 'stderr'] as const).flatMap((stream) =>
    (command[stream] ?? []).map(mask).flatMap((line) => (line === '' ? [] : `${stream}: ${line}`)),
  );
}

/** Compares only the final states. Earlier states depend on timing, so the scenario's checks test them. */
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

/** Keeps the lines that appear in only one of the two runs. Ignores line order, which depends on thread scheduling. */
function diffLines(whole: OutcomeDifference): OutcomeDifference[] {
  const real = [...whole.real];
  const simulated = whole.simulated.filter((line) => {
    const at = real.indexOf(line);
    if (at >= 0) real.splice(at, 1);
    return at < 0;
  });
  return simulated.length + real.length === 0 ? [] : [{ ...whole, simulated, real }];
}
