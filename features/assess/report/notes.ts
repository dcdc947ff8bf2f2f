/** The report's unknowns, risks and notes, which its full and short forms share. */

import { compact } from '../../../core/base/util/lists.ts';
import { type Block, list, type Section, section } from '../../../report/document/document.ts';
import {
  capitalized,
  joinNames,
  roundDuration,
  whenAny,
} from '../../../report/document/wording.ts';
import { pluralize } from '../../../report/text/units.ts';
import { describeDoubt } from '../../trials/doubts.ts';
import { describeBrokenService } from '../../trials/report.ts';
import type { BrokenService } from '../../trials/working-services.ts';
import { missingFailures } from '../account.ts';
import type { Assessment, Row } from '../assessment.ts';
import { allRows } from '../rows/outcome.ts';
import { describeUntried } from './account.ts';
import { prefixTextsWithRowNames, textsWithRowNames } from './explanations.ts';
import { downDaemonNames } from './grid.ts';

const MAX_NAMED_RISK_ROWS = 2;
const MAX_NAMED_NOTE_ROWS = 4;

/** Says what a quick or interrupted run left open. */
export function describeUnmeasured({ rows, isQuick }: Assessment): string[] {
  const partial = rows.filter(({ isPartial }) => isPartial).length;
  const parts = compact([
    partial > 0 &&
      `the full outages, worst cases, data loss and need for an operator in ${pluralize(partial, 'failed row')}`,
    isQuick &&
      rows.some(({ holds }) => !holds) &&
      'the effect of unsafe changes and newer releases',
  ]);
  if (parts.length === 0) return [];
  return [
    `Not measured ${isQuick ? 'with `--quick`' : 'before the interruption'}: ${parts.join('; ')}.`,
  ];
}

export function unknownSection(assessment: Assessment): Section[] {
  const texts = prefixTextsWithRowNames(allRows(assessment), ({ cells }) =>
    cells.flatMap(({ unknown }) => (unknown ? capitalized(unknown) : [])),
  );
  return section(
    'Unknowns',
    list([
      ...(assessment.unfinishedRuns ?? []),
      ...(assessment.doubts ?? []).map(describeDoubt),
      ...missingFailures(assessment.account).map(describeUntried),
      ...texts,
    ]),
    'details',
  );
}

export function limitReasonsSection({ limitReasons = [] }: Assessment): Section[] {
  const texts = limitReasons.map(
    ({ service, limitMs, reason }) =>
      `${roundDuration(limitMs)}${service ? ` for ${service}` : ''}: ${reason}`,
  );
  return section('Your limits', list(texts));
}

export function singlePointsSection({ rows, withoutFault, causes = [] }: Assessment): Section[] {
  const points = new Set(
    compact([...rows, withoutFault]).flatMap(({ singlePoints }) => singlePoints),
  );
  const unlistedPoints = [...points].filter(
    (point) => !causes.some(({ why }) => why?.includes(point)),
  );
  return section('Single points of failure', list(unlistedPoints));
}

export function knownBugsSection({ risks = [] }: Assessment): Section[] {
  const texts = risks.map(
    ({ bug, service, what, rows }) =>
      `${bug} can affect ${service} ${whenAny(rows, MAX_NAMED_RISK_ROWS)}: ${what}.`,
  );
  return section(
    'Risks: known bugs that cause no data loss and have no configuration fix',
    list(texts),
  );
}

export function problemsSection(rows: readonly Row[]): Section[] {
  const problems = prefixTextsWithRowNames(rows, (row) => row.problems);
  return section('Other problems', list(problems), 'details');
}

export function notesOf(row: Row): readonly string[] {
  const down = downDaemonNames(row);
  return down.length > 0
    ? [`An operator must restart ${joinNames(down)}.`, ...row.notes]
    : row.notes;
}

export function notesWithRowNames(rows: readonly Row[]): string[] {
  return textsWithRowNames(rows, notesOf).map(
    ({ text, names }) => `${text} This was seen ${whenAny(names, MAX_NAMED_NOTE_ROWS)}.`,
  );
}

export function brokenSections({ broken }: Assessment): Section[] {
  return broken.flatMap((service) => section(brokenTitle(service), describeBrokenService(service)));
}

function brokenTitle({ service, isNotSimulated }: BrokenService): string {
  return `${service} ${isNotSimulated ? 'could not be simulated' : 'fails even without a fault'}`;
}

export function ignoredKeyBlocks({ ignoredKeys: { ofRecovery, harmless } }: Assessment): Block[] {
  const keys = ofRecovery.map(({ key, file, line }) => `\`${key}\` (${file}:${line})`);
  const harmlessSummary = `${pluralize(harmless, keys.length > 0 ? 'other setting' : 'setting')} with no effect in the simulation ${harmless === 1 ? 'is' : 'are'} harmless.`;
  const intro = 'These may affect recovery, so the real cluster may behave differently:';
  return compact([
    keys.length > 0 && { text: intro },
    ...list(keys),
    harmless > 0 && { text: harmlessSummary },
  ]);
}
