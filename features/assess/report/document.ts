/** The report of `quorate assess`, as a document. */

import { compact } from '../../../core/base/util/lists.ts';
import {
  type Block,
  type DocumentCheck,
  list,
  type Panel,
  type ReportDocument,
  type Section,
  section,
} from '../../../core/report/document/document.ts';
import {
  capitalized,
  joinNames,
  roundDuration,
  whenAny,
} from '../../../core/report/document/wording.ts';
import { verdictWithSubstitutions } from '../../../core/report/summary/substituted-releases.ts';
import { pluralize } from '../../../core/report/text/units.ts';
import type { LoadedCluster } from '../../../core/scenario/cluster-loader.ts';
import {
  clusterName,
  collectReplayFiles,
  describeBrokenService,
  otherHarmChecks,
  otherHarmsSection,
} from '../../trials/report.ts';
import { sessionsSection } from '../../trials/sessions.ts';
import type { UserCluster } from '../../trials/target.ts';
import { guessedDaemons } from '../../trials/target.ts';
import type { BrokenService } from '../../trials/working-services.ts';
import { missingFailures } from '../account.ts';
import type { AssessResult } from '../assess.ts';
import type { Assessment, FailureTable, Row } from '../assessment.ts';
import { ASSESSMENT_SCHEMA } from '../assessment.ts';
import { describeAcceptance } from './acceptance.ts';
import { accountSection, allFilesSection, describeUntried } from './account.ts';
import { adviceSections, beforeAndAfterSection, briefAdvice, describeFixes } from './changes.ts';
import {
  type ExplainOptions,
  explainCells,
  groupByCause,
  prefixTextsWithRowNames,
  textsWithRowNames,
} from './explanations.ts';
import { briefFailureTable, downDaemonNames, failureTable } from './grid.ts';
import { describeReleases, substitutedReleasesOf } from './releases.ts';
import {
  allRows,
  assessmentScores,
  describeAssessmentScope,
  formatAssessmentVerdict,
  overallStatus,
  risksSection,
  servicesSection,
} from './verdict.ts';

const MAX_NAMED_GUESSES = 6;
const MAX_NAMED_RISK_ROWS = 2;
const MAX_NAMED_NOTE_ROWS = 4;
const TIME_TITLE = 'Where the time went';

/** Builds the report. Scenario paths are relative to the folder `root`. */
export function assessmentDocument(
  { assessment, files }: AssessResult,
  target: UserCluster,
  root: string,
): ReportDocument {
  const { cluster } = target;
  const options = { cluster, limitMs: assessment.limitMs };
  return {
    command: 'assess',
    path: assessment.path,
    name: `Cluster ${clusterName(target)}`,
    status: overallStatus(assessment),
    verdict: verdictWithSubstitutions(
      formatAssessmentVerdict(assessment),
      substitutedReleasesOf(assessment),
    ),
    scope: describeAssessmentScope(assessment),
    scores: assessmentScores(assessment),
    sections: sectionsOf(assessment, options),
    brief: briefOf(assessment, { ...options, isBrief: true }),
    checks: checksOf(assessment, options),
    json: { schema: ASSESSMENT_SCHEMA, data: assessment, keepsUndefined: true },
    replays: async () => collectReplayFiles(files, cluster, root),
  };
}

/** The failing rows and their causes, which are shown while the changes are searched for. */
export function earlySections(table: FailureTable, cluster: LoadedCluster): Section[] {
  const { rows, limitMs } = table;
  return [
    ...section(TIME_TITLE, explainRows(rows, { cluster, limitMs, isBrief: true })),
    ...section('Single failures, before any change', [briefFailureTable(table)]),
  ];
}

