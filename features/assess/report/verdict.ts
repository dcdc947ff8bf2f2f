/** The top of the report: the verdict in one sentence, its scope, and the largest risks. */

import { compact, groupBy } from '../../../core/base/util/lists.ts';
import {
  type Panel,
  type Score,
  type Section,
  type Status,
  section,
} from '../../../report/document/document.ts';
import { capitalized, joinNames, roundDuration } from '../../../report/document/wording.ts';
import { pluralize } from '../../../report/text/units.ts';
import { claimsOfDoubts, doubtClauses } from '../../trials/doubts.ts';
import { brokenClauses, brokenState, describeOtherHarm } from '../../trials/report.ts';
import { decideVerdict } from '../../trials/verdict.ts';
import type { BrokenService } from '../../trials/working-services.ts';
import { missingFailures } from '../account.ts';
import type { Assessment, Cell, Row } from '../assessment.ts';
import { claimsOf } from '../comparison/claims.ts';
import { allRows, hasLoss } from '../rows/outcome.ts';
import { describeAcceptedRows } from './acceptance.ts';
import { allPropertyChanges, describeFixes } from './changes.ts';
import { causeGroupingKey, describeServiceReturn } from './explanations.ts';
import { leavesDataLoss } from './findings.ts';
import {
  describeWorstOutages,
  fixedOutcome,
  formatCellOutage,
  isBrokenByFixes,
  outageDuration,
  outcomeStatus,
  rowTitle,
  worstCell,
  worstField,
} from './grid.ts';

const MAX_RISKS = 3;
const MIN_NOTICED_OUTAGE_MS = 1_000;

export function overallStatus(assessment: Assessment): Status {
  const isHarmed = assessment.otherHarms?.some(({ fails }) => fails);
  const unknownClaims = (assessment.unfinishedRuns ?? []).map(
    () => ({ holds: 'unknown' }) as const,
  );
  return isHarmed
    ? 'fail'
    : decideVerdict(
        [],
        [...claimsOf(assessment), ...unknownClaims, ...claimsOfDoubts(assessment.doubts)],
      ).status;
}

export function formatAssessmentVerdict(assessment: Assessment): string {
  const { interrupted, rows, broken, withoutFault, only, notRun = [] } = assessment;
  const brokenServices = broken.map(({ service }) => service);
  const unmeasured = notRun.filter((service) => !brokenServices.includes(service));
  const harm = assessment.otherHarms?.find(({ fails }) => fails);
  const acceptedCount = rows.length - unaccepted(rows).length;
  const clauses = [
    interrupted && 'the run was interrupted',
    assessment.unfinishedRuns && 'the simulator aborted a run',
    ...brokenClauses(broken, 'even without a fault'),
    withoutFault &&
      outcomeStatus(withoutFault) === 'fail' &&
      'the cluster fails even without a fault',
    harm && describeOtherHarm(harm),
    rows.length > acceptedCount && survivalText(assessment),
    hasConfirmedFixes(assessment) && changesText(assessment),
    leavesDataLoss(assessment) && 'data that is not on a volume is still lost in a replacement',
    ...missingFailures(assessment.account).map(
      ({ kind }) => `no ${kind} failure was tested, although the files configure ${kind}s`,
    ),
    describeAcceptedRows(rows),
    ...doubtClauses(assessment.doubts),
    unmeasured.length > 0 &&
      `${joinNames(unmeasured)} ${unmeasured.length > 1 ? 'were' : 'was'} not measured`,
    only?.skipped && `\`--only ${only.text}\` skipped ${pluralize(only.skipped, 'failure')}`,
  ];
  const verdict = clauses.filter(Boolean).join('; ') || 'no failures were tested';
  const assumption = assessment.unknownWithoutFault;

  return assumption
    ? `${verdict}. This may be caused by an assumption: ${assumption.replace(/\.$/, '')}`
    : verdict;
}

function unaccepted(rows: readonly Row[]): Row[] {
  return rows.filter(({ accepted }) => accepted === undefined);
}

