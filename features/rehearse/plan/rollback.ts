/**
 * Plans the rollback from each step of a plan. Also plans round trips: single runs that roll forward and then test many
 * rollbacks.
 */

import { groupBy } from '../../../core/base/util/lists.ts';
import { masterRoleQuorums } from '../../../core/scenario/single-points.ts';
import { changesBetween } from '../../changes/settings.ts';
import { hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import type { ClusterState, Revision, RunningDaemon } from './cluster-state.ts';
import { intersectDaemons, type PlanStep, subtractDaemons, type TrialDaemon } from './plan.ts';
import { Planner, type TrackedPlan, type TrackedStep } from './planner.ts';
import type { RoleCatalog } from './roles.ts';

/** The time for an operator to notice that a daemon stays down, or for a newly started daemon to join. */
export const PAUSE = { wait: '15s' };

interface PlanContext {
  readonly subject: RolloutClusters;
  readonly roles: RoleCatalog;
}

/** One pass of a rollback, which undoes one change of the files. */
interface UndoPass {
  /** Undefined in the last pass, which undoes whatever preceded the first change. */
  readonly revision: Revision | undefined;
  /** The daemons that ran just before this change. The pass returns to them. */
  readonly daemons: readonly TrialDaemon[];
  /** The daemons that ran just before the previous change. */
  readonly earlierDaemons: readonly TrialDaemon[];
  /** The daemons that ran just before the next change, in the order of their restarts. */
  readonly laterDaemons: readonly TrialDaemon[];
  readonly broken: readonly TrialDaemon[];
}

export interface PlannedRollback {
  /** The number of the plan step from which this rollback starts. */
  readonly step: number;
  /** Set if the rollback handles a daemon that fails to restart. Holds the plan step, truncated after the stop. */
  readonly stopped: PlanStep | undefined;
  readonly undoSteps: readonly TrackedStep[];
}

export interface RoundTrip {
  /** The rollbacks that the run tests. The first is followed from start to end, and the others are detours from it. */
  readonly rollbacks: readonly PlannedRollback[];
  /** The complete plan steps that run before any rollback. */
  readonly forwardSteps: readonly PlanStep[];
  /** The remaining steps, each with the rollback that it tests. */
  readonly legs: readonly { readonly step: PlanStep; readonly rollback: PlannedRollback }[];
}

/**
 * Restores each version of the files in reverse order, so configurations never differ more than they did during the
 * rollout. The `broken` daemons are restarted first. Returns undefined if a change is irreversible.
 */
export function planRollback(
  { subject, roles }: PlanContext,
  { initial }: TrackedPlan,
  state: ClusterState,
  broken: readonly TrialDaemon[],
  handlePrefix = 'back-',
): readonly TrackedStep[] | undefined {
  if (state.history.some(({ undo }) => !undo)) return undefined;

  // Mark broken daemons as unchecked, so that no pre-stop check waits for them.
  const marked = state.daemons.map((daemon) =>
    intersectDaemons([daemon], broken).length > 0 ? { ...daemon, isUnchecked: true } : daemon,
  );
  const start = { ...state, daemons: marked };
  const planner = new Planner(subject, roles, start, subject.cluster.model, handlePrefix);

  const newestFirst = [...state.history.toReversed(), undefined];
  for (const [at, revision] of newestFirst.entries()) {
    const older = newestFirst[at + 1];
    const newer = newestFirst[at - 1];
    planUndoPass({ subject, roles }, planner, {
      revision,
      daemons: (revision?.before ?? initial).daemons,
      earlierDaemons: (older?.before ?? initial).daemons,
      laterDaemons: (newer?.before ?? state).daemons,
      broken: at === 0 ? broken : [],
    });
  }

  planner.readBack(subject.target);
  if (state.history.length > 0) planner.restartClients();
  return planner.steps.filter(({ commands }) => commands.length > 0);
}

/** Stops the daemons added since the change, restores the files, starts the missing daemons, and updates the rest. */
function planUndoPass(
  { subject, roles }: PlanContext,
  planner: Planner,
  { revision, daemons, earlierDaemons, laterDaemons, broken }: UndoPass,
): void {
  const quorums = masterRoleQuorums(roles.registry.plugins);
  const surplus = subtractDaemons(planner.state.daemons, daemons);
  const stopped = subtractDaemons(earlierDaemons, daemons);

  // A quorum member that was stopped before the edit must be running again before its peers count it.
  const members = stopped.filter(({ role }) => quorums.get(role) === 'majority');
  const masters = roles.sorted(stopped.filter(({ role }) => quorums.get(role) === 'one'));
  // The peer of a master that has moved restarts last, when that master is back and can take over.
  const peers = planner.state.daemons.filter(
    ({ role }) => roles.procedureOf(role)?.move && hasRole(masters, role) && hasRole(surplus, role),
  );

  const retired = roles.sorted(subtractDaemons(surplus, members)).toReversed();
  for (const daemon of retired) planner.retire(daemon);
  if (revision) planner.undo(revision);

  const stillDown = intersectDaemons(broken, planner.state.daemons);
  for (const sameHost of groupBy(stillDown, ({ host }) => host)) planner.restartFailed(sameHost);

  const started = roles.sorted(subtractDaemons([...daemons, ...members], planner.state.daemons));
  // Check a member right away only if it replaces none. A replacement can join only once its peers know its address.
  const joined = surplus.length === 0 ? intersectDaemons(started, members) : [];
  planStarts(planner, started, joined);

  // Kubernetes replaces pods in the same order each time.
  const isRolledOut = ({ host }: TrialDaemon) => subject.pods.get(host)?.workload.isRolledOut;
  planner.updateAll(planner.state.daemons.filter(isRolledOut));

  // Restart in reverse rollout order, so that only the old and new combinations of the rollout occur.
  const restartOrder = [...laterDaemons.toReversed(), ...planner.state.daemons];
  for (const daemon of subtractDaemons(restartOrder, peers)) planner.updateDaemon(daemon);

  planChecks(planner, subtractDaemons(started, joined));
  updateAfterStart(planner, peers, masters);
}

function hasRole(daemons: readonly TrialDaemon[], role: string): boolean {
  return daemons.some((daemon) => daemon.role === role);
}

/** @param awaited the daemons whose step also waits until they are ready */
function planStarts(
  planner: Planner,
  daemons: readonly TrialDaemon[],
  awaited: readonly TrialDaemon[] = [],
): void {
  for (const daemon of daemons) {
    const { host, role } = daemon;
    const checks = awaited.includes(daemon) ? planner.checks(host, role) : [];
    planner.step(`Start ${role} on ${host}`, [planner.start(host, role), ...checks]);
  }
}

function planChecks(planner: Planner, daemons: readonly TrialDaemon[]): void {
  for (const { host, role } of daemons)
    planner.step(`Check ${role} on ${host}`, planner.checks(host, role));
}

/** If one of `peers` is outdated, starts `masters`, waits until they are ready, and then updates the peers. */
function updateAfterStart(
  planner: Planner,
  peers: readonly TrialDaemon[],
  masters: readonly TrialDaemon[],
) {
  if (!peers.some(({ host, role }) => planner.isOutdated(host, role))) return;

  planStarts(planner, masters);
  planChecks(planner, masters);
  planner.updateAll(peers);
}

/** Lists the rollbacks, from the last step to the first. An irreversible step has none. */
export function listRollbacks(context: PlanContext, plan: TrackedPlan): PlannedRollback[] {
  return [...plan.steps.entries()].toReversed().flatMap(([at, step]) => {
    const rollback = (broken: readonly TrialDaemon[], stopped?: PlanStep): PlannedRollback | [] => {
      const prefix = `${stopped ? 'down' : 'back'}-${at + 1}-`;
      const undoSteps = planRollback(context, plan, stateAfter(plan, at + 1), broken, prefix);
      return undoSteps ? { step: at + 1, stopped, undoSteps } : [];
    };
    const { restarts = [], down, title, typed } = step;
    if (restarts.length === 0) return rollback([]);
    const commands = [...down!.commands, PAUSE];
    const stopped = { title: `${title}, which stays down`, commands, typed };
    return [rollback([]), rollback(restarts, stopped)].flat();
  });
}

/**
 * Plans one run that rolls forward and then follows the first rollback. Where another rollback would merge into it, a
 * detour recreates that rollback's starting state and follows it to the merge point. Every included rollback is thus
 * tested in full, while shared steps run only once.
 */
export function planRoundTrip(
  context: PlanContext,
  plan: TrackedPlan,
  [first, ...others]: readonly [PlannedRollback, ...PlannedRollback[]],
): RoundTrip {
  const rollbacks = [first];
  const legs = first.stopped ? [{ step: first.stopped, rollback: first }] : [];

  const firstMergePoint = stepsUntilAllDaemonsRun(first);

  for (let at = 0; at <= first.undoSteps.length; at++) {
    const state = first.undoSteps[at - 1]?.states.at(-1) ?? stateAfter(plan, first.step);
    const stepsAhead = first.undoSteps.slice(at);
    const candidates = at >= firstMergePoint ? others : [];
    for (const rollback of candidates) {
      if (rollbacks.includes(rollback)) continue;
      const detour = planDetour(context, plan, state, stepsAhead, rollback);
      if (!detour) continue;
      rollbacks.push(rollback);
      legs.push(...detour.map((step) => ({ step, rollback })));
    }
    if (stepsAhead[0]) legs.push({ step: stepsAhead[0], rollback: first });
  }

  return { rollbacks, forwardSteps: plan.steps.slice(0, stepsBefore(first)), legs };
}

/** No detour can begin while a daemon is down. If no step brings the daemon back, detours begin at the end. */
function stepsUntilAllDaemonsRun({ stopped, undoSteps }: PlannedRollback): number {
  if (!stopped) return 0;

  const lastRestart = undoSteps.findLastIndex(({ restartsFailedDaemon }) => restartsFailedDaemon);
  return lastRestart < 0 ? undoSteps.length : lastRestart + 1;
}

/**
 * Returns the steps that lead from `state` to the start of `rollback`, and then follow it until only `ahead` remains.
 *
 * `ahead` is the rest of the first rollback. If that is [B, C] and `rollback` is [A, B, C], the detour rolls forward to
 * where `rollback` starts, and runs A. Returns undefined if `rollback` does not end with `ahead`, if A does not lead
 * back to `state`, or if `planEntry` finds no way forward.
 */
function planDetour(
  context: PlanContext,
  plan: TrackedPlan,
  state: ClusterState,
  ahead: readonly TrackedStep[],
  rollback: PlannedRollback,
): PlanStep[] | undefined {
  const ids = rollback.undoSteps.map(stepId);
  // Two rollbacks can still merge if they differ only by a step that just waits for checks.
  const sharedSteps = ahead.filter(
    (step) => step.typed.some(({ repeat }) => !repeat) || step.pod || ids.includes(stepId(step)),
  );
  const detourLength = rollback.undoSteps.length - sharedSteps.length;
  if (detourLength < 0 || sharedSteps.some((step, at) => stepId(step) !== ids[detourLength + at]))
    return undefined;

  const detourSteps = rollback.undoSteps.slice(0, detourLength);
  const start = stateAfter(plan, stepsBefore(rollback));
  const end = detourSteps.at(-1)?.states.at(-1) ?? start;
  const returnsToState =
    end.history.length === state.history.length &&
    end.daemons.length === state.daemons.length &&
    haveSameSettings(context, state.daemons, end.daemons);
  if (!returnsToState) return undefined;

  const entry = planEntry(context, plan, state, start);
  if (!entry) return undefined;
  return [...entry, ...(rollback.stopped ? [rollback.stopped] : []), ...detourSteps];
}

/** Returns the steps from one state to a later one, if no daemon needs a restart for it. */
function planEntry(
  context: PlanContext,
  plan: TrackedPlan,
  from: ClusterState,
  to: ClusterState,
): PlanStep[] | undefined {
  const revisions = to.history.slice(from.history.length);
  const started = context.roles.sorted(subtractDaemons(to.daemons, from.daemons));
  const asStarted = started.map((daemon) => ({ ...daemon, loaded: to.files.get(daemon.host) }));
  if (to.history.length < from.history.length || revisions.some(({ isLive }) => isLive))
    return undefined;
  if (!haveSameSettings(context, to.daemons, [...from.daemons, ...asStarted])) return undefined;

  const edits = revisions.map(
    (revision) => plan.steps.find(({ states }) => states.at(-1)?.history.at(-1) === revision)!,
  );
  const stops = subtractDaemons(from.daemons, to.daemons).map((daemon) => ({
    host: daemon.host,
    run: context.roles.stopLine(daemon),
  }));
  const commands = [...stops, ...started.map((daemon) => context.roles.startStep(daemon))];
  const membershipStep = { title: 'Change the members again', commands: [...commands, PAUSE] };
  return [...edits, ...(commands.length > 0 ? [membershipStep] : [])];
}

/** Whether each of these daemons is among `others`, with the same values of all settings that it reads. */
function haveSameSettings(
  { subject, roles }: PlanContext,
  daemons: readonly RunningDaemon[],
  others: readonly RunningDaemon[],
): boolean {
  return daemons.every(({ host, role, loaded = {} }) => {
    const [other] = intersectDaemons(others, [{ host, role }]);
    const plan = { ...hostNamed(subject.cluster.model.hosts, host)!, conf: loaded };
    const changes = other && changesBetween(loaded, other.loaded ?? {}, roles.registry);
    return changes?.every((change) => !roles.reads(role, change, plan)) ?? false;
  });
}

/** An id that is equal for steps with the same title and operator commands. */
export function stepId({ title, typed }: PlanStep): string {
  return JSON.stringify([title, typed]);
}

function stepsBefore({ step, stopped }: PlannedRollback): number {
  return stopped ? step - 1 : step;
}

export function stateAfter({ initial, steps }: TrackedPlan, count: number): ClusterState {
  return (
    steps
      .slice(0, count)
      .flatMap(({ states }) => states)
      .at(-1) ?? initial
  );
}