function sectionsOf(assessment: Assessment, options: ExplainOptions): Section[] {
  const { withoutFault, waitMs, warnings, assumptions } = assessment;
  const rows = allRows(assessment);
  const legend = `Each figure is the longest wait of any client, file or region, shown as a range if runs differed. \`>\` means that it was still waiting after ${roundDuration(waitMs)}.${rows.some(({ cells }) => cells.some(({ unknown }) => unknown)) ? ' A figure marked `?` is valid only under the stated assumption.' : ''}`;
  const changed = rows.flatMap(({ after, ...row }) =>
    after ? { name: row.name, alike: row.alike, singlePoints: [], ...after } : [],
  );
  const similar = groupByCause(rows)
    .flatMap((group) => (group[0]!.cell.unknown ? [] : group.slice(1)))
    .map((failed) => explainCells([failed], options));
  const table = withoutFault ? [failureTable(rows, assessment), { text: legend }] : [];
  const changedTable = changed.length > 0 ? [failureTable(changed, assessment)] : [];
  return [
    ...accountSection(assessment),
    ...risksSection(assessment),
    ...assessment.broken.flatMap((broken) =>
      section(brokenTitle(broken), describeBrokenService(broken)),
    ),
    ...section('Failures by service', table),
    ...beforeAndAfterSection(assessment),
    ...limitReasonsSection(assessment),
    ...sessionsSection(rows),
    ...otherHarmsSection(assessment.otherHarms),
    ...section('Releases', list(describeReleases(assessment))),
    ...knownBugsSection(assessment),
    ...singlePointsSection(rows),
    ...section(TIME_TITLE, explainRows(rows, options), 'details'),
    ...unknownSection(assessment),
    ...problemsSection(rows),
    ...adviceSections(assessment),
    ...section('Warnings', list(warnings), 'details'),
    ...section('Assumed', list(assumptions), 'details'),
    ...allFilesSection(assessment.account),
    ...section(
      'Properties with no effect in the simulation',
      ignoredKeyBlocks(assessment),
      'appendix',
    ),
    ...section('Notes on the runs', list(notesWithRowNames(rows)), 'appendix'),
    ...section('Other outages with the same causes', similar, 'appendix'),
    ...section('All services with the changes', changedTable, 'appendix'),
  ];
}

function briefOf(assessment: Assessment, options: ExplainOptions): ReportDocument['brief'] {
  const { hosts, broken, warnings, assumptions, ignoredKeys } = assessment;
  const rows = allRows(assessment);
  const advice = briefAdvice(assessment);
  const table = briefFailureTable(assessment);
  const passing = assessment.rows.filter(
    ({ holds, after }) => holds && after?.holds !== false,
  ).length;
  const others = pluralize(passing, table.rows.length > 0 ? 'other failure' : 'failure');
  const isPartial = assessment.notRun?.length || broken.length > 0;
  const survivors = isPartial ? joinNames(assessment.services) : '✓ The cluster';
  const guesses = guessedDaemons(hosts);
  const ignored = ignoredKeys.ofRecovery.length > 0 ? ignoredKeyBlocks(assessment) : [];
  const results = compact<Block>([
    table.rows.length > 0 && table,
    passing > 0 && { text: `${survivors} survived ${others}; \`-v\` shows all rows` },
  ]);
  const guessed = guesses.length > 0 ? [`Guessed: ${joinNames(guesses, MAX_NAMED_GUESSES)}.`] : [];
  return {
    details: [
      ...accountSection(assessment),
      ...section('Single failures', results),
      ...broken.flatMap((service) => section(brokenTitle(service), describeBrokenService(service))),
      ...section(TIME_TITLE, explainRows(rows, options)),
      ...unknownSection(assessment),
      ...problemsSection(rows),
      ...otherHarmsSection(assessment.otherHarms),
      ...advice.details,
      ...knownBugsSection(assessment),
      ...section('Assumed', list([...assumptions, ...guessed])),
      ...section('Properties with no effect in the simulation', ignored),
      ...limitReasonsSection(assessment),
      ...section('Warnings', list(warnings)),
      ...section('Notes on the runs', list(notesWithRowNames(rows))),
    ],
    summary: [
      ...section('Releases', list(describeReleases(assessment))),
      ...sessionsSection(rows),
      ...servicesSection(assessment),
      ...singlePointsSection(rows),
      ...advice.summary,
    ],
  };
}

