/** Decides whether the assumptions of an import leave a cell unknown, from the runs with what else may be true. */

import type { Assumption } from '../../../core/plugin/declarations/assumption.ts';
import { describeOpenAssumption } from '../../import/index.ts';
import type { Cell, RowOutcome } from '../assessment.ts';
import { hasAlternatives } from './alternatives.ts';
import type { Injection } from './failures.ts';
import type { TrialConfig } from './scenarios.ts';

export interface OtherOutcome {
  readonly condition: string;
  /** Undefined if that cluster could not be run. */
  readonly outcome: RowOutcome | undefined;
  readonly hasSameDaemons?: boolean;
}

/** The outcomes of one failure on other clusters, by {@link doubtsKey}. */
export type OtherOutcomes = ReadonlyMap<string, readonly OtherOutcome[]>;

export function doubtsKey(doubts: readonly Assumption[]): string {
  return doubts.map(({ why }) => why).join('\n');
}

/** Returns a doubt that no run can settle. */
export function lastingDoubt(
  doubts: readonly Assumption[],
  cell: Cell,
  { fault }: Injection,
  setting: TrialConfig,
): Assumption | undefined {
  // The real script may kill a paused daemon and so free its clients, which none of its stand-ins does.
  const mayDoMore = ({ alternatives = [] }: Assumption) =>
    fault.fault === 'pause' && !cell.holds && alternatives.some(({ scripts }) => scripts);
  return doubts.find((doubt) => !hasAlternatives(doubt, setting) || mayDoMore(doubt));
}

/** Says why the cell is unknown. Undefined if all other clusters were run, and give its verdict. */
export function describeDisagreement(
  cell: Cell,
  doubts: readonly Assumption[],
  others: readonly OtherOutcome[] = [],
  hasSinglePoint = false,
): string | undefined {
  // A cluster that does not start here would lose its only master just the same.
  const verdictIn = ({ outcome, hasSameDaemons }: OtherOutcome) =>
    !outcome && hasSameDaemons && hasSinglePoint ? false : verdictOf(cell.service, outcome);
  const isAgreed = others.length > 0 && others.every((other) => verdictIn(other) === cell.holds);
  if (doubts.length === 0 || isAgreed) return undefined;
  const opposite = others.find((other) => verdictIn(other) === !cell.holds);
  const evidence = opposite
    ? ` This failure is ${cell.holds ? 'not ' : ''}survived if ${opposite.condition}.`
    : '';
  const why = doubts.map((doubt) => doubt.why).join(' ') + evidence;
  return describeOpenAssumption({ ...doubts[0], why });
}

function verdictOf(service: string, outcome: RowOutcome | undefined): boolean | undefined {
  const cell = outcome?.cells.find((other) => other.service === service);
  if (!outcome || outcome.isUnfinished || cell?.outageMs === undefined || cell.unknown)
    return undefined;
  return cell.holds && outcome.problems.length > 0 ? undefined : cell.holds;
}
