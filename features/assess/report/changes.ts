/**
 * The advice of an assessment: changes with their costs, decisions, and margins.
 *
 * The "patch" holds the property changes that help on the cluster as it is. Structural changes, which need more than a
 * property, and their follow-up changes are not in it. Nor is a "decision": a change that weakens safety, and so is
 * left to the user. Rows refer to a change by its 1-based position in `allPropertyChanges`.
 */

import { compact } from '../../../core/base/util/lists.ts';
import {
  type Block,
  type Panel,
  pairsBlock,
  type Section,
  STATUS_MARKS,
  section,
} from '../../../report/document/document.ts';
import {
  capitalized,
  describeEdit,
  joinNames,
  placeholderMark,
  roundDuration,
  singleLineValue,
  whenAny,
} from '../../../report/document/wording.ts';
import { UNDER_LOAD } from '../../trials/failure-modes.ts';
import { limitOf } from '../../trials/limits.ts';
import { durationOf } from '../../trials/scenario.ts';
import type { TestedFix } from '../advice/search.ts';
import type {
  AdviceDecision,
  AdvisedChange,
  Assessment,
  ChangedKey,
  FixTest,
  Row,
  StructuralChange,
  Tolerance,
} from '../assessment.ts';
import { hasLoss } from '../rows/outcome.ts';
import { describeAcceptance } from './acceptance.ts';
import { leavesDataLoss } from './findings.ts';
import { type Fix, rowsOfFix, withoutListedCause } from './fixes-by-cause.ts';
import {
  beforeAndAfterTable,
  describeWithChanges,
  fixedOutcome,
  formatCellOutage,
  formatWholeDuration,
  outcomeStatus,
} from './grid.ts';

const MAX_NAMED_ROWS = 4;
const MAX_NAMED_KEYS = 2;
const TOLERANCE_SECONDS_FROM_MS = 2_000;
const READERS = { clients: 'clients', daemons: 'daemons', both: 'clients and daemons' };

/** Returns the changes in the order in which the report numbers them. */
export function allPropertyChanges({ changes, followUpChanges = [] }: Assessment): AdvisedChange[] {
  return [...changes, ...followUpChanges];
}

export function beforeAndAfterSection(assessment: Assessment): Section[] {
  const table = beforeAndAfterTable(assessment);
  const structuralClause = assessment.structuralChanges?.length
    ? ', including the structural ones, which are not in the patch'
    : '';
  const legend = `Outages before and after all changes${structuralClause}. In the HTML report, each bar shows the outage after the changes, and the line marks the service's limit.`;
  return section('Before and after', table.rows.length > 0 ? [table, { text: legend }] : []);
}

export function adviceSections(assessment: Assessment): Section[] {
  const { rows, changes, structuralChanges = [], provisionalChanges = [] } = assessment;
  const panels = allPropertyChanges(assessment).map((change, at) => {
    const helped = rows.filter((row) => fixedOutcome(row)?.changes.includes(at + 1));
    const names = change.neededBy ?? helped.map(({ name }) => name);
    const condition =
      at < changes.length ? '' : ', only after the structural changes and not in the patch';
    return changePanel(`Change ${at + 1}${condition}`, change, names);
  });

  return [
    ...section('What to change', [
      ...caveats(assessment),
      ...structuralChanges.map(structuralPanel),
      ...panels,
      ...provisionalChanges.map((change) =>
        changePanel('Provisional change', change, rowsOfFix(change)),
      ),
    ]),
    ...decisionsSection(assessment),
    ...marginsSection(assessment),
  ];
}

/** The advice for a terminal, without the fixes that already stand beside their cause. */
export function briefAdvice(assessment: Assessment): Section[] {
  const { changes, provisionalChanges = [], decisions = [] } = assessment;
  const safeFixes = listSafeFixes(assessment);
  const remaining = withoutListedCause(safeFixes, assessment);
  const unsafe = withoutListedCause(decisions, assessment);

  const lines = pairsBlock([
    ...remaining.map(
      (fix) => ['Fix', withRowNames(describeFix(fix, assessment, true), rowsOfFix(fix))] as const,
    ),
    ...unsafe.map(
      (fix) => ['Unsafe', withRowNames(describeDecision(fix), rowsOfFix(fix))] as const,
    ),
    ['Restart', restartsOf([...changes, ...provisionalChanges])],
    ['Cost', pausesOf(changes)],
  ]);

  const title = briefAdviceTitle(remaining.length, safeFixes.length);
  return [
    ...section(title, [...lines, ...footnoteBlocks(assessment)]),
    ...marginsSection(assessment),
  ];
}

