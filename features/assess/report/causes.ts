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
import type { AdviceDecision, Assessment, FailureCause, FailureTable, Row } from '../assessment.ts';
import { describeStructuralChange, describeTest, describeValues } from './changes.ts';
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
  const { changes, structuralChanges = [], decisions = [] } = assessment;
  const isOwn = ({ id }: { readonly id?: string }) => Boolean(id) && id === cause.id;
  const rows = rowsOf(cause, assessment);
  const structural = structuralChanges.find(isOwn);
  const decision = decisions.find(isOwn);
  const keys = changes.filter(isOwn).flatMap(({ set }) => set);
  const edits = keys.map((key) => `${describeEdit(key)}${options.isBrief && key.floor ? '*' : ''}`);

  const isFollowUp = assessment.followUpChanges?.some(isOwn) ?? false;
  const isTested = structural !== undefined || keys.length > 0 || isFollowUp;
  const suggestion = isTested ? undefined : (decision?.alternative ?? cause.fix);
  const facts = pairsBlock([
    whenLine(cause, options),
    ['Fix', structural && describeStructuralChange(structural)],
    ['Fix', edits.join('; ')],
    ['Fix', isFollowUp ? `${cause.fix} This helps only after the structural changes.` : undefined],
    // For a lowered timeout or retry count, the `*` footnote replaces the cost.
    ['Cost', keys.some(({ floor }) => floor) ? undefined : changes.find(isOwn)?.price],
    ['Fix', suggestion && `${suggestion} No run has confirmed this.`],
    ['Unsafe', decision && describeUnsafeChange(decision)],
    ['Outage', describeOutages(rows, isTested, options.limitMs)],
    [
      'Tested',
      structural && !rows.some(fixedOutcome) ? describeTest(structural.firstTest) : undefined,
    ],
  ]);

  // Without a tested fix, the waits are the reader's only lead. The full report has a section for them.
  const showsWaits =
    options.isBrief && !isTested && (cause.kind === 'delay' || cause.kind === 'unexplained');
  return [...facts, ...(showsWaits ? explainRows(rows, options) : [])];
}

/** The first property is the unsafe one. The full report lists the others. */
function describeUnsafeChange({ set }: AdviceDecision): string {
  const others = set.length > 1 ? `, with ${pluralize(set.length - 1, 'other setting')}` : '';
  return `${describeValues(set.slice(0, 1))} also helps${others} (not in the patch)`;
}

function describeOutages(rows: readonly Row[], hasTestedFix: boolean, limitMs: number): string {
  const rerun = rows.filter(fixedOutcome);
  if (rerun.length === 0) return describeWorstOutages(rows, limitMs);
  const figures = describeWorstOutages(rerun, limitMs);
  const share =
    rerun.length < rows.length ? ` (only ${rerun.length} of ${rows.length} rows retested)` : '';
  const hasProblem = rerun.some((row) => fixedOutcome(row)!.problems.length > 0);
  return (
    figures &&
    `${figures} with ${hasTestedFix ? 'all' : 'only the other'} fixes${share}${hasProblem ? ', but another problem remains' : ''}`
  );
}

function headingOf({ why, isSuspected }: FailureCause): string {
  if (!why) return 'No known failure mode matches.';
  return isSuspected ? `Suspected: ${why}` : why;
}

function whenLine({ rows }: FailureCause, { isBrief }: ExplainOptions): Line {
  const shown = isBrief ? rows.slice(0, MAX_NAMED_ROWS) : rows;
  const rest = rows.length - shown.length;
  return ['When', `${shown.join(', ')}${rest > 0 ? `, and ${rest} more` : ''}`];
}

function rowsOf(cause: FailureCause, { rows, withoutFault }: FailureTable): Row[] {
  return [...rows, ...(withoutFault ? [withoutFault] : [])].filter(({ name }) =>
    cause.rows.includes(name),
  );
}
