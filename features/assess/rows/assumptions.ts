/**
 * Decides whether the import's assumptions make a cell unknown, by comparing it with runs on the alternative clusters.
 */

import type { Assumption } from '../../../core/plugin/declarations/assumption.ts';
import { idOf, statementOf } from '../../../core/plugin/declarations/statement.ts';
import { describeOpenAssumption } from '../../import/index.ts';
import type { Cell, RowOutcome } from '../assessment.ts';
import { hasAlternatives } from './alternatives.ts';
import type { Injection } from './failures.ts';
import type { TrialConfig } from './scenarios.ts';
import { type Unknown, unknownBecause } from './unknown.ts';
import { unknownReason } from './wordings.ts';

export interface OtherOutcome {
  readonly condition: string;
  /** Undefined if that cluster could not be run. */
  readonly outcome: RowOutcome | undefined;
  readonly hasSameDaemons?: boolean;
}

/** The outcomes of one failure on other clusters, by {@link assumptionsKey}. */
export type OtherOutcomes = ReadonlyMap<string, readonly OtherOutcome[]>;

export function assumptionsKey(assumptions: readonly Assumption[]): string {
  return assumptions.map(idOf).join('\n');
}

/** Returns an assumption whose effect cannot be determined by running its alternatives. */
export function untestableAssumption(
  assumptions: readonly Assumption[],
  cell: Cell,
  { fault }: Injection,
  config: TrialConfig,
): Assumption | undefined {
  // The real script may kill a paused daemon and so unblock its clients, which no simulated substitute does.
  const mayDoMore = ({ alternatives = [] }: Assumption) =>
    fault.fault === 'pause' && !cell.holds && alternatives.some(({ scripts }) => scripts);
  return assumptions.find(
    (assumption) => !hasAlternatives(assumption, config) || mayDoMore(assumption),
  );
}

/** Explains why the cell is unknown. Returns undefined if every alternative cluster gives the same verdict. */
export function describeDisagreement(
  cell: Cell,
  assumptions: readonly Assumption[],
  others: readonly OtherOutcome[] = [],
  hasSinglePoint = false,
): Unknown | undefined {
  // An alternative that could not run still counts as failing if it has the same single point of failure.
  const verdictIn = ({ outcome, hasSameDaemons }: OtherOutcome) =>
    !outcome && hasSameDaemons && hasSinglePoint ? false : verdictOf(cell.service, outcome);
  const isAgreed = others.length > 0 && others.every((other) => verdictIn(other) === cell.holds);
  if (assumptions.length === 0 || isAgreed) return undefined;

  const alternative = others.findIndex((other) => verdictIn(other) === !cell.holds);
  if (alternative < 0) return describeUnverified(assumptions);

  const code = cell.holds ? 'fails-otherwise' : 'survived-otherwise';
  return describeUnverified([
    ...assumptions,
    unknownReason(code, { alternative, detail: others[alternative]!.condition }),
  ]);
}

/** Describes the unverified assumptions, and how to resolve the first of them. */
export function describeUnverified(assumptions: readonly Assumption[]): Unknown {
  const reasons = unknownBecause(...assumptions.map(statementOf));
  return {
    ...reasons,
    unknown: describeOpenAssumption({ ...assumptions[0], why: reasons.unknown }),
  };
}

/**
 * Whether the service survives on an alternative cluster. Undefined if that is not clear, which includes a cell that
 * holds in a row with other problems. An undefined verdict never counts as agreement.
 */
function verdictOf(service: string, outcome: RowOutcome | undefined): boolean | undefined {
  const cell = outcome?.cells.find((other) => other.service === service);
  if (!outcome || outcome.isUnfinished || cell?.outageMs === undefined || cell.unknown)
    return undefined;
  return cell.holds && outcome.problems.length > 0 ? undefined : cell.holds;
}
