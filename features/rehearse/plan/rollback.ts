/**
 * Plans the rollback from each step of a plan. Also plans round trips: single runs that roll forward and then test many
 * rollbacks.
 */

import { groupBy } from '../../../core/base/util/lists.ts';
import { masterRoleQuorums } from '../../../core/scenario/single-points.ts';
import { changesBetween } from '../../changes/settings.ts';
import { hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import type { ClusterState, RunningDaemon } from './cluster-state.ts';
import { intersectDaemons, type PlanStep, subtractDaemons, type TrialDaemon } from './plan.ts';
import { Planner, type TrackedPlan, type TrackedStep } from './planner.ts';
import type { RoleCatalog } from './roles.ts';

/** The time for an operator to notice that a daemon stays down, or for a newly started daemon to join. */
export const PAUSE = { wait: '15s' };

interface PlanContext {
  readonly subject: RolloutClusters;
  readonly roles: RoleCatalog;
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
  const isRolledOut = ({ host }: TrialDaemon) => subject.pods.get(host)?.workload.isRolledOut;
  const quorums = masterRoleQuorums(roles.registry.plugins);
  // Each pass undoes one file change, newest first: it stops the daemons added since (`surplus`), restores the files,
  // starts the missing daemons, and updates the outdated ones. The final `undefined` is a pass for whatever preceded
  // the first change. So `at + 1` is the older revision, and `at - 1` the newer one.
  const revisions = [...state.history.toReversed(), undefined];

  let down = broken;
  for (const [at, revision] of revisions.entries()) {
    const { daemons } = revision?.before ?? initial;
    const surplus = subtractDaemons(planner.state.daemons, daemons);

    // The daemons that the plan stopped between the older revision and this one.
    const stopped = subtractDaemons((revisions[at + 1]?.before ?? initial).daemons, daemons);
    // A quorum member that was stopped before the edit must be running again before its peers count it.
    const members = stopped.filter(({ role }) => quorums.get(role) === 'majority');
    const masters = roles.sorted(stopped.filter(({ role }) => quorums.get(role) === 'one'));
    // The peer of a master that has moved restarts last, when that master is back and can take over.
    const peers = planner.state.daemons.filter(
      ({ role }) =>
        roles.procedureOf(role)?.move &&
        [masters, surplus].every((list) => list.some((other) => other.role === role)),
    );

    for (const daemon of roles.sorted(subtractDaemons(surplus, members)).toReversed())
      planner.retire(daemon);
    if (revision) planner.undo(revision);

    const stillDown = intersectDaemons(down, planner.state.daemons);
    for (const own of groupBy(stillDown, ({ host }) => host)) planner.restartFailed(own);
    down = [];

    const started = roles.sorted(subtractDaemons([...daemons, ...members], planner.state.daemons));
    // Check a member right away only if it replaces none. A replacement can join only once its peers know its address.
    const joined = surplus.length === 0 ? intersectDaemons(started, members) : [];
    for (const daemon of started) {
      const { host, role } = daemon;
      const checks = joined.includes(daemon) ? planner.checks(host, role) : [];
      planner.step(`Start ${role} on ${host}`, [planner.start(host, role), ...checks]);
    }
    // Kubernetes replaces pods in the same order each time.
    planner.updateAll(planner.state.daemons.filter(isRolledOut));

    // Restart in reverse rollout order, so that only the old and new combinations of the rollout occur.
    const latest = (revisions[at - 1]?.before ?? state).daemons;
    for (const daemon of subtractDaemons([...latest.toReversed(), ...planner.state.daemons], peers))
      planner.updateDaemon(daemon);
    for (const { host, role } of subtractDaemons(started, joined))
      planner.step(`Check ${role} on ${host}`, planner.checks(host, role));
    updateAfterStart(planner, peers, masters);
  }

  planner.readBack(subject.target);
  if (state.history.length > 0) planner.restartClients();
  return planner.steps.filter(({ commands }) => commands.length > 0);
}

/** If one of `peers` is outdated, starts `masters`, waits until they are ready, and then updates the peers. */
function updateAfterStart(
  planner: Planner,
  peers: readonly TrialDaemon[],
  masters: readonly TrialDaemon[],
) {
  if (!peers.some(({ host, role }) => planner.isOutdated(host, role))) return;
  for (const { host, role } of masters)
    planner.step(`Start ${role} on ${host}`, [planner.start(host, role)]);
  for (const { host, role } of masters)
    planner.step(`Check ${role} on ${host}`, planner.checks(host, role));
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

  // No detour can begin while a daemon is down. So detours begin after the last step that brings one back or, if there
  // is no such step (-1 + 1 is 0), at the end.
  const firstMeeting = first.stopped
    ? first.undoSteps.findLastIndex(({ restartsFailedDaemon }) => restartsFailedDaemon) + 1 ||
      first.undoSteps.length
    : 0;

  for (let at = 0; at <= first.undoSteps.length; at++) {
    const state = first.undoSteps[at - 1]?.states.at(-1) ?? stateAfter(plan, first.step);
    const rest = first.undoSteps.slice(at);
    for (const rollback of at >= firstMeeting ? others : []) {
      const detour = rollbacks.includes(rollback)
        ? undefined
        : planDetour(context, plan, state, rest, rollback);
      if (!detour) continue;
      rollbacks.push(rollback);
      legs.push(...detour.map((step) => ({ step, rollback })));
    }
    if (rest[0]) legs.push({ step: rest[0], rollback: first });
  }

  return { rollbacks, forwardSteps: plan.steps.slice(0, stepsBefore(first)), legs };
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
  const rest = ahead.filter(
    (step) => step.typed.some(({ repeat }) => !repeat) || step.pod || ids.includes(stepId(step)),
  );
  const count = rollback.undoSteps.length - rest.length;
  if (count < 0 || rest.some((step, at) => stepId(step) !== ids[count + at])) return undefined;

  const own = rollback.undoSteps.slice(0, count);
  const start = stateAfter(plan, stepsBefore(rollback));
  const end = own.at(-1)?.states.at(-1) ?? start;
  const isBack =
    end.history.length === state.history.length &&
    end.daemons.length === state.daemons.length &&
    haveSameSettings(context, state.daemons, end.daemons);
  const entry = isBack && planEntry(context, plan, state, start);
  return entry ? [...entry, ...(rollback.stopped ? [rollback.stopped] : []), ...own] : undefined;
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
  const members = { title: 'Change the members again', commands: [...commands, PAUSE] };
  return [...edits, ...(commands.length > 0 ? [members] : [])];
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
