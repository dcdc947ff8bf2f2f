/** The grades of an exercise as a table for spreadsheets, and as a page. */

import { pluginNames } from '../../../plugin/registry.ts';
import type { GradedAnswer } from '../../../report/web/embedded.ts';
import { ownPluginsOf } from '../../../report/web/own-plugins.ts';
import { webPage } from '../../../report/web/page.ts';
import { element } from '../../../report/xml.ts';
import type { ScenarioModel } from '../../../scenario/model.ts';
import type { LoadedExercise } from '../../exercise/open-exercise.ts';
import { goalNames, sum } from '../../exercise/tutor.ts';

/** Without it, Excel reads UTF-8 in the code page of the system. */
const BYTE_ORDER_MARK = '\ufeff';

/** With Chinese or Japanese input, Excel also computes the wide signs. */
const FORMULA = /^\s*[=+@＝＋＠－-]/;
/** Names of which a spreadsheet makes a number, a date or a truth value: `007`, `May-1`, `true`. */
const NO_TEXT =
  /^(true|false|[\d\s.,:/e%-]*\d[\d\s.,:/e%-]*|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\s./-]*\d+)$/i;

/** The first row has the titles. What is only to be kept has no points, and no column. */
function tableOf(scenario: ScenarioModel, answers: readonly GradedAnswer[]): string[][] {
  const counts = (_: unknown, at: number) => scenario.eventually[at]!.points > 0;
  const rows = answers.map(({ name, solved, points, note }) =>
    [name, solved, ...points.filter(counts), sum(points), note].map(String),
  );
  return [
    ['answer', 'solved', ...goalNames(scenario, 'en').filter(counts), 'points', 'note'],
    ...rows,
  ];
}

export function gradesCsv(scenario: ScenarioModel, answers: readonly GradedAnswer[]): string {
  const lines = tableOf(scenario, answers).map((row) => `${row.map(cellOf).join(',')}\n`);
  const text = lines.join('');
  return /[^\n -~]/.test(text) ? BYTE_ORDER_MARK + text : text;
}

function cellOf(text: string, column: number): string {
  const isActive = FORMULA.test(text) || (column === 0 && NO_TEXT.test(text));
  const kept = isActive ? `'${text}` : text;
  return /[",;\t\r\n]/.test(kept) ? `"${kept.replaceAll('"', '""')}"` : kept;
}

export function gradesPage(
  { scenario, loaded }: LoadedExercise,
  answers: readonly GradedAnswer[],
): Promise<string> {
  const title = `Grades: ${scenario.name}`;
  const table = tableOf(scenario, answers);
  const folder = process.cwd();
  const place = { file: scenario.file, index: loaded.scenarios.indexOf(scenario) };
  const rows = table.map((row, at) =>
    element('tr', {}, ...row.map((cell) => element(at === 0 ? 'th' : 'td', {}, cell || ' '))),
  );
  return webPage({
    embedded: {
      ...{ mode: 'site', title, files: Object.fromEntries(loaded.sources), runs: [] },
      grades: { ...place, table, answers },
    },
    plugins: pluginNames(loaded.registries.values()),
    ownPlugins: ownPluginsOf(loaded.registries.keys(), folder),
    folder,
    still: [element('h1', {}, title), element('table', {}, ...rows)],
  });
}
