/** The report of `quorate assess --against`, short enough for a comment on a pull request. */

import { compact, groupBy, unique } from '../../../core/base/util/lists.ts';
import {
  type DocumentCheck,
  type Field,
  list,
  type ReportDocument,
  STATUS_MARKS,
  section,
} from '../../../report/document/document.ts';
import { capitalized, joinNames, singleLineValue } from '../../../report/document/wording.ts';
import { verdictWithSubstitutions } from '../../../report/summary/substituted-releases.ts';
import { pluralize } from '../../../report/text/units.ts';
import { describeHarm } from '../../trials/harm.ts';
import { otherHarmsSection } from '../../trials/report.ts';
import { statusOf } from '../../trials/verdict.ts';
import type { Assessment, Row } from '../assessment.ts';
import type { AssessmentComparison, KeyDifference, RowDifference } from '../comparison/against.ts';
import { hasLoss, truthOfOutcome } from '../rows/outcome.ts';
import { describeAcceptance, describeAcceptedRows } from './acceptance.ts';
import { describeLosses, prefixTextsWithRowNames } from './explanations.ts';
import { formatCellOutage, outcomeStatus } from './grid.ts';
import { substitutedReleasesOf } from './releases.ts';
import { allRows } from './verdict.ts';

const MAX_NAMED_ROWS = 3;
const MAX_UNKNOWNS = 2;
const CHANGES: Readonly<Record<RowDifference['change'], string>> = {
  worse: 'worse',
  better: 'better',
  new: 'new',
  gone: 'gone',
  unknown: 'unknown',
  known: 'now known',
};

/**
 * `whole` is the normal report for the new files. Its JSON data is kept, so that it can serve as OLD in a later
 * comparison.
 */
export function comparisonDocument(
  comparison: AssessmentComparison,
  now: Assessment,
  whole: ReportDocument,
): ReportDocument {
  const { old, status, keys = [], rows, undecided, problems, doubts = [], notes } = comparison;
  const table = { head: ['', 'before', 'after'], rows: rows.map(rowFields) };
  const unchanged = allRows(now).filter(
    (row) =>
      truthOfOutcome(row) === false &&
      row.accepted === undefined &&
      !rows.some(({ name }) => name === row.name) &&
      !undecided.includes(row.name),
  );

  const open = allRows(now).filter(
    (row) =>
      undecided.includes(row.name) ||
      rows.some((it) => it.after === row && it.isAcceptable === 'unknown'),
  );
  const unknowns = compact([
    ...doubts.map((text) => `${capitalized(text)}.`),
    ...now.broken.map(({ service, why }) => doubts.length > 0 && `${service}: ${why}.`),
    now.unknownWithoutFault,
    ...(now.unfinishedRuns ?? []),
    ...prefixTextsWithRowNames(open, unknownReasonsOf),
  ]);

  const risks = prefixTextsWithRowNames(allRows(now), (row) => compact([describeAcceptance(row)]));
  const asBefore = groupBy(unchanged, (row) => String(row.harms?.length ?? 0)).map((group) => {
    const harms = [...new Set(group.flatMap(({ harms = [] }) => harms.map(describeHarm)))];
    const names = joinNames(
      group.map(({ name }) => name),
      MAX_NAMED_ROWS,
    );
    return `Still failing: ${names}${harms.length > 0 ? ` (${harms.join('; ')})` : ''}.`;
  });
  const sections = [
    ...section('Changed properties', list(keys.map(keyText))),
    ...section('Changed rows', rows.length > 0 ? [table] : []),
    ...section('New problems', list(problems.map((text) => `${capitalized(text)}.`))),
    ...section('Unknowns', list(unknowns)),
    ...section('Accepted risks', list(risks)),
    ...section('What still fails', list(asBefore), 'details'),
    ...otherHarmsSection(now.otherHarms?.filter(({ fails }) => fails)),
    ...section('Notes', list(notes)),
  ];

  const failure = (message: string) => ({ message, blocks: [] });
  const checks = [
    {
      name: 'the comparison is complete',
      failure: doubts.length > 0 ? failure(`${capitalized(doubts.join('; '))}.`) : undefined,
    },
    ...problems.map((text) => ({ name: 'no new problem', failure: failure(text) })),
    ...allRows(now).map((row): DocumentCheck => {
      const { name } = row;
      if (undecided.includes(name))
        return { name, failure: failure(unknownReasonsOf(row).join(' ')) };
      const worse = rows.find((it) => it.after === row && it.isAcceptable !== true);
      if (!worse) return { name, skipped: row.accepted && describeAcceptance(row) };
      const [, before, after] = rowFields(worse);
      return { name, failure: failure(`${before!.text} → ${after!.text}`) };
    }),
  ];

  return {
    ...whole,
    status,
    verdict: verdictWithSubstitutions(verdictOf(comparison, now), substitutedReleasesOf(now)),
    scope: `Compared with \`${old}\`, using the same seeds. To pass, everything the change can affect must be measured, no row may start failing beyond an accepted risk, and no failing row may get clearly worse.`,
    scores: [],
    sections,
    brief: { details: [], summary: sections },
    checks,
    json: { ...whole.json, data: { ...now, against: comparison } },
  };
}

