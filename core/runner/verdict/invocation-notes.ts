/** The notes that depend on how a scenario is run, and not on what happened in the run. */

import { formatList } from '../../plugin/values/problem.ts';
import { withAddedNotes } from '../../result/released-notes.ts';
import type { ScenarioResult } from '../../result/result.ts';
import { REALISTIC_RESTART_TIME } from '../../scenario/cluster-model.ts';
import { allSteps, type ScenarioModel, type Step } from '../../scenario/model.ts';
import { monitoredChecks } from '../../scenario/monitors.ts';
import { createNote } from '../../scenario/strict.ts';

interface InvocationFacts {
  readonly isSweep: boolean;
  readonly isStrict: boolean;
  readonly unvariedRestarts: readonly string[];
}

export function withNotesOfInvocation<R extends ScenarioResult>(
  result: R,
  scenario: ScenarioModel,
  { isSweep, isStrict, unvariedRestarts }: InvocationFacts,
): R {
  const [limit] = isSweep ? [] : scenario.seedLimits;
  const notes = [
    ...(limit ? [createNote('over-seeds', 'check/one-seed', {}, limit.at)] : []),
    ...(isStrict && checksNothing(scenario)
      ? [createNote('timeline', 'check/no-checks', {}, scenario.at)]
      : []),
    ...(isSweep && unvariedRestarts.length > 0 ? [restartNote(unvariedRestarts, scenario)] : []),
  ].filter(({ code }) => !scenario.silencedNotes?.includes(code));
  return withAddedNotes(result, notes);
}

function restartNote(roles: readonly string[], { at }: ScenarioModel) {
  const ranges = roles.map((role) => `${role}: ${REALISTIC_RESTART_TIME}`).join(', ');
  const facts = { roles: formatList(roles), setting: `restart-times: { ${ranges} }` };
  return createNote('restart-times', 'check/same-restart-times', facts, at);
}

/** Whether the timeline has steps, but nothing is checked from its first fault on. */
function checksNothing(scenario: ScenarioModel): boolean {
  const { timeline, eventually, seedLimits, fails } = scenario;
  const skipped = allSteps(allSteps(timeline).filter(({ skip }) => skip !== undefined));
  const steps = allSteps(timeline).filter((step) => !skipped.includes(step));
  const monitors = [scenario, ...steps.filter((step) => step.verb === 'steps')].flatMap(
    monitoredChecks,
  );
  // Without a fault, this is -1, so the slice below covers all steps.
  const firstFaultIndex = steps.findIndex(({ verb }) => verb === 'fault');
  const finalChecks = allSteps(eventually.flatMap((goal) => goal.steps)).filter(canFail);
  const hasChecksOutsideTimeline =
    fails || monitors.length + finalChecks.length + seedLimits.length > 0;
  return (
    timeline.length > 0 &&
    !hasChecksOutsideTimeline &&
    !steps.slice(firstFaultIndex + 1).some(canFail)
  );
}

function canFail(step: Step): boolean {
  if (step.verb === 'wait') return 'event' in step.until;
  return ['expect', 'run', 'type', 'transcript'].includes(step.verb);
}
