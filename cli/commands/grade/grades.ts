/** Formats the grades of an exercise or a course as CSV and as an HTML page. */

import { english, msg, render } from '../../../core/base/errors/message.ts';
import { groupBy } from '../../../core/base/util/lists.ts';
import { pluginNames } from '../../../core/plugin/loading/registry.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { exerciseName } from '../../../features/interactive/exercise/answer.ts';
import { goalNames, sum } from '../../../features/interactive/exercise/tutor.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { redactForPage } from '../../../report/redaction/sources.ts';
import { element } from '../../../report/text/xml.ts';
import type { GradedAnswer, Grades } from '../../../report/web/embedded.ts';
import { collectUserPlugins } from '../../../report/web/own-plugins.ts';
import { buildWebPage } from '../../../report/web/page.ts';
import type { ExerciseSet } from '../../exercises/open-exercise.ts';
import { studentNameFromPath } from './assign.ts';
import { exerciseLocation } from './grade-answer.ts';

// Positions in the rows of `tableOf`.
const ANSWER_COLUMN = 0;
const STUDENT_COLUMN = 2;

const NOT_PRINTABLE_ASCII = /[^\n -~]/;
const NEEDS_CSV_QUOTES = /[",;\t\r\n]/;

/** Makes Excel read the CSV as UTF-8 instead of the system code page. */
const BYTE_ORDER_MARK = '\ufeff';

/** Matches the start of a spreadsheet formula, including the full-width signs that Excel accepts in CJK locales. */
const FORMULA = /^\s*[=+@＝＋＠－-]/;
/** Names that a spreadsheet would convert to a number, date or boolean: `007`, `May-1`, `true`. */
const AUTO_CONVERTED =
  /^(true|false|[\d\s.,:/e%-]*\d[\d\s.,:/e%-]*|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\s./-]*\d+)$/i;

export const maxPoints = ({ eventually }: ScenarioModel): number =>
  sum(eventually.map(({ points }) => points));

/** Builds the table with its header row. Goals without points get no column. */
function tableOf({ exercises, course }: ExerciseSet, answers: readonly GradedAnswer[]): string[][] {
  const [{ scenario }] = exercises;
  const hasPoints = (_: unknown, index: number) => scenario.eventually[index]!.points > 0;
  const titles = course
    ? ['student', 'exercise', 'points', 'possible']
    : [...goalNames(scenario, 'en').filter(hasPoints), 'points'];
  const rows = answers.map((answer) => {
    const { name, solved, points, note, review } = answer;
    const scoreCells = course
      ? courseCells(answer, exercises)
      : [...points.filter(hasPoints), sum(points)];
    return [name, solved, ...scoreCells, note, review].map(String);
  });
  return [['answer', 'solved', ...titles, 'note', 'review'], ...rows];
}

function courseCells(
  answer: GradedAnswer,
  exercises: ExerciseSet['exercises'],
): (string | number)[] {
  const exercise = exerciseOfAnswer(answer, exercises);
  return [
    studentIn(answer),
    exercise ? exerciseName(exercise.file) : '',
    sum(answer.points),
    exercise ? maxPoints(exercise) : '',
  ];
}

export function exerciseOfAnswer(
  { exercise }: GradedAnswer,
  exercises: ExerciseSet['exercises'],
): ScenarioModel | undefined {
  return exercises.find(({ scenario }) => scenario.file === exercise?.file)?.scenario;
}

function studentIn({ name, exercise }: GradedAnswer): string {
  return studentNameFromPath(name, exercise && exerciseName(exercise.file));
}

interface Total {
  readonly student: string;
  readonly points: number;
  readonly possible: number;
}

/** Sums each student's points. If a student answered an exercise several times, the best answer counts. */
export function studentTotals(
  { exercises }: ExerciseSet,
  answers: readonly GradedAnswer[],
): Total[] {
  const possible = sum(exercises.map(({ scenario }) => maxPoints(scenario)));
  return groupBy(answers, studentIn).map((studentAnswers) => {
    const byExercise = groupBy(studentAnswers, ({ exercise }) => exercise?.file ?? '');
    const best = byExercise.map((tries) => Math.max(0, ...tries.map(({ points }) => sum(points))));
    return { student: studentIn(studentAnswers[0]!), points: sum(best), possible };
  });
}

export function gradesCsv(graded: ExerciseSet, answers: readonly GradedAnswer[]): string {
  const isName = (column: number) =>
    column === ANSWER_COLUMN || (graded.course !== undefined && column === STUDENT_COLUMN);
  const lines = tableOf(graded, answers).map(
    (row) => `${row.map((text, column) => cellOf(text, isName(column))).join(',')}\n`,
  );
  const text = lines.join('');
  return NOT_PRINTABLE_ASCII.test(text) ? BYTE_ORDER_MARK + text : text;
}

/** Escapes a CSV cell. A leading `'` keeps a spreadsheet from evaluating or converting a student's text. */
function cellOf(text: string, isName: boolean): string {
  const needsEscape = FORMULA.test(text) || (isName && AUTO_CONVERTED.test(text));
  const escaped = needsEscape ? `'${text}` : text;
  return NEEDS_CSV_QUOTES.test(escaped) ? `"${escaped.replaceAll('"', '""')}"` : escaped;
}

export function gradesPage(
  graded: ExerciseSet,
  unmaskedAnswers: readonly GradedAnswer[],
): Promise<string> {
  const { exercises, course } = graded;
  const [{ scenario, loaded }] = exercises;
  const mask = new SecretMask(
    loaded.sources,
    loaded.scenarios,
    unmaskedAnswers.map(({ steps }) => steps),
  );
  const answers = unmaskedAnswers.map((answer) => ({
    ...answer,
    steps: mask.inReplayedSteps(answer.steps),
  }));
  const title = msg`[grades] Grades: ${course?.en.title ?? scenario.name}`;

  const table = tableOf(graded, answers);
  const totalRows = studentTotals(graded, answers).map(({ student, points, possible }) =>
    [student, points, possible].map(String),
  );
  const grades: Grades = course
    ? {
        exercise: undefined,
        table,
        answers,
        totals: [['student', 'points', 'possible'], ...totalRows],
      }
    : { exercise: exerciseLocation(exercises[0]), table, answers };
  const folder = process.cwd();
  const tables = [table, ...(grades.totals ? [grades.totals] : [])].map(tableElement);
  const { files, isChanged: isReduced } = redactForPage(loaded, mask);

  return buildWebPage({
    embedded: {
      mode: 'site',
      ...render({ title }),
      files: Object.fromEntries(files),
      isReduced,
      runs: [],
      grades,
    },
    plugins: pluginNames(loaded.registries.values()),
    ownPlugins: collectUserPlugins(loaded.registries.keys(), folder),
    mask,
    folder,
    still: [element('h1', {}, english(title)), ...tables],
  });
}

function tableElement(table: Grades['table']) {
  const rows = table.map((row, index) =>
    element('tr', {}, ...row.map((cell) => element(index === 0 ? 'th' : 'td', {}, cell || ' '))),
  );
  return element('table', {}, ...rows);
}
