/** The report of `quorate assess`, as a document. */

import { compact } from '../../../core/base/util/lists.ts';
import type { LoadedCluster } from '../../../core/scenario/cluster-loader.ts';
import {
  type Block,
  type DocumentCheck,
  list,
  type Panel,
  type ReportDocument,
  type Section,
  section,
} from '../../../report/document/document.ts';
import { roundDuration } from '../../../report/document/wording.ts';
import { verdictWithReleases } from '../../../report/summary/release-remarks.ts';
import { describeDoubt, openDoubts } from '../../trials/doubts.ts';
import {
  clusterName,
  collectReplayFiles,
  describeBrokenService,
  otherHarmChecks,
  otherHarmsSection,
} from '../../trials/report.ts';
import { sessionsSection } from '../../trials/sessions.ts';
import type { UserCluster } from '../../trials/target.ts';
import { missingFailures } from '../account.ts';
import type { AssessResult } from '../assess.ts';
import type { Assessment, FailureTable, Row } from '../assessment.ts';
import { ASSESSMENT_SCHEMA } from '../assessment.ts';
import { allRows } from '../rows/outcome.ts';
import { describeAcceptance } from './acceptance.ts';
import { accountSection, allFilesSection, describeUntried } from './account.ts';
import { briefSections } from './brief.ts';
import { causePanels, causesSection } from './causes.ts';
import { adviceSections, beforeAndAfterSection, describeFixes } from './changes.ts';
import { type ExplainOptions, explainCells, explainRows, groupByCause } from './explanations.ts';
import { findingsSection } from './findings.ts';
import { failureTable, fixedOutcome } from './grid.ts';
import {
  brokenSections,
  describeUnmeasured,
  ignoredKeyBlocks,
  knownBugsSection,
  limitReasonsSection,
  notesOf,
  notesWithRowNames,
  problemsSection,
  singlePointsSection,
  unknownSection,
} from './notes.ts';
import { describeReleases, remarkedReleasesOf } from './releases.ts';
import {
  assessmentScores,
  describeAssessmentScope,
  formatAssessmentVerdict,
  overallStatus,
  risksSection,
} from './verdict.ts';

/** Builds the report. Scenario paths are relative to the directory `root`. */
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
    verdict: verdictWithReleases(
      formatAssessmentVerdict(assessment),
      remarkedReleasesOf(assessment),
    ),
    scope: describeAssessmentScope(assessment),
    scores: assessmentScores(assessment),
    sections: sectionsOf(assessment, options),
    brief: {
      details: briefSections(assessment, { ...options, isBrief: true }, target),
      summary: [],
      isVerdictFirst: true,
    },
    checks: checksOf(assessment, options),
    json: { schema: ASSESSMENT_SCHEMA, data: assessment, keepsUndefined: true },
    replays: async () => collectReplayFiles(files, cluster, root),
  };
}

/** The failing rows and their causes, which are shown while the changes are searched for. */
export function earlySections(table: FailureTable, cluster: LoadedCluster): Section[] {
  return section(
    'Causes so far',
    causePanels(table, { cluster, limitMs: table.limitMs, isBrief: true }),
  );
}

function sectionsOf(assessment: Assessment, options: ExplainOptions): Section[] {
  const { warnings, assumptions } = assessment;
  const rows = allRows(assessment);
  const similar = explainSimilarOutages(rows, options);
  const withAllChanges = retestedTable(assessment, fixedOutcome);
  const withPatchAlone = retestedTable(assessment, ({ after, afterAll }) => afterAll && after);

  return [
    ...findingsSection(assessment),
    ...causesSection(assessment, options),
    ...section('Incomplete results', list(describeUnmeasured(assessment))),
    ...accountSection(assessment),
    ...risksSection(assessment),
    ...brokenSections(assessment),
    ...section('Failures by service', tableWithLegend(assessment)),
    ...beforeAndAfterSection(assessment),
    ...limitReasonsSection(assessment),
    ...sessionsSection(rows),
    ...otherHarmsSection(assessment.otherHarms),
    ...section('Releases', list(describeReleases(assessment))),
    ...knownBugsSection(assessment),
    ...singlePointsSection(assessment),
    ...section('Where the time went', explainRows(rows, options), 'details'),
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
    ...section('All services with the changes', withAllChanges, 'appendix'),
    ...section('All services with the patch alone', withPatchAlone, 'appendix'),
  ];
}

