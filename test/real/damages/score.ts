/**
 * Reads the outcome of a scenario with many damages. Each damage is a group of steps that print `yes` or
 * `no` and do not fail. The first answer says whether the cluster was sound before the damage.
 */

import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { ComparedOutcome } from '../../../features/compare/outcome.ts';

export interface Score {
  readonly damage: string;
  readonly score: 'both pass' | 'both fail' | 'false green' | 'false red' | 'not compared';
  readonly simulated: readonly string[];
  readonly real: readonly string[];
}

export function scoresOf(
  scenario: ScenarioModel,
  simulated: ComparedOutcome,
  real: ComparedOutcome,
): Score[] {
  return scenario.timeline.flatMap((step, at) => {
    if (step.verb !== 'steps') return [];
    const [ours, theirs] = [linesOf(simulated, at + 1), linesOf(real, at + 1)];
    return { damage: step.name!, score: scoreOf(ours, theirs), simulated: ours, real: theirs };
  });
}

function linesOf({ steps }: ComparedOutcome, group: number): string[] {
  const own = steps.filter(({ path }) => path.startsWith(`${group}.`));
  return own.flatMap(({ commands = [] }) => commands.flatMap(({ stdout = [] }) => stdout));
}

/** The first answer that differs decides: what follows it has other causes on each side. */
function scoreOf(simulated: readonly string[], real: readonly string[]): Score['score'] {
  const answers = (lines: readonly string[]) => lines.filter((line) => /^(yes|no)$/.test(line));
  const [ours, theirs] = [answers(simulated), answers(real)];
  if (ours[0] !== 'yes' || theirs[0] !== 'yes' || ours.length !== theirs.length)
    return 'not compared';
  const differing = ours.find((answer, at) => answer !== theirs[at]);
  if (differing) return differing === 'yes' ? 'false green' : 'false red';
  return ours.includes('no') ? 'both fail' : 'both pass';
}