function briefAdviceTitle(remainingCount: number, fixCount: number): string {
  if (remainingCount === fixCount) return 'What to change';
  return remainingCount > 0 ? 'What else to change' : 'Applying the fixes';
}

/** In the order in which to apply them. */
export function listSafeFixes(assessment: Assessment): Fix[] {
  const { structuralChanges = [], provisionalChanges = [] } = assessment;
  return [...structuralChanges, ...allPropertyChanges(assessment), ...provisionalChanges];
}

/** In a brief report, a `*` marks a lowered limit. */
export function describeFix(
  fix: Fix,
  { followUpChanges = [] }: Assessment,
  isBrief = false,
): string {
  if ('testedAs' in fix) return describeStructuralChange(fix);

  const edits = fix.set
    .map((key) => `${describeEdit(key)}${isBrief && key.floor ? '*' : ''}`)
    .join('; ');
  if (followUpChanges.includes(fix))
    return `${edits} (after the structural changes; not in the patch)`;
  return 'tests' in fix ? `${edits} (provisional)` : edits;
}

export function withRowNames(text: string, rowNames: readonly string[]): string {
  if (rowNames.length === 0) return text;
  return `${text.replace(/\.$/, '')}. Needed ${whenAny(rowNames, MAX_NAMED_ROWS)}.`;
}

function describeDecision({ set, alternative }: AdviceDecision): string {
  return `${describeValues(set)} (not in the patch). Safe alternative: ${alternative}`;
}

function footnoteBlocks(assessment: Assessment): Block[] {
  const { decisions = [], provisionalChanges = [] } = assessment;
  const changes = [...allPropertyChanges(assessment), ...provisionalChanges];

  const text = compact([
    [...changes, ...decisions].some(lowersLimits) &&
      '* Tested only on an empty cluster: compare the value with your slowest calls and longest pauses.',
    ...caveats(assessment).map((caveat) => caveat.text),
    changes.length > 0 && '`-v` shows the trade-offs.',
  ]).join(' ');
  return text ? [{ text }] : [];
}

/** A `*` marks a lowered limit. */
export function describeValues(set: readonly ChangedKey[]): string {
  return set
    .map(
      (edit) =>
        `\`${edit.key}=${singleLineValue(edit.value)}\`${edit.floor ? '*' : ''}${placeholderMark(edit)}`,
    )
    .join(', ');
}

function describeStructuralChange({ fix, testedAs, cost }: StructuralChange): string {
  return compact([fix, `Not in the patch; tested with ${testedAs}.`, cost]).join(' ');
}

/** The progress lines for a fix that has just been tested on one row. */
export function describeTestedFix({ fix, set, ...test }: TestedFix): string[] {
  return [`tested: ${fix} ${describeTest(test)}`, ...set.map((key) => `  ${describeEdit(key)}`)];
}

/** The progress line for a change with which whole rows have just been rerun. */
export function describeConfirmedChange(change: AdvisedChange): string {
  return `confirmed: ${withRowNames(change.set.map(describeEdit).join('; '), rowsOfFix(change))}`;
}

export function describeTest({ row, cells }: FixTest): string {
  const figures = cells.map((cell) => {
    const mark = !cell.unknown && STATUS_MARKS[cell.holds ? 'pass' : 'fail'];
    const figure = mark && hasLoss(cell) ? 'data lost' : formatCellOutage(cell);
    return compact([cell.service, mark, figure]).join(' ');
  });
  return `When ${row}: ${figures.join(', ')}`;
}

function structuralPanel({ why, fix, testedAs, cost, rows, firstTest }: StructuralChange): Panel {
  const facts = pairsBlock([
    ['Why', why],
    ['Helps when', joinNames(rows)],
    ['Cost', cost],
    ['Tested with', testedAs],
    ['First test', describeTest(firstTest)],
  ]);
  return { heading: 'Structural change, not in the patch', blocks: [{ text: fix }, ...facts] };
}

function describeGain({ why, shortens }: AdvisedChange): string {
  if (!shortens) return why ?? '';
  const { service, fault, ms, isWholeOutage } = shortens;
  const what = isWholeOutage ? 'one part of an outage' : 'a wait';
  const gain = `For ${service}, this change shortens ${what} of ${formatWholeDuration(ms, Math.round)} when ${fault}.`;
  return compact([why, gain]).join(' ');
}

export function lowersLimits({ set }: AdvisedChange): boolean {
  return set.some(({ floor }) => floor);
}

