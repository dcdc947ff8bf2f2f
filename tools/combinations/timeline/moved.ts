/** The law `moved`: moving steps into a group, a shared file or a one-round loop changes neither the verdict nor the notes. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import type { Dice } from '../draw/dice.ts';
import type { YamlMap } from '../draw/model.ts';
import { BOUND_HOST } from '../draw/selectors.ts';
import { drawSteps, failedStep, type Subject } from './subject.ts';

export async function tryMoved(dice: Dice, subject: Subject): Promise<string | undefined> {
  const steps = drawSteps(dice.part('steps'), subject);
  const from = dice.int(0, steps.length - 1);
  const moved = steps.slice(from, dice.int(from + 1, steps.length));
  const wrapper = drawWrapper(dice, subject, moved);
  const before = await subject.run('inline', steps);
  const after = await subject.run('moved', steps.toSpliced(from, moved.length, wrapper));
  const [expected, actual] = [before, after].map(summarize);
  return expected === actual ? undefined : `inline: ${expected}; moved: ${actual}`;
}

function drawWrapper(dice: Dice, subject: Subject, steps: readonly YamlMap[]): YamlMap {
  // A shared file does not see the names of the scenario.
  const usesName = JSON.stringify(steps).includes(`"${BOUND_HOST}"`);
  if (!usesName && dice.chance(40)) return { use: subject.share(steps) };
  return { ...dice.pick<YamlMap>([{}, { repeat: 1 }, { each: { round: [1] } }]), steps };
}

function summarize(run: ScenarioResult): string {
  const verdict = run.failure
    ? `${run.failure.by} fails ${failedStep(run) ?? 'the run'}`
    : 'passes';
  const notes = run.vacuous.map(({ code, effect, check }) => `${code} ${effect} ${check}`);
  return [verdict, ...notes.sort()].join(', ');
}
