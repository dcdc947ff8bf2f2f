/** Observes what depends on how a scenario is run, and not on what happened in the run. */

import type { Observation } from '../../base/observation.ts';
import type { ScenarioResult } from '../../result/result.ts';
import { Judge, noteKey } from '../../rules/judge.ts';
import { allSteps, type ScenarioModel, type Step } from '../../scenario/model.ts';
import { monitoredChecks } from '../../scenario/monitors.ts';
import { stepsAfterSetup } from '../../timeline/assertions/step-order.ts';
import type { Action } from '../../timeline/watch/record.ts';
import { withRulings } from './notes-of-file.ts';

/** A single line without `exit` that is, or ends after `||` or `;` with, a plain `true`, `sleep` or `echo`. */
const ALWAYS_SUCCEEDS = /^(?!.*\bexit\b)(.*(\|\||;) *)?(true|sleep [\w.]+|echo [\w .]+)$/;

interface InvocationFacts {
  readonly isSweep: boolean;
  readonly needsChecks: boolean;
  readonly needsUsedWaivers: boolean;
  /** What the steps of a strict run have done to the cluster. */
  readonly actions?: readonly Action[] | undefined;
}

export function withNotesOfInvocation<R extends ScenarioResult>(
  result: R,
  scenario: ScenarioModel,
  { isSweep, needsChecks, needsUsedWaivers, actions = [] }: InvocationFacts,
): R {
  const {
    at,
    seedLimits: [limit],
  } = scenario;
  const judge = new Judge(scenario);

  if (limit) judge.observe({ kind: 'seed-limits', isSweep }, { title: 'over-seeds', at: limit.at });
  if (needsChecks) judge.observe(checksOf(scenario, actions), { title: 'timeline', at });

  const noted = withRulings(result, judge, isSweep);
  return needsUsedWaivers ? withRulings(noted, judgeWaivers(noted, scenario), isSweep) : noted;
}

function judgeWaivers(
  { waived = [] }: ScenarioResult,
  { file, waivers = [] }: ScenarioModel,
): Judge {
  const judge = new Judge({});
  for (const { code, at } of waivers.filter((waiver) => waiver.at.file === file)) {
    const isUsed = waived.some(({ waivedAt }) => noteKey({ at: waivedAt }) === noteKey({ at }));
    judge.observe({ kind: 'waiver', name: code, isUsed }, { title: 'without', at });
  }
  return judge;
}

function checksOf(
  scenario: ScenarioModel,
  actions: readonly Action[],
): Observation<'scenario-checks'> {
  const { timeline, eventually, seedLimits, fails } = scenario;
  const skipped = allSteps(allSteps(timeline).filter(({ skip }) => skip !== undefined));
  const steps = allSteps(timeline).filter((step) => !skipped.includes(step));
  const monitors = [scenario, ...steps.filter((step) => step.verb === 'steps')].flatMap(
    monitoredChecks,
  );

  // A command that stops a daemon is a fault too, unless its own result is checked.
  const stepsById = allSteps(stepsAfterSetup(scenario));
  const disruptions = actions.filter(({ disruptedUs }) => disruptedUs !== undefined);
  const disruptive = new Set(disruptions.map(({ step }) => stepsById[step]));
  const isFault = (step: Step) =>
    step.verb === 'fault' || (step.verb === 'run' && disruptive.has(step) && !canFail(step));

  // Without a fault, this is -1, so the slice below covers all steps.
  const firstFaultIndex = steps.findIndex(isFault);
  // Without a fault, any foreground command shows at least that the cluster has started.
  const isCheck = (step: Step) =>
    canFail(step) || (firstFaultIndex < 0 && step.verb === 'run' && !isBackground(step));
  const finalChecks = allSteps(eventually.flatMap((goal) => goal.steps)).filter(isCheck);

  return {
    kind: 'scenario-checks',
    hasSteps: timeline.length > 0,
    hasCheckAfterFault: steps.slice(firstFaultIndex + 1).some(isCheck),
    hasOtherChecks: Boolean(fails) || monitors.length + finalChecks.length + seedLimits.length > 0,
  };
}

function canFail(step: Step): boolean {
  if (step.verb === 'wait') return 'event' in step.until;
  if (step.verb === 'run') return canCommandFail(step);
  return ['expect', 'type', 'transcript'].includes(step.verb);
}

function isBackground({ text }: Step<'run'>): boolean {
  return /^.*&$/.test(text.trim());
}

function canCommandFail(step: Step<'run'>): boolean {
  const { exit, stdout, stderr, output, took } = step.result;
  if (stdout ?? stderr ?? output ?? took) return true;
  return exit !== 'any' && !isBackground(step) && !ALWAYS_SUCCEEDS.test(step.text.trim());
}