function survivalText(assessment: Assessment): string {
  const { rows, services, broken } = assessment;
  const statuses = unaccepted(rows).map(outcomeStatus);
  const failed = statuses.filter((status) => status === 'fail').length;
  const unknown = statuses.filter((status) => status === 'unknown').length;

  if (failed > 0) {
    const alsoUnknown = unknown > 0 ? `, with ${unknown} more unknown` : '';
    return `did not survive ${someFailures(failed, assessment)}${alsoUnknown}`;
  }
  if (unknown > 0)
    return `the files leave the result unknown for ${someFailures(unknown, assessment)}`;

  const survived = broken.length > 0 ? `${joinNames(services)} survived` : 'survived';
  if (statuses.length < rows.length)
    return `${survived} ${someFailures(statuses.length, assessment)}`;
  return `${survived} ${allFailures(assessment)}`;
}

/** For example, "3 of 12 single failures". */
function someFailures(count: number, assessment: Assessment): string {
  const total = assessment.rows.length;
  if (total === 1) return allFailures(assessment);
  return `${count} of ${pluralize(total, `${kindOfFailures(assessment)} failure`)}`;
}

function allFailures(assessment: Assessment): string {
  const total = assessment.rows.length;
  const kind = kindOfFailures(assessment);
  if (total === 1) return `the ${kind} failure`;
  if (total === 2) return `both ${kind} failures`;
  return `all ${pluralize(total, `${kind} failure`)}`;
}

function kindOfFailures({ interrupted, only }: Assessment): string {
  if (interrupted) return 'tested';
  return only?.skipped ? 'selected' : 'single';
}

/** An interrupted search may have found fixes with which no row was rerun. */
function hasConfirmedFixes({ rows, changes, structuralChanges = [] }: Assessment): boolean {
  return changes.length + structuralChanges.length > 0 && rows.some(fixedOutcome);
}

function changesText(assessment: Assessment): string {
  const { rows, structuralChanges = [], limitMs } = assessment;
  const failing = unaccepted(rows).filter(({ holds }) => !holds);
  const fixed = failing.filter((row) => fixedOutcome(row)?.holds).length;
  const worsened = rows.filter(isBrokenByFixes).length;

  const propertyCount = allPropertyChanges(assessment).length;
  const changes = describeChangeCounts(structuralChanges.length, propertyCount);
  const isSingular = structuralChanges.length + propertyCount === 1;
  const [fix, help, spoil] = isSingular ? ['fixes', 'helps', 'breaks'] : ['fix', 'help', 'break'];

  const gain =
    fixed > 0 ? `${fix} ${describeShare(fixed, failing.length)}` : `${help}, but not enough`;
  const loss = worsened > 0 ? `, and ${spoil} ${pluralize(worsened, 'other')}` : '';
  const figures = describeWorstOutages(unaccepted(rows), limitMs);
  return `${changes} ${gain}${loss}${figures && ` (${figures})`}`;
}

function describeChangeCounts(structuralCount: number, propertyCount: number): string {
  if (structuralCount === 0) return pluralize(propertyCount, 'change');

  const structural = pluralize(structuralCount, 'structural change');
  if (propertyCount === 0) return structural;
  return joinNames([structural, pluralize(propertyCount, 'configuration change')]);
}

function describeShare(count: number, total: number): string {
  if (count < total) return `${count} of them`;
  return count === 1 ? 'it' : 'all of them';
}

export function describeAssessmentScope(assessment: Assessment): string {
  const { services, hosts, limitMs, serviceLimitsMs = {}, seed } = assessment;
  const serviceLimits = Object.entries(serviceLimitsMs).map(
    ([name, ms]) => `${name}: ${roundDuration(ms)}`,
  );
  const serverCount = hosts.filter(({ daemons }) => daemons.length > 0).length;
  const servicesPrefix = services.length > 0 ? `${joinNames(services)} on ` : '';
  const cluster = `${servicesPrefix}${pluralize(serverCount, 'host')}, seed ${seed}.`;
  const exceptions = serviceLimits.length > 0 ? ` (${serviceLimits.join(', ')})` : '';
  return `${cluster} Pass criteria: no outage over ${roundDuration(limitMs)}${exceptions}, no data loss, no invariant violation.`;
}

