/** Each cause with the failures that it explains, its fix, and the outage that was measured with all fixes. */

import {
  type Block,
  type Panel,
  pairsBlock,
  type Section,
  section,
} from '../../../report/document/document.ts';
import { describeEdit } from '../../../report/document/wording.ts';
import { pluralize } from '../../../report/text/units.ts';
import type {
  AdviceDecision,
  AdvisedChange,
  Assessment,
  FailureCause,
  FailureTable,
  Row,
} from '../assessment.ts';
import { allRows } from '../rows/outcome.ts';
import { describeStructuralChange, describeTest, describeValues, lowersLimits } from './changes.ts';
import { type ExplainOptions, explainRows } from './explanations.ts';
import { describeWorstOutages, fixedOutcome } from './grid.ts';

const MAX_NAMED_ROWS = 6;

type Line = readonly [label: string, text: string | undefined];

/** The causes before any fix has been tested. */
export function causePanels(table: FailureTable, options: ExplainOptions): Panel[] {
  return (table.causes ?? []).map((cause) => ({
    heading: headingOf(cause),
    blocks: [
      ...pairsBlock([whenLine(cause, options)]),
      ...(cause.why ? [] : explainRows(rowsOf(cause, table), options)),
    ],
  }));
}

export function causesSection(assessment: Assessment, options: ExplainOptions): Section[] {
  const panels = (assessment.causes ?? []).map((cause) => ({
    heading: headingOf(cause),
    blocks: causeBlocks(cause, assessment, options),
  }));
  return section('Causes and fixes', panels);
}

function causeBlocks(
  cause: FailureCause,
  assessment: Assessment,
  options: ExplainOptions,
): Block[] {
  const rows = rowsOf(cause, assessment);
  const { structural, changes, isFollowUp, decision } = remediesFor(cause, assessment);
  const isTested =
    structural !== undefined || changes.some(({ set }) => set.length > 0) || isFollowUp;
  const suggestion = decision?.alternative ?? cause.fix;

  const lines = [whenLine(cause, options)];
  if (structural) lines.push(['Fix', describeStructuralChange(structural)]);
  lines.push(['Fix', describeEdits(changes, options)]);
  if (isFollowUp) lines.push(['Fix', `${cause.fix} This helps only after the structural changes.`]);
  // For a lowered timeout or retry count, the `*` footnote replaces the cost.
  if (!changes.some(lowersLimits)) lines.push(['Cost', changes[0]?.price]);
  if (!isTested && suggestion) lines.push(['Fix', `${suggestion} No run has confirmed this.`]);
  if (decision) lines.push(['Unsafe', describeUnsafeChange(decision)]);

  lines.push(['Outage', describeOutages(rows, isTested, options.limitMs)]);
  if (structural && !rows.some(fixedOutcome))
    lines.push(['Tested', describeTest(structural.firstTest)]);

  // Without a tested fix, the waits are the reader's only lead. The full report has a section for them.
  const showsWaits =
    options.isBrief && !isTested && (cause.kind === 'delay' || cause.kind === 'unexplained');
  return [...pairsBlock(lines), ...(showsWaits ? explainRows(rows, options) : [])];
}

function remediesFor(cause: FailureCause, assessment: Assessment) {
  const { changes, structuralChanges = [], followUpChanges = [], decisions = [] } = assessment;
  const addressesCause = ({ id }: { readonly id?: string }) => Boolean(id) && id === cause.id;

  return {
    structural: structuralChanges.find(addressesCause),
    changes: changes.filter(addressesCause),
    isFollowUp: followUpChanges.some(addressesCause),
    decision: decisions.find(addressesCause),
  };
}

function describeEdits(changes: readonly AdvisedChange[], { isBrief }: ExplainOptions): string {
  return changes
    .flatMap(({ set }) => set)
    .map((key) => `${describeEdit(key)}${isBrief && key.floor ? '*' : ''}`)
    .join('; ');
}

/** The first property is the unsafe one. The full report lists the others. */
function describeUnsafeChange({ set }: AdviceDecision): string {
  const otherSettings =
    set.length > 1 ? `, with ${pluralize(set.length - 1, 'other setting')}` : '';
  return `${describeValues(set.slice(0, 1))} also helps${otherSettings} (not in the patch)`;
}

function describeOutages(rows: readonly Row[], hasTestedFix: boolean, limitMs: number): string {
  const rerun = rows.filter(fixedOutcome);
  if (rerun.length === 0) return describeWorstOutages(rows, limitMs);
  const figures = describeWorstOutages(rerun, limitMs);
  const share =
    rerun.length < rows.length ? ` (only ${rerun.length} of ${rows.length} rows retested)` : '';
  const hasProblem = rerun.some((row) => fixedOutcome(row)!.problems.length > 0);
  const fixes = hasTestedFix ? 'all fixes' : 'only the other fixes';
  const caveat = hasProblem ? ', but another problem remains' : '';
  return figures && `${figures} with ${fixes}${share}${caveat}`;
}

function headingOf({ why, isSuspected }: FailureCause): string {
  if (!why) return 'No known failure mode matches.';
  return isSuspected ? `Suspected: ${why}` : why;
}

function whenLine({ rows }: FailureCause, { isBrief }: ExplainOptions): Line {
  const shown = isBrief ? rows.slice(0, MAX_NAMED_ROWS) : rows;
  const omittedCount = rows.length - shown.length;
  return ['When', `${shown.join(', ')}${omittedCount > 0 ? `, and ${omittedCount} more` : ''}`];
}

function rowsOf(cause: FailureCause, table: FailureTable): Row[] {
  return allRows(table).filter(({ name }) => cause.rows.includes(name));
}
