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
import { daemonId, listDaemons, type Plan, subtractDaemons, type TrialDaemon } from './plan.ts';
import { Planner, type TrackedPlan, type TrackedStep } from './planner.ts';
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
  const { target } = subject;
  const { hosts } = subject.cluster.model;
  const files = new Map(hosts.map(({ name, conf }) => [name, conf]));
  const forced = new Set(restarts.map(daemonId));
  const daemons = listDaemons(hosts).map((daemon) => ({
    ...daemon,
    loaded: forced.has(daemonId(daemon)) ? undefined : files.get(daemon.host),
  }));
  const initial = { files, daemons, history: [] };
  const planner = new Planner(subject, roles, initial, target);
  const wanted = listDaemons(target.hosts);
  const isMemberList = createMemberListTest(subject, roles);
  // All changes except those to member lists, which are left to the procedures that add and remove daemons.
  const ordinaryEdits = (host: HostPlan, { conf }: HostPlan) =>
    changesBetween(host.conf, conf, roles.registry).filter((change) => !isMemberList(change, host));
  const missing = () => roles.sorted(subtractDaemons(wanted, planner.state.daemons));
  const surplus = () => roles.sorted(subtractDaemons(planner.state.daemons, wanted)).toReversed();

  for (const daemon of missing()) {
    if (!roles.procedureOf(daemon.role)?.add) continue;
    planner.edit(`Change the files of ${daemon.host}`, (host, next) =>
      host.name === daemon.host ? ordinaryEdits(host, next) : [],
    );
    add(daemon, surplus(), planner, roles);
  }
  const leaving = surplus().filter(({ role }) => roles.procedureOf(role)?.remove);
  if (leaving.length > 0) {
    // Before removing a daemon, update the daemons whose settings may still refer to it.
    const before = planner.state.files;
    planner.edit('Change the files', ordinaryEdits);
    const readers = planner.state.daemons.filter(({ host, role }) => {
      const now = planner.host(host);
      const changes = changesBetween(before.get(host)!, now.conf, roles.registry);
      return changes.some((change) => roles.reads(role, change, now));
    });
    planner.updateAll(subtractDaemons(readers, surplus()));
  }
  for (const { host, role } of leaving) {
    planner.task = `the removal of ${role} from ${host}`;
    roles.procedureOf(role)!.remove!(planner.host(host), planner);
  }
  const unplanned = [
    ...missing().map(({ host, role }) => `the new ${role} on ${host}`),
    ...surplus().map(({ host, role }) => `the removal of ${role} from ${host}`),
  ];
  throwUnsupported(unplanned.map((what) => ({ what, why: 'its plugin has no procedure for it' })));
  planner.edit(leaving.length > 0 ? 'Finish the files' : 'Change the files', (host, { conf }) =>
    changesBetween(host.conf, conf, roles.registry),
  );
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

/** Plans the addition of a daemon. If a daemon that is being removed has the same id, plans a move instead. */
function add(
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

  planner.task = `the new ${role} on ${host}`;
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
