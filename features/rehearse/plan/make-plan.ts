/** Plans a rollout (additions, then setting changes and restarts, then removals). */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Setting } from '../../../core/plugin/declarations/procedure.ts';
import { changesBetween } from '../../changes/settings.ts';
import {
  daemonChanges,
  hostNamed,
  type RolloutClusters,
  throwUnsupported,
} from '../../changes/subject.ts';
import type { ClusterState } from './cluster-state.ts';
import { daemonId, listDaemons, type Plan, subtractDaemons, type TrialDaemon } from './plan.ts';
import { type Edits, Planner, type TrackedPlan, type TrackedStep } from './planner.ts';
import { prepare } from './preparations.ts';
import type { RoleCatalog } from './roles.ts';
import { listRollbacks, type PlannedRollback, stepId } from './rollback.ts';

export interface GeneratedPlan extends Plan, TrackedPlan {
  readonly steps: readonly TrackedStep[];
  readonly rollbacks: readonly PlannedRollback[];
}

/**
 * Generates the rollout plan. The daemons in `restarts` are restarted even if their configuration is unchanged.
 * @throws QuorateError rehearse/unsupported
 */
export function makePlan(
  subject: RolloutClusters,
  roles: RoleCatalog,
  restarts: readonly TrialDaemon[],
): GeneratedPlan {
  const initial = initialState(subject.cluster.model.hosts, restarts);
  const planner = new Planner(subject, roles, initial, subject.target);

  const allEdits = (host: HostPlan, wanted: HostPlan) =>
    changesBetween(host.conf, wanted.conf, roles.registry);
  // Member lists are left to the procedures that add and remove daemons.
  const isMemberList = createMemberListTest(subject, roles);
  const ordinaryEdits: Edits = (host, wanted) =>
    allEdits(host, wanted).filter((change) => !isMemberList(change, host));

  planAdditions(planner, roles, ordinaryEdits);
  const leaving = surplusDaemons(planner, roles).filter(
    ({ role }) => roles.procedureOf(role)?.remove,
  );
  planRemovals(leaving, planner, roles, ordinaryEdits);
  refuseUnplannedDaemons(planner, roles);

  planner.edit(leaving.length > 0 ? 'Finish the files' : 'Change the files', allEdits);
  planner.updateAll(planner.state.daemons);
  const notReadBack = planner.readBack(subject.cluster.model);
  planner.restartClients();

  const plan = { steps: planner.steps, initial, notReadBack };
  const rollbacks = subject.next ? listRollbacks({ subject, roles }, plan) : [];
  const rollbackSteps = uniqueBy(
    rollbacks.flatMap(({ undoSteps }) => undoSteps),
    stepId,
  );
  return { ...plan, rollbacks, ...prepare(subject, roles, planner, rollbackSteps) };
}

function initialState(hosts: readonly HostPlan[], restarts: readonly TrialDaemon[]): ClusterState {
  const files = new Map(hosts.map(({ name, conf }) => [name, conf]));
  const forced = new Set(restarts.map(daemonId));
  const daemons = listDaemons(hosts).map((daemon) => ({
    ...daemon,
    loaded: forced.has(daemonId(daemon)) ? undefined : files.get(daemon.host),
  }));
  return { files, daemons, history: [] };
}

/** The daemons that are still to be added, in start order. */
function missingDaemons({ state, target }: Planner, roles: RoleCatalog): TrialDaemon[] {
  return roles.sorted(subtractDaemons(listDaemons(target.hosts), state.daemons));
}

/** The daemons that are still to be removed, in stop order. */
function surplusDaemons({ state, target }: Planner, roles: RoleCatalog): TrialDaemon[] {
  return roles.sorted(subtractDaemons(state.daemons, listDaemons(target.hosts))).toReversed();
}

function planAdditions(planner: Planner, roles: RoleCatalog, edits: Edits): void {
  for (const daemon of missingDaemons(planner, roles)) {
    if (!roles.procedureOf(daemon.role)?.add) continue;

    planner.edit(`Change the files of ${daemon.host}`, (host, wanted) =>
      host.name === daemon.host ? edits(host, wanted) : [],
    );
    planAdditionOrMove(daemon, surplusDaemons(planner, roles), planner, roles);
  }
}

function planRemovals(
  leaving: readonly TrialDaemon[],
  planner: Planner,
  roles: RoleCatalog,
  edits: Edits,
): void {
  if (leaving.length === 0) return;

  // Before removing a daemon, update the daemons whose settings may still refer to it.
  const filesBefore = planner.state.files;
  planner.edit('Change the files', edits);
  const readers = planner.state.daemons.filter(({ host, role }) => {
    const edited = planner.host(host);
    const changes = changesBetween(filesBefore.get(host)!, edited.conf, roles.registry);
    return changes.some((change) => roles.reads(role, change, edited));
  });
  planner.updateAll(subtractDaemons(readers, surplusDaemons(planner, roles)));

  for (const daemon of leaving) {
    planner.task = describeRemoval(daemon);
    roles.procedureOf(daemon.role)!.remove!(planner.host(daemon.host), planner);
  }
}

/** @throws QuorateError rehearse/unsupported if a daemon is still to be added or removed */
function refuseUnplannedDaemons(planner: Planner, roles: RoleCatalog): void {
  const unplanned = [
    ...missingDaemons(planner, roles).map(describeAddition),
    ...surplusDaemons(planner, roles).map(describeRemoval),
  ];
  throwUnsupported(unplanned.map((what) => ({ what, why: 'its plugin has no procedure for it' })));
}

function describeAddition({ host, role }: TrialDaemon): string {
  return `the new ${role} on ${host}`;
}

function describeRemoval({ host, role }: TrialDaemon): string {
  return `the removal of ${role} from ${host}`;
}

/** Plans the addition of a daemon. If a daemon that is being removed has the same id, plans a move instead. */
function planAdditionOrMove(
  { host, role }: TrialDaemon,
  surplus: readonly TrialDaemon[],
  planner: Planner,
  roles: RoleCatalog,
) {
  const procedure = roles.procedureOf(role)!;
  const { id } = roles.registry.roles.get(role)!.definition;
  const to = hostNamed(planner.target.hosts, host)!;
  const identity = (plan: HostPlan) => id?.(plan) && `${procedure.group?.(plan)} ${id(plan)}`;
  const from = surplus
    .flatMap((daemon) => (daemon.role === role ? planner.host(daemon.host) : []))
    .find((plan) => identity(plan) !== undefined && identity(plan) === identity(to));

  planner.task = describeAddition({ host, role });
  if (from && procedure.move) procedure.move(from, to, planner);
  else procedure.add!(to, planner);
}

/** Returns the roles that gain or lose daemons. */
export function rolesGainingOrLosingDaemons(subject: RolloutClusters): string[] {
  const { added, removed } = daemonChanges(subject);
  return [...new Set([...removed, ...added].map(({ role }) => role))];
}

/** Returns a test for whether a setting is the member list of a role that gains or loses daemons. */
export function createMemberListTest(subject: RolloutClusters, roles: RoleCatalog) {
  const procedures = rolesGainingOrLosingDaemons(subject).flatMap(
    (role) => roles.procedureOf(role) ?? [],
  );
  return (setting: Setting, host: HostPlan) =>
    procedures.some((procedure) => procedure.isMemberList?.(setting, host));
}