function verdictOf(
  { keys, rows, undecided, problems, doubts = [], notes }: AssessmentComparison,
  now: Assessment,
): string {
  const counts = groupBy(rows, ({ change }) => change).map(
    (group) =>
      `${pluralize(group.length, 'row')} ${group.length === 1 ? 'is' : 'are'} ${CHANGES[group[0]!.change]}`,
  );
  const open =
    undecided.length > 0 && `${pluralize(undecided.length, 'row')} unknown both before and after`;

  // Abbreviate, since the report lists all unknowns above the verdict.
  const first =
    doubts.length > MAX_UNKNOWNS ? [doubts[0], `${doubts.length - 1} more unknowns`] : doubts;
  const found = compact([...problems, ...first, ...counts, open]).join('; ');
  const same = keys?.length
    ? `no row differs, with ${pluralize(keys.length, 'changed setting')}`
    : notes.length > 0
      ? 'the results are unchanged, but see the notes'
      : 'the properties and results are unchanged';
  return compact([found || same, describeAcceptedRows(now.rows)]).join('; ');
}

function unknownReasonsOf({ cells }: Row): string[] {
  const texts = cells.flatMap(({ unknown }) => unknown ?? []);
  if (texts.length > 0) return texts;
  return cells.some(({ needsOperator }) => needsOperator)
    ? ['Its outage lasts longer than the runs, so it may have grown. Try a longer `--wait`.']
    : ['It was not measured on one side.'];
}

function keyText({ setting, before, after }: KeyDifference): string {
  const shown = (value?: string) =>
    value === undefined ? 'not set' : `\`${singleLineValue(value)}\``;
  return `\`${setting}\`: ${shown(before)} → ${shown(after)}`;
}

function rowFields({ name, change, isAcceptable, before, after }: RowDifference): Field[] {
  // Show the services whose figure changed.
  const differs = (service: string) =>
    new Set([before, after].map((row) => figureOf(row, service))).size > 1;
  const services = unique(
    [before, after].flatMap((row) => row?.cells.map(({ service }) => service) ?? []),
  );

  const side = (row: Row | undefined): Field => {
    if (!row) return { text: '–', tone: 'quiet' };
    const figures = services
      .filter(differs)
      .map((service) => `${service} ${figureOf(row, service) ?? 'not run'}`);
    return { text: `${STATUS_MARKS[outcomeStatus(row)]} ${figures.join(', ')}`.trim() };
  };

  const tone = ({ pass: undefined, fail: 'bad', unknown: 'unknown' } as const)[
    statusOf(isAcceptable)
  ];
  const reason = isAcceptable !== true && (after?.problems[0] ?? after?.singlePoints[0]);
  const needsLength = isAcceptable !== true && after?.accepted !== undefined;
  const note = compact([
    before && after && before.name !== name && `before: ${before.name}`,
    reason,
    after?.accepted !== undefined &&
      (needsLength ? 'its accepted risk needs a `limit` that covers this' : 'an accepted risk'),
  ]).join('; ');

  return [
    { text: `${CHANGES[change]}: ${name}`, tone, note: note || undefined, isNoteNeeded: true },
    side(before),
    side(after),
  ];
}

function figureOf(row: Row | undefined, service: string): string | undefined {
  const cell = row?.cells.find((it) => it.service === service);
  return (
    cell &&
    `${formatCellOutage(cell)}${hasLoss(cell) ? ` (${describeLosses(cell, row!).join(', ')})` : ''}`
  );
}