export function assessmentScores(assessment: Assessment): Score[] {
  const { rows, broken } = assessment;
  // Show no scores if a service is broken, since scoring only the working ones would look too good.
  if (broken.length > 0) return [];

  const failing = rows.filter(({ holds }) => !holds);
  const fixed = failing.filter((row) => fixedOutcome(row)?.holds).length;

  return [
    { label: 'failures survived', value: rows.length - failing.length, total: rows.length },
    {
      label: 'fixed by the changes',
      value: fixed,
      total: hasConfirmedFixes(assessment) ? failing.length : 0,
    },
  ].filter(({ total }) => total > 0);
}

/** The top failing rows, distinct causes first. If all pass, the rows with the longest outages. */
export function risksSection(assessment: Assessment): Section[] {
  const { broken, rows } = assessment;
  const failing = allRows(assessment).filter(({ holds }) => !holds);

  const isPass = failing.length + broken.length === 0;
  const noticed = rows.filter((row) => (worstCell(row)?.outageMs ?? 0) >= MIN_NOTICED_OUTAGE_MS);
  const shownRows = isPass ? noticed : distinctCausesFirst(failing);

  const panels = [...broken.map(brokenPanel), ...shownRows.map((row) => rowPanel(row, assessment))];
  const title = isPass ? 'Longest outages' : 'Largest risks';
  return section(title, panels.slice(0, MAX_RISKS), 'highlights');
}

function distinctCausesFirst(failing: readonly Row[]): Row[] {
  const seen = new Set<string>();
  const distinct = failing.filter(({ cells, problems }) => {
    const causes = [...cells.filter(({ holds }) => !holds).map(causeGroupingKey), ...problems];
    const isNew = causes.length === 0 || causes.some((cause) => !seen.has(cause));
    for (const cause of causes) seen.add(cause);
    return isNew;
  });
  return [...new Set([...distinct, ...failing])];
}

function rowPanel(row: Row, assessment: Assessment): Panel {
  const texts = compact([describeConsequences(row), !row.holds && describeFixes(row, assessment)]);
  return {
    heading: rowTitle(row).replace(/^(the|one) /, capitalized),
    figure: worstField(row, assessment.limitMs),
    blocks: texts.map((text) => ({ text })),
  };
}

function brokenPanel(broken: BrokenService): Panel {
  const { service, why, scenario, isNotSimulated } = broken;
  return {
    heading: `${service} ${brokenState(broken)}`,
    figure: isNotSimulated
      ? { text: 'unknown', tone: 'unknown', scenario }
      : { text: 'down', tone: 'severe', scenario },
    blocks: [{ text: `Without any fault, ${why}.` }],
  };
}

function describeConsequences(row: Row): string {
  const affected = row.holds ? [worstCell(row)] : row.cells.filter(({ holds }) => !holds);
  const sentences = groupBy(affected, effectOn).map(
    (cells) => `${joinNames(cells.map(({ service }) => service))}: ${effectOn(cells[0]!)}.`,
  );
  return (
    sentences.join(' ') ||
    capitalized(row.problems[0] ?? 'the run has no result').replace(/\.?$/, '.')
  );
}

function effectOn(cell: Cell): string {
  if (cell.outageMs === undefined) return 'unknown';
  if (cell.unknown)
    return `not known (${formatCellOutage({ ...cell, unknown: '' })} under the assumption)`;
  if (hasLoss(cell)) return 'data is lost';
  const wait = cell.needsOperator
    ? `no recovery within ${outageDuration(cell)}`
    : `clients wait ${formatCellOutage(cell)}`;
  return compact([wait, describeServiceReturn(cell)]).join('; ');
}
