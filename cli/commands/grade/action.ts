/** Implements `quorate grade`: finds the answers, grades each, and writes the results. */

import { isUtf8 } from 'node:buffer';
import { lstatSync, readdirSync, statSync } from 'node:fs';
import { basename, resolve, sep } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { registerInputFile } from '../../../core/base/output/inputs.ts';
import { openOutput } from '../../../core/base/output/outputs.ts';
import { compact, unique } from '../../../core/base/util/lists.ts';
import { exerciseName } from '../../../features/interactive/exercise/answer.ts';
import { GRADING_CPU_LIMIT_MS } from '../../../features/interactive/exercise/cpu-limit.ts';
import { type ExerciseModel, gradeSteps } from '../../../features/interactive/exercise/grade.ts';
import { goalNames, sum } from '../../../features/interactive/exercise/tutor.ts';
import { stripControlChars } from '../../../features/interactive/shell/shell-io.ts';
import { defaultJobs, inlineSize } from '../../../features/run/pool/default-jobs.ts';
import { OrderedScheduler } from '../../../features/run/pool/ordered-scheduler.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { USAGE_EXIT } from '../../../report/exit-code.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { Style } from '../../../report/text/style.ts';
import { pluralize } from '../../../report/text/units.ts';
import type { GradedAnswer } from '../../../report/web/embedded.ts';
import { findExerciseFile } from '../../exercises/find-exercises.ts';
import {
  createPoolRunner,
  type ExerciseSet,
  openExercises,
} from '../../exercises/open-exercise.ts';
import { CommandOutput } from '../../output/command-output.ts';
import type { SharedFlags } from '../command.ts';
import { type AnswerFile, gradeAnswer } from './grade-answer.ts';
import { exerciseOfAnswer, gradesCsv, gradesPage, maxPoints, studentTotals } from './grades.ts';

export interface GradeFlags extends SharedFlags {
  readonly csv?: string;
  readonly html?: string;
  readonly jobs?: number;
  /** In microseconds. */
  readonly timeout?: number;
}

/** Matches hidden files, and the metadata files that macOS and Windows add to folders and archives. */
const JUNK_FILES = /^(\..*|__MACOSX|Thumbs\.db|desktop\.ini)$/i;
const byName = new Intl.Collator('en', { numeric: true });

/** @throws QuorateError */
export async function gradeCommand(
  name: string,
  target: string,
  flags: GradeFlags,
): Promise<number> {
  const output = new CommandOutput(flags.color);
  const exerciseSet = await openExercises(findExerciseFile(name), output);
  if (!exerciseSet) return USAGE_EXIT;

  const { exercises } = exerciseSet;
  // Earlier CSV and HTML results may be in the answers' folder, and must not be graded.
  const earlierResults = compact([flags.csv, flags.html]);
  const files = answersIn(target, [...earlierResults, ...exercises[0].loaded.sources.keys()]);
  for (const { path } of files) registerInputFile(path);

  const writeCsv = flags.csv === undefined ? undefined : openOutput(flags.csv);
  const writeHtml = flags.html === undefined ? undefined : openOutput(flags.html, 'markup');
  const graded = await gradeFiles(files, exerciseSet, flags, output);

  writeCsv?.(gradesCsv(exerciseSet, graded));
  writeHtml?.(await gradesPage(exerciseSet, graded));
  output.print(formatTotals(exerciseSet, graded));
  return 0;
}

/** Prints each grade as soon as it is known, and then the warnings about the exercises. */
async function gradeFiles(
  files: readonly AnswerFile[],
  exerciseSet: ExerciseSet,
  flags: GradeFlags,
  output: CommandOutput,
): Promise<GradedAnswer[]> {
  const { exercises } = exerciseSet;
  const sizes = exercises.map(({ scenario }) => inlineSize(scenario.cluster));
  const maxJobs = files.length;
  const jobs = Math.min(maxJobs, flags.jobs ?? defaultJobs({ sizes, maxJobs }));
  const timeoutMs = flags.timeout === undefined ? GRADING_CPU_LIMIT_MS : flags.timeout / 1_000;
  await using pool = new RunPool(jobs, 'inline');

  const graded: GradedAnswer[] = [];
  const begin = (at: number) => gradeAnswer(files[at]!, { exercises, pool, timeoutMs });
  const scheduler = new OrderedScheduler({ count: files.length, jobs, begin });
  for (const at of files.keys()) {
    const { name, steps, ...grade } = await scheduler.take(at)!.report;
    const mask = new SecretMask(exercises[0].loaded.sources, steps);
    graded.push({ name, ...mask.inData(grade), steps });
    output.print([formatGrade(graded[at]!, exerciseSet, output.style)]);
  }

  for (const exercise of answeredExercises(exerciseSet, graded))
    output.print(await unearnedPointsWarnings(exercise, pool, output.style));
  return graded;
}

