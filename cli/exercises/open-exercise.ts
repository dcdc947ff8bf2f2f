/** Loads an exercise or a course for `practise` and `grade`, and runs it in a pool. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { LoadedFiles } from '../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { loadCourse } from '../../features/interactive/course/load-course.ts';
import type { ExerciseModel } from '../../features/interactive/exercise/grade.ts';
import type { InteractiveRunner } from '../../features/interactive/shell/live-options.ts';
import type { RunPool, RunRequest } from '../../features/run/pool/run-pool.ts';
import type { Course } from '../../report/web/embedded.ts';
import type { CommandOutput } from '../output/command-output.ts';

export interface LoadedExercise extends ExerciseModel {
  readonly loaded: LoadedFiles;
}

export interface ExerciseSet {
  /** All exercises of a course, or the first exercise of any other file. */
  readonly exercises: readonly [LoadedExercise, ...LoadedExercise[]];
  readonly course: Course | undefined;
}

/** Prints the problems and returns undefined if the files are invalid. @throws QuorateError exercise/none */
export async function openExercises(
  file: string,
  page: CommandOutput,
): Promise<ExerciseSet | undefined> {
  const { loaded, course } = await loadCourse([file], {});
  if (loaded.problems.length > 0) {
    await page.problems(loaded);
    return undefined;
  }

  const [first, ...others] = firstExercises(loaded, course).map((scenario) => ({
    scenario,
    registry: loaded.registries.get(scenario.cluster)!,
    loaded,
  }));
  if (!first)
    throw new QuorateError(course ? 'exercise/none-in-course' : 'exercise/none', { file });
  return { exercises: [first, ...others], course };
}

/** The first exercise of each lesson or, without a course, the first of all. */
function firstExercises({ scenarios }: LoadedFiles, course: Course | undefined): ScenarioModel[] {
  const exercises = scenarios.filter(({ exercise }) => exercise !== undefined);
  if (!course) return exercises.slice(0, 1);

  const lessonFiles = course.chapters.flatMap(({ lessons }) => lessons.map(({ file }) => file));
  return [...new Set(lessonFiles)].flatMap(
    (lessonFile) => exercises.find(({ file }) => file === lessonFile) ?? [],
  );
}

export function createPoolRunner(
  pool: RunPool,
  scenario: ScenarioModel,
  seed: number,
  overrides: Pick<RunRequest, 'timeoutMs' | 'onStep'> = {},
): InteractiveRunner {
  // With `ofSweep`, an unmet `sometimes` does not fail the run.
  const options = { executor: 'inline', seed, ofSweep: true } as const;
  return (client, signal) => pool.run({ scenario, options, client, signal, ...overrides });
}
