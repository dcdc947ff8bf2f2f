/** Finds the main cause of each failed row, and groups the rows by it. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { keysIn } from '../../trials/facts.ts';
import {
  dependsOnLogLine,
  type Evidence,
  isBlocker,
  type ResolvedFailureMode,
} from '../../trials/failure-modes.ts';
import type { Cell, FailureCause, Row } from '../assessment.ts';
import type { Baseline } from './baseline.ts';
import { LOST_FOLDERS } from './lost-folders.ts';
import { compareCells, compareOutcomes, hasLoss, truthOfOutcome } from './outcome.ts';
import type { TrialConfig } from './scenarios.ts';

type Cause = Omit<FailureCause, 'rows' | 'services'>;

interface ExplainedRow {
  readonly row: Row;
  /** One for each cell. */
  readonly evidence: readonly Evidence[];
}

interface RankedCause {
  readonly cause: FailureCause;
  readonly severity: number;
  readonly failedCellCount: number;
}

const SEVERITY = { delay: 0, permanentOutage: 1, dataLoss: 2 };

/** Lists the causes by severity: data loss first, then permanent outages, then by the number of failed cells. */
export function listCauses(
  explainedRows: readonly ExplainedRow[],
  modes: readonly ResolvedFailureMode[],
): FailureCause[] {
  const failed = explainedRows
    .filter(({ row }) => truthOfOutcome(row) === false && row.accepted === undefined)
    .sort((a, b) => compareOutcomes(b.row, a.row))
    .map((explained) => ({ row: explained.row, cause: mainCause(explained, modes) }));

  return groupBy(failed, ({ cause }) => cause.id ?? cause.why ?? '')
    .map(rankCause)
    .sort((a, b) => b.severity - a.severity || b.failedCellCount - a.failedCellCount)
    .map(({ cause }) => cause);
}

/** Merges the rows that have the same cause. */
function rankCause(group: readonly { readonly row: Row; readonly cause: Cause }[]): RankedCause {
  const { cause } = group[0]!;
  const rows = group.map(({ row }) => row.name);
  const failedCells = group.flatMap(({ row }) => row.cells).filter(({ holds }) => !holds);
  const services = unique(failedCells.map(({ service }) => service));

  return {
    cause: { ...cause, rows, services },
    severity: severityOf(cause, failedCells),
    failedCellCount: failedCells.length,
  };
}

function severityOf({ kind, id }: Cause, failedCells: readonly Cell[]): number {
  if (id === LOST_FOLDERS || failedCells.some(hasLoss)) return SEVERITY.dataLoss;
  return kind === 'blocker' || kind === 'single-point' ? SEVERITY.permanentOutage : SEVERITY.delay;
}

/** A cause that only a log suggested is confirmed once its own fix has helped. */
export function withConfirmations(
  causes: readonly FailureCause[],
  fixes: readonly { readonly id?: string }[],
): FailureCause[] {
  return causes.map((cause) => {
    const { isSuspected: _, ...confirmed } = cause;
    return fixes.some(({ id }) => id === cause.id) ? confirmed : cause;
  });
}

/**
 * Whether runs may stop soon after the outage limit. If a guess or assumption could decide the verdict, the full outage
 * is needed.
 */
export function canEndAtLimit({ guesses, assumed }: TrialConfig): boolean {
  return guesses.length === 0 && assumed.every(({ affects }) => affects?.verdicts === 'none');
}

/** Whether a run that was cut short shows a cause on which the search for remedies can start. */
export function isCauseKnown(
  row: Row,
  evidence: readonly Evidence[],
  { modes, config }: Baseline,
): boolean {
  const { kind, id } = mainCause({ row, evidence }, modes);
  // A daemon without a standby may yet be restarted.
  if (kind === 'single-point') return !config.cluster.systemd && !config.cluster.restartPolicies;
  return modes.some((mode) => mode.id === id && (mode.set || mode.structuralFix));
}

/**
 * Picks one cause for a row, in this order: lost folders; its single points of failure; a failure mode that blocks a service which
 * was not seen to recover; a mode that explains a failed cell, trying the worst cell first.
 */
function mainCause({ row, evidence }: ExplainedRow, modes: readonly ResolvedFailureMode[]): Cause {
  const ofFolders = evidence.find(({ facts }) => facts.isDueToLostFolders);
  if (ofFolders) return causeOf('blocker', modes.find(({ id }) => id === LOST_FOLDERS)!, ofFolders);
  if (row.singlePoints.length > 0) return { kind: 'single-point', why: row.singlePoints.join(' ') };

  const failed = row.cells
    .map((cell, at) => ({ cell, facts: evidence[at]! }))
    .filter(({ cell }) => !cell.holds && !cell.unknown);

  // The cells are in dependency order, so the first blocker also holds up the services on top.
  for (const { cell, facts } of failed) {
    if (!cell.needsOperator && !cell.isCutShort) continue;

    const blockers = modes.filter((mode) => mode.matches(facts) && isBlocker(mode, facts));
    // Too few daemons is the least likely cause if its failure mode finds none to add.
    const blocker =
      blockers.find(({ tooFew, structuralFix }) => !tooFew || structuralFix) ?? blockers[0];
    if (blocker) return causeOf('blocker', blocker, facts);
  }

  for (const { cell, facts } of failed.sort((a, b) => compareCells(b.cell, a.cell))) {
    const matching = modes.filter((mode) => mode.matches(facts));
    const explanation = bestExplanation(cell, matching);
    if (explanation) return causeOf('delay', explanation, facts);
  }

  return { kind: 'unexplained' };
}

/** Matching is not enough. The mode must set the key of the longest wait, or already be listed in the cell. */
function bestExplanation(
  cell: Cell,
  matching: readonly ResolvedFailureMode[],
): ResolvedFailureMode | undefined {
  const keys = hasLoss(cell) ? [] : keysOfLongestWait(cell);
  const shortensWait = ({ set }: ResolvedFailureMode) => set?.some(({ key }) => keys.includes(key));
  const listed = matching.filter(({ id }) => cell.modes?.some((mode) => mode.id === id));

  return (
    listed.find(shortensWait) ??
    listed.find(({ set }) => set) ??
    matching.find(shortensWait) ??
    listed[0]
  );
}

function keysOfLongestWait({ outage }: Cell): string[] {
  const [longest] = (outage?.spent ?? []).toSorted((a, b) => b.ms - a.ms);
  return keysIn(longest?.key ?? '');
}

function causeOf(kind: Cause['kind'], mode: ResolvedFailureMode, evidence: Evidence): Cause {
  const { id, why, fix, saferFix = fix } = mode;
  return {
    id,
    kind,
    why,
    fix: saferFix,
    ...(dependsOnLogLine(mode, evidence) && { isSuspected: true }),
  };
}
