/**
 * Attributes each failing cell to a single point of failure, a value that the importer guessed, or a failure mode.
 *
 * A cell becomes unknown, even if its runs passed, when a wrong guess or assumption of the import could reverse its
 * verdict. In this file, a "point" is a single point of failure.
 */

import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { Assumption } from '../../../core/plugin/declarations/assumption.ts';
import type { PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import { idOf, type Statement } from '../../../core/plugin/declarations/statement.ts';
import {
  findSinglePoints,
  masterRoleQuorums,
  type SinglePointOfFailure,
} from '../../../core/scenario/single-points.ts';
import { GUESS_FACTOR, type Guess, openAssumptions } from '../../import/index.ts';
import {
  dependsOnLogLine,
  type Evidence,
  isBlocker,
  type ResolvedFailureMode,
} from '../../trials/failure-modes.ts';
import { limitOf } from '../../trials/limits.ts';
import type { Cell, Row, RowOutcome } from '../assessment.ts';
import {
  assumptionsKey,
  describeDisagreement,
  describeUnverified,
  type OtherOutcomes,
  untestableAssumption,
} from './assumptions.ts';
import type { Baseline } from './baseline.ts';
import type { Injection, SingleFailure } from './failures.ts';
import { bugsOfFailure } from './known-bugs.ts';
import { LOST_FOLDERS } from './lost-folders.ts';
import { problemFields, problemsOf, type RowProblem } from './problems.ts';
import { dependsOn, type TrialConfig } from './scenarios.ts';
import { type Unknown, unknownBecause } from './unknown.ts';
import { unknownReason } from './wordings.ts';

/** What the cells of a row share. */
interface RowContext {
  readonly injection: Injection;
  readonly outcome: RowOutcome;
  readonly otherOutcomes: OtherOutcomes;
  /** The single points of failure that the fault hits. */
  readonly points: readonly SinglePointOfFailure[];
  readonly modes: readonly ResolvedFailureMode[];
  readonly config: TrialConfig;
}

/**
 * Turns a measured outcome into a row. If both a guess and an assumption make a cell unknown, the guess is reported.
 * `evidence` has one entry per cell, and `otherOutcomes` has the outcomes on the clusters of alternatives.ts.
 */
export function explainRow(
  failure: SingleFailure,
  outcome: RowOutcome,
  evidence: readonly Evidence[],
  { config, modes }: Baseline,
  otherOutcomes: OtherOutcomes = new Map(),
): Row {
  const injection = failure.injections[0]!;
  const points = singlePointsHitBy(injection, config);
  const context = { injection, outcome, otherOutcomes, points, modes, config };

  const cells = outcome.cells.map((_, at) => explainCell(at, evidence[at]!, context));
  const singlePoints = unique([
    ...cells.flatMap((cell) => cell.singlePoints ?? []),
    ...describeUnobservedPoints(context),
  ]);
  const bugs = knownBugProblems(failure, config);
  const holds =
    outcome.holds && singlePoints.length + bugs.length === 0 && cells.every((cell) => cell.holds);

  return {
    name: failure.name,
    alike: failure.equivalentTargets,
    ...outcome,
    cells,
    holds,
    ...problemFields([...problemsOf(outcome), ...bugs]),
    singlePoints,
  };
}

function explainCell(at: number, evidence: Evidence, context: RowContext): Cell {
  const { injection, outcome, points, modes, config } = context;
  const cell = outcome.cells[at]!;
  const { plugin } = config.services[at]!;

  // A daemon that came back, or would have with its data, is not what the service lacks.
  const { returnedRoles = [], facts } = evidence;
  const stoppingPoints = points
    .filter(({ role }) => !facts.isDueToLostFolders && !returnedRoles.includes(role))
    .filter(({ role }) => cell.needsOperator && dependsOn(plugin, role, config));
  const hasSinglePoint = stoppingPoints.length > 0;
  const matching = cell.holds ? [] : matchingModes(evidence, modes);

  const guess = cell.holds
    ? uncertaintyOfPass(cell, plugin, injection, config)
    : uncertaintyOfFailure(cell, injection, stoppingPoints, matching, config);
  const unknown = guess
    ? unknownBecause(guess)
    : uncertaintyOfAssumptions(at, hasSinglePoint, context);
  const unknownFields = unknown && { holds: false, ...unknown };

  if (hasSinglePoint) {
    const singlePoints = stoppingPoints.map((point) => formatSinglePoint(point, config));
    return { ...cell, ...unknownFields, singlePoints };
  }

  const stoppedBy = cell.needsOperator ? causesOfStop(evidence, matching) : [];
  // Skip failure modes whose fix changes keys. They are added later, once the search has shown that the fix helps.
  const modesWithoutKeys = matching.filter(({ set }) => !set);

  return {
    ...cell,
    ...(stoppedBy.length > 0 && { stoppedBy }),
    ...unknownFields,
    ...(modesWithoutKeys.length > 0 && { modes: modesWithoutKeys.map(summarizeFailureMode) }),
  };
}

function matchingModes(
  evidence: Evidence,
  modes: readonly ResolvedFailureMode[],
): ResolvedFailureMode[] {
  // Lost folders cause the symptoms of other modes, too.
  return modes
    .filter(({ id }) => !evidence.facts.isDueToLostFolders || id === LOST_FOLDERS)
    .filter((mode) => mode.matches(evidence))
    .map((mode) => markIfSuspected(mode, evidence));
}

function uncertaintyOfAssumptions(
  at: number,
  hasSinglePoint: boolean,
  { injection, outcome, otherOutcomes, config }: RowContext,
): Unknown | undefined {
  const cell = outcome.cells[at]!;
  const assumptions = relevantAssumptions(at, injection, outcome, config);

  const untestable = untestableAssumption(assumptions, cell, injection, config);
  if (untestable) return describeUnverified([untestable]);

  const alternatives = otherOutcomes.get(assumptionsKey(assumptions));
  return describeDisagreement(cell, assumptions, alternatives, hasSinglePoint);
}

/** Describes the single points of failure whose service has no clients, and hence no cell. */
function describeUnobservedPoints({ injection, points, config }: RowContext): string[] {
  if (injection.fault.fault === 'disk') return [];

  const masters = masterRoleQuorums(config.registry.plugins);
  const hasClients = (role: string) =>
    config.services.some(({ plugin }) => plugin === ownerOf(role, config));
  return points
    .filter(({ role }) => masters.has(role) && !hasClients(role))
    .map((point) => formatSinglePoint(point, config));
}

function knownBugProblems(failure: SingleFailure, config: TrialConfig): RowProblem[] {
  return bugsOfFailure(failure, config)
    .filter(({ failsRow }) => failsRow)
    .map(({ bug, service, what }) => ({
      kind: 'known-bug',
      of: bug,
      text: `${service} has the bug ${bug}: ${what}`,
    }));
}

/** Returns the unverified assumptions that could flip the verdict of the cell at index `at`. */
export function relevantAssumptions(
  at: number,
  injection: Injection,
  outcome: RowOutcome,
  config: TrialConfig,
): Assumption[] {
  const cell = outcome.cells[at]!;
  const isNeeded = (role: string) => dependsOn(config.services[at]!.plugin, role, config);
  const hasSinglePoint =
    cell.needsOperator && singlePointsHitBy(injection, config).some(({ role }) => isNeeded(role));
  const unverified = openAssumptions(config.assumed, {
    ...serviceEvidenceOf(cell, injection, outcome, config),
    dependsOn: isNeeded,
    followsFromSource:
      hasSinglePoint || outageWithStatedKeys(cell, config) > limitOf(config, cell.service),
  });
  return uniqueBy(unverified, idOf);
}

function causesOfStop(evidence: Evidence, matching: readonly ResolvedFailureMode[]): string[] {
  return matching
    .filter((mode) => isBlocker(mode, evidence))
    .map(({ why, fix }) => `${why} ${fix}`);
}

function markIfSuspected(mode: ResolvedFailureMode, evidence: Evidence): ResolvedFailureMode {
  if (!dependsOnLogLine(mode, evidence)) return mode;
  return { ...mode, why: `A log suggests a possible cause: ${mode.why}` };
}

/** Describes the fault and its result in the terms by which `openAssumptions` selects the relevant assumptions. */
function serviceEvidenceOf(
  cell: Cell,
  { hosts, role, fault, isOfRack = false }: Injection,
  { down = [] }: RowOutcome,
  config: TrialConfig,
) {
  return {
    hit: role ? [role] : hosts.flatMap(({ roles }) => roles),
    fails: role ? 'process' : 'host',
    isOfRack,
    isSilent: fault.fault !== 'kill' && fault.fault !== 'stop',
    holds: cell.holds,
    shareOfLimit: (cell.outageMs ?? 0) / limitOf(config, cell.service),
    awaitsRestart: cell.needsOperator && (fault.fault === 'kill' || down.length > 0),
  } as const;
}

/** The outage without the time spent on timeouts that have their default. */
function outageWithStatedKeys({ outageMs = 0, outage }: Cell, { cluster }: TrialConfig): number {
  const isSet = (key: string) =>
    cluster.hosts.some(({ conf }) => Object.values(conf).some(({ keys }) => key in keys));
  // `key` may be a formula over several keys. It counts as a default only if the files set none of them.
  const defaultTimeouts = (outage?.spent ?? []).filter(
    ({ key }) => key && !key.split(' ').some(isSet),
  );
  return defaultTimeouts.reduce((rest, { ms }) => rest - ms, outageMs);
}

export function summarizeFailureMode({
  id,
  why,
  fix,
}: ResolvedFailureMode): NonNullable<Cell['modes']>[number] {
  return { id, why, fix };
}

function singlePointsHitBy(
  { hosts, role }: Injection,
  { cluster, registry }: TrialConfig,
): SinglePointOfFailure[] {
  const isLost = (host: string, candidateRole: string) =>
    hosts.some(({ name }) => name === host) && (role ?? candidateRole) === candidateRole;
  return findSinglePoints(cluster, registry, isLost);
}

function ownerOf(role: string, { registry }: TrialConfig): PluginDefinition | undefined {
  return registry.plugins.find(
    (plugin) => masterRoleQuorums([plugin]).has(role) || plugin.roles?.[role],
  );
}

/** Returns the import's guess about how many daemons of this role there are, or where they run. */
function guessAboutDaemons(role: string, { guesses }: TrialConfig): Guess | undefined {
  return guesses.find(({ kind, roles }) => kind !== 'keys' && roles.includes(role));
}

function formatSinglePoint({ role, advice }: SinglePointOfFailure, config: TrialConfig): string {
  const guess = guessAboutDaemons(role, config);
  if (!guess) return advice;
  if (guess.isCounted)
    return `The files start no other ${role}, but its host is a guess: ${advice}`;
  return `The files do not say how many ${role}s there are. If the guess is right, ${advice}`;
}

/**
 * Says why a failing cell might pass on the real cluster, or returns undefined if no guess could be to blame. The first
 * case that applies decides:
 * 1. Single points of failure stop the service. All of them must rest on guesses, since a certain one fails the cell.
 * 2. A failure mode blames too few daemons of a role whose hosts were guessed.
 * 3. The clients recovered, and guessed timeouts may explain why they were late.
 */
function uncertaintyOfFailure(
  cell: Cell,
  injection: Injection,
  points: readonly SinglePointOfFailure[],
  modes: readonly ResolvedFailureMode[],
  config: TrialConfig,
): Statement | undefined {
  if (points.length > 0) {
    const guesses = points.map(({ role }) => guessAboutDaemons(role, config));
    // The loss of the only daemon is the same on any host.
    const isCertain = guesses.some((guess) => !guess || (guess.isCounted && injection.role));
    return isCertain ? undefined : uncertainCount(points[0]!.role, guesses[0]!);
  }

  for (const { tooFew } of modes) {
    const guess = tooFew && guessAboutDaemons(tooFew, config);
    if (guess) return uncertainCount(tooFew, guess);
  }
  return cell.needsOperator ? undefined : uncertaintyOfKeys(cell, config);
}

/**
 * Says why a passing cell might fail on the real cluster, if it might. Either a master's standby is on a host that was
 * only guessed, or the failed role has guessed keys, and an outage `GUESS_FACTOR` times as long would exceed the limit.
 */
function uncertaintyOfPass(
  cell: Cell,
  plugin: PluginDefinition,
  injection: Injection,
  config: TrialConfig,
): Statement | undefined {
  return (
    uncertaintyOfStandby(plugin, injection, config) ??
    uncertaintyOfNarrowPass(cell, plugin, injection, config)
  );
}

function uncertaintyOfStandby(
  plugin: PluginDefinition,
  injection: Injection,
  config: TrialConfig,
): Statement | undefined {
  const masters = masterRoleQuorums(config.registry.plugins);
  for (const guess of config.guesses.filter(({ kind }) => kind === 'hosts')) {
    // The importer guessed the number of hosts, so assume the worst: the failing hosts are the only ones.
    const hosts = config.cluster.hosts.filter(
      ({ name }) =>
        !guess.hosts.includes(name) || injection.hosts.some((lost) => lost.name === name),
    );
    const point = singlePointsHitBy(injection, {
      ...config,
      cluster: { ...config.cluster, hosts },
    }).find(
      (candidate) =>
        masters.has(candidate.role) &&
        guess.roles.includes(candidate.role) &&
        dependsOn(plugin, candidate.role, config),
    );
    if (point && injection.fault.fault !== 'disk') return uncertainCount(point.role, guess);
  }
  return undefined;
}

function uncertaintyOfNarrowPass(
  cell: Cell,
  plugin: PluginDefinition,
  injection: Injection,
  config: TrialConfig,
): Statement | undefined {
  if (GUESS_FACTOR * (cell.outageMs ?? 0) <= limitOf(config, cell.service)) return undefined;

  const lostRoles = injection.role
    ? [injection.role]
    : injection.hosts.flatMap(({ roles }) => roles);
  const guess = config.guesses.find(
    ({ kind, roles }) =>
      kind === 'keys' && roles.some((role) => lostRoles.includes(role) && plugin.roles?.[role]),
  );
  return guess && unknownReason('guessed-timeouts', { roles: guess.roles, detail: guess.supply });
}

function uncertainCount(role: string, { supply, isCounted }: Guess): Statement {
  return unknownReason(isCounted ? 'guessed-host' : 'guessed-count', { role, detail: supply });
}

/** Returns an explanation if the outage exceeds the limit only because of guessed timeouts. */
function uncertaintyOfKeys(cell: Cell, config: TrialConfig): Statement | undefined {
  const { outageMs = 0, outage } = cell;
  for (const { keys, supply } of config.guesses) {
    const spent = (outage?.spent ?? []).filter(({ key: formula = '' }) =>
      keys.some(({ key }) => formula.split(' ').includes(key)),
    );
    const unguessedMs = spent.reduce((sum, { ms }) => sum - ms, outageMs);
    if (unguessedMs > limitOf(config, cell.service) || outageMs <= limitOf(config, cell.service))
      continue;
    const names = [...new Set(spent.map(({ key }) => key!))];
    return unknownReason('guessed-values', { keys: names, detail: supply });
  }
  return undefined;
}