function tableWithLegend(assessment: Assessment): Block[] {
  const { withoutFault, waitMs } = assessment;
  if (!withoutFault) return [];

  const rows = allRows(assessment);
  const cells = rows.flatMap((row) => row.cells);
  const end = cells.some(({ isCutShort }) => isCutShort)
    ? 'when its run was stopped'
    : `after ${roundDuration(waitMs)}`;
  const legend = compact([
    'Each figure is the longest wait of any client, file or region, shown as a range if runs differed.',
    `\`>\` means that it was still waiting ${end}.`,
    cells.some(({ unknown }) => unknown) &&
      'A figure marked `?` is valid only under the stated assumption.',
  ]);

  return [failureTable(rows, assessment), { text: legend.join(' ') }];
}

/** A table of the rows that were run again with changes, if there are any. */
function retestedTable(assessment: Assessment, outcomeOf: (row: Row) => Row['after']): Block[] {
  const rows = allRows(assessment).flatMap((row) => {
    const outcome = outcomeOf(row);
    if (!outcome) return [];

    const isPartial = outcome.cells.some((cell) => cell.isCutShort);
    return { name: row.name, alike: row.alike, singlePoints: [], ...outcome, isPartial };
  });
  return rows.length > 0 ? [failureTable(rows, assessment)] : [];
}

/** Explains all outages of each cause but the longest, which `explainRows` covers. */
function explainSimilarOutages(rows: readonly Row[], options: ExplainOptions): Panel[] {
  return groupByCause(rows)
    .filter(([longest]) => !longest!.cell.unknown)
    .flatMap((group) => group.slice(1))
    .map((failed) => explainCells([failed], options));
}

function checksOf(assessment: Assessment, options: ExplainOptions): DocumentCheck[] {
  const { broken, withoutFault, rows, interrupted } = assessment;

  const stopped = { message: 'The run was interrupted.', blocks: [] };
  return [
    ...broken.map((service) => ({
      name: `${service.service} works without a fault`,
      failure: { message: service.why, blocks: describeBrokenService(service) },
    })),
    ...[withoutFault ?? [], rows].flat().map((row) => rowCheck(row, assessment, options)),
    ...missingFailures(assessment.account).map((missing) => ({
      name: `${missing.what} is tested`,
      failure: { message: describeUntried(missing), blocks: [] },
    })),
    ...otherHarmChecks(assessment.otherHarms),
    ...(assessment.unfinishedRuns ?? []).map((message) => ({
      name: 'all runs finish normally',
      failure: { message, blocks: [] },
    })),
    ...openDoubts(assessment.doubts).map((doubt) => ({
      name: `no run has \`${doubt.code}\``,
      failure: { message: describeDoubt(doubt), blocks: [] },
    })),
    ...(interrupted ? [{ name: 'all failures are tested', failure: stopped }] : []),
  ];
}

function rowCheck(row: Row, assessment: Assessment, options: ExplainOptions): DocumentCheck {
  if (row.holds) return { name: row.name };
  if (row.accepted !== undefined) return { name: row.name, skipped: describeAcceptance(row) };

  const panels = groupByCause([row]).map((group) => explainCells(group, options));
  const outages = panels.map(({ heading, figure }) => `${heading}: ${figure!.text}`);
  const message = [...outages, ...row.problems].join('; ') || row.name;
  const details = list(compact([...row.problems, ...notesOf(row), describeFixes(row, assessment)]));
  return { name: row.name, failure: { message, blocks: [...panels, ...details] } };
}
