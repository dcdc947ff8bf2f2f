/** Turns a plan and the runs that confirmed it into the fields of a report. */

import { maxBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { KeyChange } from '../../../core/plugin/declarations/failure-mode.ts';
import { keysIn } from '../../trials/facts.ts';
import type { ResolvedFailureMode } from '../../trials/failure-modes.ts';
import { limitOf } from '../../trials/limits.ts';
import type { AdviceDecision, AdvisedChange, ChangedKey, Row, RowOutcome } from '../assessment.ts';
import type { Baseline } from '../rows/baseline.ts';
import { summarizeFailureMode } from '../rows/explain.ts';
import { hasLoss, outageLengthMs } from '../rows/outcome.ts';
import type { RowTrial } from '../rows/row-trial.ts';
import type { FailingRow } from './failing-row.ts';
import type { KeyChangePlan } from './plan.ts';
import { measurePauseTolerance } from './tolerances.ts';

/** A proposed limit leaves room: the worst outage is at most this share of it. */
const TARGET_SHARE_OF_LIMIT = 0.85;
const LIMIT_STEP_MS = { interactive: 10_000, batch: 60_000 };

export interface Proposal {
  readonly plan: KeyChangePlan;
  readonly rows: readonly FailingRow[];
  /** The cluster with the proposed changes. */
  readonly changed: Baseline;
}

export interface Solution extends Proposal {
  /** The trials on the changed cluster, by the name of their row. */
  readonly after: ReadonlyMap<string, RowTrial>;
}

export function modesOf({ plan }: Pick<Proposal, 'plan'>): ResolvedFailureMode[] {
  return unique(plan.map(({ mode }) => mode));
}

/** The matches of this row whose failure modes the plan changes. */
function plannedMatches({ name }: Pick<Row, 'name'>, { plan, rows }: Proposal) {
  const { matches = [] } = rows.find(({ trial }) => trial.failure.name === name) ?? {};
  return matches.filter(({ mode }) => plan.some((edit) => edit.mode === mode));
}

/** Adds to each failing cell the failure modes that it matched, and for which a solution changes keys. */
export function withModes(row: Row, solutions: readonly Solution[]): Row {
  const matches = solutions.flatMap((solution) => plannedMatches(row, solution));
  const cells = row.cells.map((cell, cellIndex) => {
    const fixedModes = matches.flatMap((match) =>
      match.at === cellIndex ? summarizeFailureMode(match.mode) : [],
    );
    const modes = uniqueBy([...fixedModes, ...(cell.modes ?? [])], ({ id }) => id);
    return modes.length > 0 && !cell.holds ? { ...cell, modes } : cell;
  });
  return { ...row, cells };
}

/** @param numberedModes the modes in the order in which the report numbers their changes */
export function outcomeAfter(
  row: Row,
  solution: Solution,
  numberedModes: readonly ResolvedFailureMode[],
): Row['after'] {
  const trial = solution.after.get(row.name);
  if (!trial) return undefined;

  const neededModes = modesNeededBy(row, solution);
  const changes = numberedModes.flatMap((mode, at) => (neededModes.includes(mode) ? at + 1 : []));
  return { ...outcomeOf(trial), changes };
}

export function modesNeededBy(row: Pick<Row, 'name'>, solution: Solution): ResolvedFailureMode[] {
  const confirmed = solution.after.get(row.name);
  const failing = solution.rows.find(({ trial }) => trial.failure.name === row.name);
  if (!confirmed || !failing) return [];

  // A change that another row has put into the plan may match this one without helping it.
  const helpfulModes = plannedMatches(row, solution)
    .filter(({ at }) => failing.isBetterIn(confirmed.row, at))
    .map(({ mode }) => mode);
  return [
    ...helpfulModes,
    ...failing.hiddenNeeds.filter((mode) => modesOf(solution).includes(mode)),
  ];
}

/** Names the rows that a change is for. If it improved no row's worst run, these are the rows that asked for it. */
export function rowsNeeding(mode: ResolvedFailureMode, solution: Solution): string[] {
  const failures = solution.rows.map(({ trial }) => trial.failure);
  const improved = failures.filter((failure) => modesNeededBy(failure, solution).includes(mode));
  const matching = failures.filter((failure) =>
    plannedMatches(failure, solution).some((match) => match.mode === mode),
  );
  return (improved.length > 0 ? improved : matching).map(({ name }) => name);
}

function outcomeOf({ row }: RowTrial): RowOutcome {
  const { name: _, alike: __, singlePoints: ___, ...outcome } = row;
  return outcome;
}

/** Returns a decision for each unsafe change, bundled with the safe changes that its rows also need. */
export function decisionsOf(solution: Solution, baseline: Baseline): AdviceDecision[] {
  const { after } = solution;
  return modesOf(solution).flatMap((mode) => {
    if (mode.saferFix === undefined) return [];
    const modesOfRow = (name: string) =>
      plannedMatches({ name }, solution).map((match) => match.mode);
    const rowNames = [...after.keys()].filter((name) => modesOfRow(name).includes(mode));
    const companions = rowNames
      .flatMap(modesOfRow)
      .filter(({ saferFix }) => saferFix === undefined);
    return {
      ...changeOf([mode, ...new Set(companions)], solution, baseline),
      alternative: mode.saferFix,
      rows: rowNames.map((name) => ({ name, after: outcomeOf(after.get(name)!) })),
    };
  });
}

export function changeOf(
  modes: readonly ResolvedFailureMode[],
  proposal: Omit<Proposal, 'changed'>,
  baseline: Baseline,
): AdvisedChange {
  const set = modes.flatMap((mode) =>
    keysOf(mode, proposal.plan).map((key) => changedKey(key, mode, baseline)),
  );
  const { id, why } = modes[0]!;
  const shortens = longestWait(modes[0]!, proposal);
  const price = modes.flatMap(({ cost }) => cost ?? []).join(' ');
  return { id, set, price, why, ...(shortens && { shortens }) };
}

/**
 * Returns the longest wait for one of the mode's keys. If there is none, as with fencing, returns the longest matching
 * outage.
 */
function longestWait(
  mode: ResolvedFailureMode,
  { rows }: Pick<Proposal, 'rows'>,
): AdvisedChange['shortens'] {
  const cells = rows.flatMap(({ matches }) =>
    matches.flatMap((match) => (match.mode === mode ? match.cell : [])),
  );
  const usesKeyOfMode = (formula = '') =>
    mode.set!.some(({ key }) => keysIn(formula).includes(key));
  const waits = cells.flatMap(({ service, fault = '', outage }) =>
    (outage?.spent ?? []).flatMap(({ key, ms }) =>
      usesKeyOfMode(key) ? { service, fault, ms } : [],
    ),
  );
  const outages = cells.flatMap(({ service, fault = '', outageMs: ms = 0, lost }) =>
    !hasLoss({ lost }) ? { service, fault, ms, isWholeOutage: true } : [],
  );
  return maxBy(waits.length > 0 ? waits : outages, ({ ms }) => ms);
}

function keysOf(mode: ResolvedFailureMode, plan: KeyChangePlan): KeyChange[] {
  return plan.flatMap((edit) => (edit.mode === mode ? edit.keys : []));
}

function changedKey(
  change: KeyChange,
  mode: ResolvedFailureMode,
  { config }: Baseline,
): ChangedKey {
  const { file, key, value, isPlaceholder, readers, restart, floor } = change;
  const { hosts } = config.cluster;
  const before = presentValue(change, config);
  const lowest = mode.set!.find((declared) => declared.key === key)!.value;

  return {
    file,
    key,
    value,
    before,
    ...(isPlaceholder && { isPlaceholder }),
    ...(readers && { readers }),
    ...(restart && {
      restart: restart.filter((role) => hosts.some(({ roles }) => roles.includes(role))),
    }),
    ...(floor && { floor: { value: lowest, reason: floor.reason, source: floor.source } }),
  };
}

/** The value that a host sets, or else the release's default, or else the declared default. */
export function presentValue(
  { file, key }: KeyChange,
  { cluster, registry }: Pick<Baseline['config'], 'cluster' | 'registry'>,
): ChangedKey['before'] {
  const { hosts } = cluster;
  return (
    hosts.map(({ conf }) => conf[file]?.keys[key]).find((text) => text !== undefined) ??
    hosts[0]?.release?.defaults[key] ??
    [...registry.configurationFiles.values()]
      .map(({ definition }) => definition.keys[key]?.default)
      .find((text) => text !== undefined)
  );
}

/** Returns a function that measures the longest pause a role tolerates before and after the changes, once per role. */
export function costMeter({ plan, changed }: Proposal, baseline: Baseline) {
  const pausesByRole = new Map<string, Promise<NonNullable<AdvisedChange['pauses']>>>();

  const measure = async (role: string) => {
    const timeouts = plan
      .flatMap((edit) => edit.keys)
      .filter(({ floor }) => floor?.pauses?.includes(role) && floor.unit === 'ms');
    const oldTimeoutsMs = timeouts.map(({ floor }) => floor!.present);
    const newTimeoutsMs = timeouts.map(({ value }) => Number(value));
    const [before, after] = await Promise.all([
      measurePauseTolerance(role, baseline, oldTimeoutsMs),
      measurePauseTolerance(role, changed, newTimeoutsMs),
    ]);
    return before && after ? [{ role, before, after }] : [];
  };

  return async (mode: ResolvedFailureMode): Promise<Pick<AdvisedChange, 'pauses'>> => {
    const roles = [...new Set(keysOf(mode, plan).flatMap(({ floor }) => floor?.pauses ?? []))];
    for (const role of roles) if (!pausesByRole.has(role)) pausesByRole.set(role, measure(role));
    const pauses = (await Promise.all(roles.map((role) => pausesByRole.get(role)!))).flat();
    return pauses.length > 0 ? { pauses } : {};
  };
}

/** For each service that misses its limit although it recovers, returns a limit that its rows meet with a margin. */
export function limitsThatAreMet(
  trials: readonly RowTrial[],
  { config }: Baseline,
): Record<string, number> {
  const limits = config.services.flatMap(({ name, plugin }, cellIndex) => {
    const cells = trials.map(({ row }) => row.cells[cellIndex]!).filter(({ unknown }) => !unknown);
    const longestMs = Math.max(0, ...cells.map(outageLengthMs).filter(Number.isFinite));
    if (longestMs <= limitOf(config, name)) return [];
    const stepMs = LIMIT_STEP_MS[plugin.service?.isBatch ? 'batch' : 'interactive'];
    return [[name, Math.ceil(longestMs / TARGET_SHARE_OF_LIMIT / stepMs) * stepMs]];
  });
  return Object.fromEntries(limits);
}
