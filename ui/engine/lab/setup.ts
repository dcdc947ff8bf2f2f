/** Prepares a lab (an interactive session): its scenario, pauses, tasks, and how it is saved. */

import { isSeq, parseDocument } from 'yaml';
import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { Breakpoints } from '../../../core/runner/modes/interactive-client.ts';
import { type LessonSection, lessonSections } from '../../../core/scenario/lesson.ts';
import type { ClusterModel, ScenarioModel, Step } from '../../../core/scenario/model.ts';
import type { Check } from '../../../core/scenario/step-parts.ts';
import { exerciseBreakpoints as learnerStops } from '../../../features/interactive/exercise/rules.ts';
import {
  createStepLineContext,
  type StepLineContext,
} from '../../../features/interactive/lesson/lines.ts';
import { formatBaseScenario } from '../../../features/interactive/shell/base.ts';
import { AFTER_LAST_STEP, FileSteps } from '../../../features/interactive/shell/file-steps.ts';
import type { TypedStep } from '../../../features/interactive/shell/plain-step.ts';
import { formatSession } from '../../../features/interactive/shell/session-text.ts';
import { maskOfFiles, type SecretMask } from '../../../report/redaction/secret-mask.ts';
import {
  isScenario,
  type LoadedModel,
  loadExtraFile,
  modelForLab,
  type OpenFiles,
} from '../open-files.ts';
import type { LabRequest } from '../protocol.ts';

export interface LabSetup {
  readonly scenario: ScenarioModel;
  readonly registry: Registry;
  readonly seed: number;
  readonly stops: Breakpoints;
  readonly tasks: readonly Check[];
  /** Empty unless the scenario is a lesson. */
  readonly sections: readonly LessonSection[];
  readonly lines: StepLineContext;
  readonly isExercise: boolean;
  /** Built on demand, since that reads all files. */
  mask(): SecretMask;
  /** Renders the typed steps as a scenario, to be saved in the folder of the opened file. */
  toScenarioText(name: string, steps: readonly TypedStep[]): string;
}

export async function prepareLab(chosen: LoadedModel, request: LabRequest): Promise<LabSetup> {
  const { files, model } = await modelForLab(chosen);
  const { seed = files.settings.seeds?.[0] } = request;
  if (!isScenario(model)) return prepareClusterLab(files, model, seed);

  const { exercise } = model;
  const source = files.loaded.sources.get(model.file) ?? '';
  const stops = stopsOf(model, request.at);
  const sections = lessonSections(model.timeline);
  const start = sections[0]?.path;
  const isLesson = start !== undefined && start === stops.path;

  return {
    scenario: model,
    registry: files.loaded.registries.get(model.cluster)!,
    seed: seed ?? model.seed,
    stops,
    tasks: isLesson ? [] : tasksOf(model, stops.path),
    sections: isLesson ? sections : [],
    lines: createStepLineContext(model, files.loaded),
    isExercise: exercise !== undefined,
    mask: () => maskOfFiles(files.loaded),
    toScenarioText: (_, steps) => {
      if (isLesson) return lessonText(source, start, steps);
      const placed = steps.map(({ step, before = AFTER_LAST_STEP }) => ({ step, before }));
      return new FileSteps(model, source).textWith(placed);
    },
  };
}

/** Wraps a cluster in a scenario without steps, as `quorate shell` does. */
async function prepareClusterLab(
  files: OpenFiles,
  { file }: ClusterModel,
  seed: number | undefined,
): Promise<LabSetup> {
  const source = files.loaded.sources.get(file) ?? '';
  const folder = file.slice(0, file.lastIndexOf('/') + 1);
  const choices = { start: undefined, seed };
  const scenarioFile = `${folder}(typed).yaml`;
  const loaded = await loadExtraFile(
    files,
    scenarioFile,
    formatBaseScenario(file, source, choices),
  );
  const scenario = loaded.scenarios[0]!;

  return {
    scenario,
    registry: loaded.registries.get(scenario.cluster)!,
    seed: seed ?? scenario.seed,
    stops: { end: true },
    tasks: [],
    sections: [],
    lines: createStepLineContext(scenario, loaded),
    isExercise: false,
    mask: () => maskOfFiles(files.loaded),
    toScenarioText: (name, steps) => formatSession(folder + name, steps, { file, source, choices }),
  };
}

/** Replaces the sections of a lesson and its `eventually` by the student's steps. */
function lessonText(source: string, start: string, typed: readonly TypedStep[]): string {
  const document = parseDocument(source, { schema: 'failsafe' });
  const timeline = document.get('timeline');
  const steps = typed.map(({ step }) => step);
  if (isSeq(timeline)) timeline.items.splice(Number.parseInt(start, 10) - 1, Infinity, ...steps);
  document.delete('eventually');
  return document.toString({ lineWidth: 0 });
}

/** Returns where the run pauses: before the requested step, at its end, and after a failure. */
function stopsOf(scenario: ScenarioModel, at: LabRequest['at']): Breakpoints {
  // Ignores `at` in an exercise, so that a link cannot skip past the pause before the solution.
  if (scenario.exercise) return learnerStops(scenario);
  return { end: true, failure: true, ...(at && { path: at.stepPath }) };
}

/** Returns the user's tasks: the checks in `eventually` and in the steps after the pause. */
function tasksOf(
  { timeline, eventually, exercise }: ScenarioModel,
  path: string | undefined,
): readonly Check[] {
  if (exercise) return [];
  const finalChecks = eventually.flatMap(({ steps }) => steps).flatMap(checksIn);
  if (path === undefined) return finalChecks;
  // Step paths count from 1, and `parseInt` takes the top-level step: `3.2` gives index 2.
  const remainingChecks = timeline.slice(Number.parseInt(path, 10) - 1).flatMap(checksIn);
  return uniqueBy([...remainingChecks, ...finalChecks], ({ title }) => title);
}

function checksIn(step: Step): readonly Check[] {
  if (step.verb === 'expect') return step.checks;
  return step.verb === 'steps' ? step.steps.flatMap(checksIn) : [];
}
