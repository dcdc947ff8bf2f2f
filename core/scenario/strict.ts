/** Notes about checks that proved less than they seem to say, and `--strict`, which fails a run for them. */

import { messageAt, render } from '../base/errors/message.ts';
import type { WarningCode } from '../base/errors/warnings.ts';
import { groupBy } from '../base/util/lists.ts';
import { warning } from '../plugin/values/problem.ts';
import type { Problem } from '../plugin/values/source.ts';
import { blankFailure } from './blank.ts';
import { allSteps, type ScenarioModel, type Step } from './model.ts';
import { watchedChecks } from './monitors.ts';
import type { ScenarioResult, VacuousCheck } from './result.ts';
import { failingLevel, type StrictLevel, strictFlags } from './strict-levels.ts';

/** The notes that one round, cell or seed refutes for all others. */
const EMPTY_CHECK_CODES: readonly string[] = [
  'check/held-before-fault',
  'check/too-soon',
  'check/never-triggered',
  'check/nothing-to-check',
] satisfies WarningCode[];

export function isAboutAllRuns(code: string | undefined): boolean {
  return code !== undefined && EMPTY_CHECK_CODES.includes(code);
}

export function noteKey({ code, at }: Pick<VacuousCheck, 'code' | 'at'>): string {
  return `${code} ${at?.file}:${at?.line}:${at?.column}`;
}

export function toNote(check: string, { code, at, ...problem }: Problem): VacuousCheck {
  const [why, hint] = [messageAt(problem, 'message'), messageAt(problem, 'hint')];
  return render({ check, at, why, code, hint });
}

/** Returns the note that fails at the lower level, or the first if both fail at the same. */
export function moreSevere(first: VacuousCheck, second: VacuousCheck): VacuousCheck {
  return failingLevel(second) < failingLevel(first) ? second : first;
}

/** Judges empty checks over all runs of a file. Their notes go to its last run, unless some run has refuted them. */
export class NotesOfFile {
  private runs: ScenarioResult[] = [];

  /** Must be called in the order of the runs. */
  settle<R extends ScenarioResult>(result: R, isLastOfFile: boolean): R {
    const { runs } = this;
    runs.push(result);
    if (isLastOfFile) this.runs = [];
    if (isLastOfFile && runs.length === 1) return result;
    const own = result.vacuous.filter(({ code }) => !isAboutAllRuns(code));
    // A run that ended early might have refuted them.
    if (!isLastOfFile || runs.some(({ passed }) => !passed)) return { ...result, vacuous: own };
    const exercised = new Set(runs.flatMap((run) => run.exercised ?? []));
    const empty = runs
      .flatMap(({ vacuous }) => vacuous)
      .filter((note) => isAboutAllRuns(note.code) && !exercised.has(noteKey(note)));
    const kept = groupBy(empty, noteKey).map((same) => same.reduce(moreSevere));
    return { ...result, vacuous: [...own, ...kept] };
  }
}

/** Adds the notes that depend on how the scenario is run. */
export function withNotesOfInvocation<R extends ScenarioResult>(
  result: R,
  scenario: ScenarioModel,
  { isSweep, isStrict }: { readonly isSweep: boolean; readonly isStrict: boolean },
): R {
  const [limit] = isSweep ? [] : scenario.seedLimits;
  const notes = [
    ...(limit ? [toNote('over-seeds', warning('check/one-seed', {}, limit.at))] : []),
    ...(isStrict && checksNothing(scenario)
      ? [toNote('timeline', warning('check/no-checks', {}, scenario.at))]
      : []),
  ].filter(({ code }) => !scenario.silencedNotes?.includes(code!));
  return { ...result, vacuous: [...result.vacuous, ...notes] };
}

/** Whether the timeline has steps, but nothing is checked from its first fault on. */
function checksNothing(scenario: ScenarioModel): boolean {
  const { timeline, eventually, seedLimits, fails } = scenario;
  const skipped = allSteps(allSteps(timeline).filter(({ skip }) => skip !== undefined));
  const steps = allSteps(timeline).filter((step) => !skipped.includes(step));
  const watches = [scenario, ...steps.filter((step) => step.verb === 'steps')].flatMap(
    watchedChecks,
  );
  const first = steps.findIndex(({ verb }) => verb === 'fault');
  const finalChecks = allSteps(eventually.flatMap((goal) => goal.steps)).filter(canFail);
  const hasOther = fails || watches.length + finalChecks.length + seedLimits.length > 0;
  return timeline.length > 0 && !hasOther && !steps.slice(first + 1).some(canFail);
}

function canFail(step: Step): boolean {
  if (step.verb === 'wait') return 'event' in step.until;
  return ['expect', 'run', 'type', 'transcript'].includes(step.verb);
}

/** Turns the first note that `counts`, and that fails at this level, into the failure of a run that has passed. */
export function applyStrict<R extends ScenarioResult>(
  result: R,
  level: StrictLevel = 1,
  counts: (code: string) => boolean = () => true,
): R {
  const note = result.vacuous.find((note) => failingLevel(note) <= level && counts(note.code!));
  if (!result.passed || !note?.at) return result;
  const message = `${strictFlags(failingLevel(note)).join(' ')}: ${note.why}`;
  const failure = blankFailure({ kind: 'strict', by: note.code!, message, at: note.at });
  return {
    ...result,
    passed: false,
    failure: { ...failure, atMs: result.virtualTimeMs, cure: note.hint },
  };
}