function checksOf(assessment: Assessment, options: ExplainOptions): DocumentCheck[] {
  const { broken, withoutFault, rows, interrupted } = assessment;
  const ofRow = (row: Row): DocumentCheck => {
    if (row.holds) return { name: row.name };
    if (row.accepted !== undefined) return { name: row.name, skipped: describeAcceptance(row) };
    const panels = groupByCause([row]).map((group) => explainCells(group, options));
    const outages = panels.map(({ heading, figure }) => `${heading}: ${figure!.text}`);
    const message = [...outages, ...row.problems].join('; ') || row.name;
    const rest = list(compact([...row.problems, ...notesOf(row), describeFixes(row, assessment)]));
    return { name: row.name, failure: { message, blocks: [...panels, ...rest] } };
  };
  const stopped = { message: 'The run was interrupted.', blocks: [] };
  return [
    ...broken.map((service) => ({
      name: `${service.service} works without a fault`,
      failure: { message: service.why, blocks: describeBrokenService(service) },
    })),
    ...[withoutFault ?? [], rows].flat().map(ofRow),
    ...missingFailures(assessment.account).map((missing) => ({
      name: `${missing.what} is tested`,
      failure: { message: describeUntried(missing), blocks: [] },
    })),
    ...otherHarmChecks(assessment.otherHarms),
    ...(assessment.unfinishedRuns ?? []).map((message) => ({
      name: 'all runs finish normally',
      failure: { message, blocks: [] },
    })),
    ...(interrupted ? [{ name: 'all failures are tested', failure: stopped }] : []),
  ];
}

function explainRows(rows: readonly Row[], options: ExplainOptions): Panel[] {
  const known = groupByCause(rows).filter(([first]) => !first!.cell.unknown);
  return known.map((group) => explainCells(group, options));
}

function unknownSection(assessment: Assessment): Section[] {
  const texts = prefixTextsWithRowNames(allRows(assessment), ({ cells }) =>
    cells.flatMap(({ unknown }) => (unknown ? capitalized(unknown) : [])),
  );
  return section(
    'Unknowns',
    list([
      ...(assessment.unfinishedRuns ?? []),
      ...missingFailures(assessment.account).map(describeUntried),
      ...texts,
    ]),
    'details',
  );
}

function limitReasonsSection({ limitReasons = [] }: Assessment): Section[] {
  const texts = limitReasons.map(
    ({ service, limitMs, reason }) =>
      `${roundDuration(limitMs)}${service ? ` for ${service}` : ''}: ${reason}`,
  );
  return section('Your limits', list(texts));
}

function singlePointsSection(rows: readonly Row[]): Section[] {
  const points = new Set(rows.flatMap(({ singlePoints }) => singlePoints));
  return section('Single points of failure', list([...points]));
}

function knownBugsSection({ risks = [] }: Assessment): Section[] {
  const texts = risks.map(
    ({ bug, service, what, rows }) =>
      `${bug} can affect ${service} ${whenAny(rows, MAX_NAMED_RISK_ROWS)}: ${what}.`,
  );
  return section(
    'Risks: known bugs that cause no data loss and have no configuration fix',
    list(texts),
  );
}

function problemsSection(rows: readonly Row[]): Section[] {
  const problems = prefixTextsWithRowNames(rows, (row) => row.problems);
  return section('Other problems', list(problems), 'details');
}

function notesOf(row: Row): readonly string[] {
  const down = downDaemonNames(row);
  return down.length > 0
    ? [`An operator must restart ${joinNames(down)}.`, ...row.notes]
    : row.notes;
}

function notesWithRowNames(rows: readonly Row[]): string[] {
  return textsWithRowNames(rows, notesOf).map(
    ({ text, names }) => `${text} This was seen ${whenAny(names, MAX_NAMED_NOTE_ROWS)}.`,
  );
}

function brokenTitle({ service, isNotSimulated }: BrokenService): string {
  return `${service} ${isNotSimulated ? 'could not be simulated' : 'fails even without a fault'}`;
}

function ignoredKeyBlocks({ ignoredKeys: { ofRecovery, harmless } }: Assessment): Block[] {
  const keys = ofRecovery.map(({ key, file, line }) => `\`${key}\` (${file}:${line})`);
  const others = `${pluralize(harmless, keys.length > 0 ? 'other setting' : 'setting')} with no effect in the simulation ${harmless === 1 ? 'is' : 'are'} harmless.`;
  const intro = 'These may affect recovery, so the real cluster may behave differently:';
  return compact([
    keys.length > 0 && { text: intro },
    ...list(keys),
    harmless > 0 && { text: others },
  ]);
}