function answeredExercises(
  { exercises }: ExerciseSet,
  graded: readonly GradedAnswer[],
): ExerciseModel[] {
  const scenarios = unique(graded.flatMap((answer) => exerciseOfAnswer(answer, exercises) ?? []));
  return scenarios.map((scenario) => exercises.find((exercise) => exercise.scenario === scenario)!);
}

function formatTotals(exerciseSet: ExerciseSet, graded: readonly GradedAnswer[]): string[] {
  const lines = [''];
  if (exerciseSet.course) {
    lines.push('Points of each student:');
    for (const { student, points, possible } of studentTotals(exerciseSet, graded))
      lines.push(`  ${points}/${possible}  ${singleLine(student)}`);
    lines.push('');
  }

  const toReview = graded.filter(({ review }) => review !== '').length;
  if (toReview > 0) lines.push(`For your review: ${pluralize(toReview, 'answer')}, marked with ?.`);

  const solved = graded.filter((answer) => answer.solved).length;
  lines.push(`Solved: ${solved} of ${pluralize(graded.length, 'answer')}.`);
  return lines;
}

/** Grades the empty answer, which must get no point. */
async function unearnedPointsWarnings(exercise: ExerciseModel, pool: RunPool, style: Style) {
  const { scenario } = exercise;
  const { points } = await gradeSteps(
    exercise,
    [],
    createPoolRunner(pool, scenario, scenario.seed),
  );
  return goalNames(scenario, 'en').flatMap((goal, at) =>
    points[at]
      ? `${style.yellow('warning')}  ${scenario.file}: an empty answer gets the points of the goal "${goal}"`
      : [],
  );
}

/** Lists all answers below a folder, except the `excluded` files. @throws QuorateError */
function answersIn(target: string, excluded: readonly string[]): AnswerFile[] {
  const status = statSync(target, { throwIfNoEntry: false });
  if (!status) throw new QuorateError('input/no-such-file', { path: target });
  const path = Buffer.from(target);
  if (!status.isDirectory()) return [{ name: basename(target), path }];
  const skipped = new Set(excluded.map((file) => resolve(file)));
  const files = filesBelow(path)
    .filter(({ name }) => !skipped.has(resolve(target, name)))
    .sort((a, b) => byName.compare(a.name, b.name));
  if (files.length === 0) throw new QuorateError('exercise/no-answers', { path: target });
  return files;
}

/** Lists files recursively, without following links. Includes empty folders, as some systems create one per student. */
function filesBelow(directory: Buffer): AnswerFile[] {
  return readdirSync(directory, { encoding: 'buffer' }).flatMap((bytes) => {
    const name = String(bytes);
    if (JUNK_FILES.test(name)) return [];
    // Garbled names would make the students indistinguishable.
    if (!isUtf8(bytes))
      throw new QuorateError('exercise/name-encoding', { path: String(directory), name });

    const path = Buffer.concat([directory, Buffer.from(sep), bytes]);
    const below = lstatSync(path).isDirectory() ? filesBelow(path) : [];
    if (below.length === 0) return { name, path };
    return below.map((file) => ({ ...file, name: `${name}/${file.name}` }));
  });
}

const singleLine = (text: string) => stripControlChars(text).replaceAll('\n', ' ');

function formatGrade(
  answer: GradedAnswer,
  { exercises, course }: ExerciseSet,
  style: Style,
): string {
  const { name, points, note, review } = answer;
  const scenario = exerciseOfAnswer(answer, exercises);
  const columns = [
    `${gradeSign(answer, style)} ${sum(points)}/${scenario ? maxPoints(scenario) : 0}`,
    singleLine(name),
    course && scenario && exerciseName(scenario.file),
    review && style.yellow(singleLine(review)),
    note && style.dim(singleLine(note)),
  ];
  return columns.filter(Boolean).join('  ');
}

function gradeSign({ solved, review }: GradedAnswer, style: Style): string {
  if (solved) return style.green('✓');
  return review ? style.yellow('?') : style.red('✗');
}