/** A sentence on how the changes affect a failing row. */
export function describeFixes(row: Row, assessment: Assessment): string {
  if (row.accepted !== undefined) return capitalized(describeAcceptance(row)!);

  const { decisions = [], limitMs } = assessment;
  const structural = structuralChangesFor(row, assessment);
  const sentences = [...row.singlePoints, ...structural.map(({ fix }) => fix)];

  const after = fixedOutcome(row);
  if (after && (after.holds || after.changes.length + structural.length > 0)) {
    const changes = nameAppliedChanges(row, after.changes, assessment);
    sentences.push(`With ${changes}: ${describeWithChanges(row, after, limitMs)}.`);
  }

  const hasUnsafeFix = decisions.some(({ rows }) => rows.some(({ name }) => name === row.name));
  if (hasUnsafeFix) {
    const subject = sentences.length > 0 ? 'A different change' : 'A change';
    sentences.push(`${subject} would help, but it weakens safety, so the decision is yours.`);
  }

  return sentences.length > 0 ? sentences.join(' ') : explainMissingFix(row, assessment);
}

function nameAppliedChanges(
  { afterAll }: Row,
  changeNumbers: readonly number[],
  assessment: Assessment,
): string {
  if (afterAll) return 'all changes, including those that are not in the patch';

  const changes = allPropertyChanges(assessment);
  const keys = changeNumbers.flatMap((number) => changes[number - 1]?.set ?? []);
  const names = keys.map(({ key }) => `\`${key}\``);
  return names.length > 0 ? `the changes (${joinNames(names, MAX_NAMED_KEYS)})` : 'the changes';
}

function explainMissingFix(row: Row, assessment: Assessment): string {
  const unknown = row.cells.find((cell) => cell.unknown)?.unknown;
  if (unknown && outcomeStatus(row) === 'unknown') return unknown;
  if (assessment.isAdviceSkipped) return '';

  return isCutShort(assessment)
    ? 'The search for a fix was interrupted.'
    : `${noFixFound(assessment)}.`;
}

function structuralChangesFor(
  { name }: Row,
  { structuralChanges = [] }: Assessment,
): StructuralChange[] {
  return structuralChanges.filter(({ rows }) => rows.includes(name));
}

function noFixFound(assessment: Assessment): string {
  if (leavesDataLoss(assessment)) return 'The search found no further change';
  return assessment.isQuick
    ? 'The quick search found no safe change that helps'
    : 'No known configuration change helps';
}

function isCutShort({ interrupted, isAdviceIncomplete }: Assessment): boolean {
  return isAdviceIncomplete ?? interrupted;
}

/** Returns the report's caveats about the proposed changes. */
function caveats(assessment: Assessment): { text: string }[] {
  const { rows } = assessment;
  if (assessment.isAdviceSkipped) return [];

  const names = failingRowsWithoutFix(assessment).map(({ name }) => name);
  const hasUntestedPasses =
    rows.some(fixedOutcome) && rows.some((row) => row.holds && !fixedOutcome(row));

  const searchCaveat = isCutShort(assessment)
    ? 'The search for fixes was interrupted, so there may be other or less drastic ones.'
    : names.length > 0 && `${noFixFound(assessment)} ${whenAny(names, MAX_NAMED_ROWS)}.`;
  const sentences = compact([
    rows.some(({ holds }) => !holds) && searchCaveat,
    assessment.provisionalChanges &&
      'Provisional changes improved single runs, together with all others tried so far. Run the command again to confirm them.',
    describePatchAlone(assessment),
    describeProposedLimits(assessment),
    hasUntestedPasses && 'Some passing rows were not retested; `--patch` retests them.',
  ]);
  return sentences.map((text) => ({ text }));
}

function failingRowsWithoutFix(assessment: Assessment): Row[] {
  const { rows, decisions = [] } = assessment;
  const namesWithUnsafeFix = decisions.flatMap((decision) => decision.rows.map(({ name }) => name));

  return rows.filter((row) => {
    if (outcomeStatus(row) !== 'fail' || row.accepted !== undefined) return false;
    if (row.singlePoints.length > 0) return false;

    const after = fixedOutcome(row);
    const hasSafeFix =
      after?.holds || after?.changes.length || structuralChangesFor(row, assessment).length > 0;
    return !hasSafeFix && !namesWithUnsafeFix.includes(row.name);
  });
}

function describePatchAlone({
  rows,
  changes,
  structuralChanges = [],
}: Assessment): string | undefined {
  if (structuralChanges.length === 0) return undefined;
  if (changes.length === 0) return 'The patch is empty.';
  const failing = rows.filter(({ holds }) => !holds);
  if (!failing.some(({ after }) => after))
    return 'The patch was not tested without the structural changes.';
  const fixed = failing.filter(({ after }) => after?.holds).length;
  return `The patch alone was shown to fix ${fixed || 'none'} of the failures.`;
}

