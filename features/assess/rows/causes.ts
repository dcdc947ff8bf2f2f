/** Finds the main cause of each failed row, and groups the rows by it. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { keysIn } from '../../trials/facts.ts';
import {
  dependsOnLogLine,
  type Evidence,
  isBlocker,
  type ResolvedFailureMode,
} from '../../trials/failure-modes.ts';
import type { FailureCause, Row } from '../assessment.ts';
import type { Baseline } from './baseline.ts';
import { compareCells, compareOutcomes, hasLoss, truthOfOutcome } from './outcome.ts';
import type { TrialConfig } from './scenarios.ts';

type Cause = Omit<FailureCause, 'rows' | 'services'>;

interface ExplainedRow {
  readonly row: Row;
  /** One for each cell. */
  readonly evidence: readonly Evidence[];
}

/** Lists the causes by severity: data loss first, then permanent outages, then by the number of failed cells. */
export function listCauses(
  all: readonly ExplainedRow[],
  modes: readonly ResolvedFailureMode[],
): FailureCause[] {
  const failed = all
    .filter(({ row }) => truthOfOutcome(row) === false && row.accepted === undefined)
    .sort((a, b) => compareOutcomes(b.row, a.row))
    .map((one) => ({ row: one.row, cause: mainCause(one, modes) }));
  const groups = groupBy(failed, ({ cause }) => cause.id ?? cause.why ?? '').map((group) => {
    const { cause } = group[0]!;
    const cells = group.flatMap(({ row }) => row.cells.filter(({ holds }) => !holds));
    const rows = group.map(({ row }) => row.name);
    const services = unique(cells.map(({ service }) => service));
    const isLasting = cause.kind === 'blocker' || cause.kind === 'single-point';

    return {
      cause: { ...cause, rows, services },
      harm: cells.some(hasLoss) ? 2 : Number(isLasting),
      cells: cells.length,
    };
  });
  return groups.sort((a, b) => b.harm - a.harm || b.cells - a.cells).map(({ cause }) => cause);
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
 * Picks one cause for a row, in this order: its single points of failure; a failure mode that blocks a service which
 * was not seen to recover; a mode that explains a failed cell, trying the worst cell first.
 */
function mainCause({ row, evidence }: ExplainedRow, modes: readonly ResolvedFailureMode[]): Cause {
  if (row.singlePoints.length > 0) return { kind: 'single-point', why: row.singlePoints.join(' ') };

  const failed = row.cells
    .map((cell, at) => ({ cell, facts: evidence[at]! }))
    .filter(({ cell }) => !cell.holds && !cell.unknown)
    .map((one) => ({ ...one, matching: modes.filter((mode) => mode.matches(one.facts)) }));

  // The cells are in dependency order, so the first blocker also holds up the services on top.
  for (const { cell, facts, matching } of failed) {
    const isOpen = cell.needsOperator || cell.isCutShort;
    const blocker = isOpen && matching.find((mode) => isBlocker(mode, facts));
    if (blocker) return causeOf('blocker', blocker, facts);
  }

  for (const { cell, facts, matching } of failed.sort((a, b) => compareCells(b.cell, a.cell))) {
    // Matching is not enough. The mode must set the key of the longest wait, or already be listed in the cell.
    const [longest] = hasLoss(cell)
      ? []
      : (cell.outage?.spent ?? []).toSorted((a, b) => b.ms - a.ms);
    const keys = keysIn(longest?.key ?? '');

    // `owners` change the key of the longest wait, `listed` are named by the cell, and `helped` are the listed modes
    // whose fix sets keys. The array below ranks them.
    const owners = matching.filter(({ set }) => set?.some(({ key }) => keys.includes(key)));
    const listed = matching.filter(({ id }) => cell.modes?.some((other) => other.id === id));
    const helped = listed.filter(({ set }) => set);
    const [mode] = [
      ...owners.filter((owner) => helped.includes(owner)),
      ...helped,
      ...owners,
      ...listed,
    ];
    if (mode) return causeOf('delay', mode, facts);
  }

  return { kind: 'unexplained' };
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