function describeProposedLimits(assessment: Assessment): string | undefined {
  const { proposedLimitsMs = {}, changes } = assessment;
  const limits = Object.entries(proposedLimitsMs);
  // These limits are for the cluster without its structural changes, which come first.
  if (limits.length === 0 || assessment.structuralChanges) return undefined;

  const missed = limits.map(([name]) => `${name} (${roundDuration(limitOf(assessment, name))})`);
  const flags = limits.map(([name, ms]) => `--limit ${name}=${durationOf(ms)}`);
  const alternative = changes.length > 0 ? ', or assess the changed files' : '';
  return `No ${kindOfChanges(assessment)} change meets the limit for ${joinNames(missed)}. Consider \`${flags.join(' ')}\`${alternative}.`;
}

/** Only a complete search supports a statement about all known changes. */
function kindOfChanges(assessment: Assessment): string {
  if (assessment.changes.length > 0) return 'proposed';
  return assessment.isQuick || isCutShort(assessment) ? 'tested' : 'known';
}

function changePanel(heading: string, change: AdvisedChange, helped: readonly string[]): Panel {
  const { set, price } = change;
  const floors = set.flatMap(({ key, floor }) => {
    if (!floor) return [];
    const value = `${set.length > 1 ? `\`${key}\` = ` : ''}\`${singleLineValue(floor.value)}\``;
    return [['Minimum', `${value}: ${floor.reason} (${floor.source})`] as const];
  });
  const facts = pairsBlock([
    ['Why', describeGain(change)],
    ['Helps when', joinNames(helped)],
    ['Cost', price],
    ['Check', lowersLimits(change) ? UNDER_LOAD : undefined],
    ['Measured', pausesOf([change])],
    ['Read by', readersOf(change)],
    ['Restart', restartsOf([change])],
    ...floors,
  ]);
  return { heading, blocks: [{ edits: set }, ...facts] };
}

function decisionsSection({ decisions = [], rows, limitMs }: Assessment): Section[] {
  const panels = decisions.map((decision) => {
    const helped = decision.rows.map(({ name, after }) => {
      const row = rows.find((candidate) => candidate.name === name);
      return `${name} (${describeWithChanges(row ?? after, after, limitMs)})`;
    });
    const heading = 'Not in the patch unless you pass `--allow-unsafe`';
    const { blocks } = changePanel(heading, decision, helped);
    return { heading, blocks: [{ text: `Safe alternative: ${decision.alternative}` }, ...blocks] };
  });
  return section('Your decision: changes that weaken safety', panels);
}

function readersOf({ set }: AdvisedChange): string {
  const readerKinds = new Set(set.flatMap(({ readers }) => readers ?? []));
  const [firstKind] = readerKinds;
  return firstKind ? READERS[readerKinds.size > 1 ? 'both' : firstKind] : '';
}

function restartsOf(changes: readonly AdvisedChange[]): string {
  const keys = changes.flatMap(({ set }) => set);
  const roles = new Set(keys.flatMap(({ restart = [] }) => restart));
  const hasClients = keys.some(({ readers }) => readers === 'clients' || readers === 'both');
  return joinNames([...roles, ...(hasClients ? ['all running clients'] : [])], Infinity);
}

function pausesOf(changes: readonly AdvisedChange[]): string {
  const texts = changes.flatMap(({ pauses = [] }) =>
    pauses.map(({ role, before, after }) => {
      const [from, to] = [toleranceText(before), toleranceText(after)];
      // Omit unchanged tolerances. They were measured on an idle daemon, and would give false reassurance.
      return from !== to && `${role} tolerates a pause of ${to} instead of ${from}`;
    }),
  );
  return [...new Set(compact(texts))].join('; ');
}

function marginsSection({ margins = [] }: Assessment): Section[] {
  const rows = margins.map(({ role, pause, fsync, packetLoss }) => [
    { text: role },
    ...[pause, fsync, packetLoss].map((tolerance) => ({
      text: tolerance ? toleranceText(tolerance) : '',
    })),
  ]);
  const head = ['', 'longest pause', 'slowest fsync', 'packet loss'];
  const text =
    'The largest values that cause no failover, abort or lost work in the unchanged cluster. `≥` means that larger values were not tested.';
  return section('Margins', rows.length > 0 ? [{ head, rows }, { text }] : []);
}

/** Formats a tolerance, rounded down so that it is never overstated. */
function toleranceText({ value, unit, isLowerBound }: Tolerance): string {
  const time =
    value < TOLERANCE_SECONDS_FROM_MS
      ? `${Math.floor(value)} ms`
      : formatWholeDuration(value, Math.floor);
  return `${isLowerBound ? '≥ ' : ''}${unit === 'percent' ? `${value} %` : time}`;
}
