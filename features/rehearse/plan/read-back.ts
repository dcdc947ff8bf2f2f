/** Plans the last step of a plan and of each rollback, which reads the changed values from the running daemons. */

import { posix } from 'node:path';
import { compact, groupBy, unique } from '../../../core/base/util/lists.ts';
import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import type { ShellCommand } from '../../../core/plugin/declarations/procedure.ts';
import { changesBetween, isRedactedValue } from '../../changes/settings.ts';
import { hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import { commandsOf, hostsLike, inLoop, pasted, typedOf } from '../runbook/shell-commands.ts';
import {
  listDaemons,
  type NotReadBack,
  type OperatorLine,
  type StepCommands,
  type TrialDaemon,
} from './plan.ts';
import type { RoleCatalog } from './roles.ts';

/** The timeout for reading a value back. It is short, since the daemons have already passed their health checks. */
const LIMIT_MS = 30_000;

interface DaemonReadBack extends TrialDaemon {
  readonly check: ShellCommand | undefined;
  /** The changed keys and files that `check` does not cover. */
  readonly uncovered: readonly string[];
}

/**
 * Returns checks that the running daemons report the values in `to`, for each setting that differs from `from`. The
 * changes that no check covers are listed by role in `notReadBack`.
 */
export function planReadBack(
  subject: RolloutClusters,
  roles: RoleCatalog,
  from: ClusterPlan,
  to: ClusterPlan,
): { readonly checks: StepCommands; readonly notReadBack: readonly NotReadBack[] } {
  const readBacks = roles
    .sorted(listDaemons(to.hosts))
    .map((daemon) => readBackOf(daemon, subject, roles, { from, to }));
  const notReadBack = listUncovered(readBacks);

  if (subject.pods.size > 0) {
    const podChecks = compact(readBacks.map(({ check }) => check));
    return { checks: commandsOf(podChecks, subject, roles), notReadBack };
  }

  return { checks: pasted(mergeIntoLoops(readBacks, subject, roles), subject), notReadBack };
}

function readBackOf(
  { host: name, role }: TrialDaemon,
  { pods }: RolloutClusters,
  roles: RoleCatalog,
  { from, to }: Record<'from' | 'to', ClusterPlan>,
): DaemonReadBack {
  const host = hostNamed(to.hosts, name)!;
  const procedure = roles.procedureOf(role);
  const isPod = pods.has(name);

  const oldConf = hostNamed(from.hosts, name)?.conf ?? host.conf;
  const changes = changesBetween(oldConf, host.conf, roles.registry).filter(
    (change) => roles.reads(role, change, host) && !procedure?.isMemberList?.(change, host),
  );

  // Skip refreshed keys, since a daemon may keep publishing the old value after a refresh.
  const readable = changes.filter(
    (change) =>
      change.key !== undefined &&
      !isRedactedValue(change.after ?? '') &&
      (isPod || !procedure?.refreshedWith?.(change, host, to)),
  );

  const checkingHost = isPod ? host : (hostNamed(to.hosts, roles.adminHost) ?? host);
  const command =
    readable.length > 0 ? procedure?.readBack?.(readable, host, checkingHost, to) : undefined;
  const check = command && {
    shows: `${role} on ${name} has these values`,
    otherwise: 'If it answers, it reads other files, or has not restarted.',
    limitMs: LIMIT_MS,
    ...command,
    isRepeated: true,
  };

  const uncovered = changes
    .filter(({ key }) => key === undefined || !command?.keys.includes(key))
    .map(({ key, file }) => key ?? posix.basename(file));
  return { host: name, role, check, uncovered };
}

function listUncovered(readBacks: readonly DaemonReadBack[]): NotReadBack[] {
  return groupBy(readBacks, ({ role }) => role).flatMap((sameRole) => {
    const names = unique(sameRole.flatMap(({ uncovered }) => uncovered));
    return names.length > 0 ? { role: sameRole[0]!.role, names } : [];
  });
}

/**
 * Writes each check in two forms: `standalone` names its host, and `loopBody` has `$host` instead. Checks with the same
 * body become one loop, which also covers the workers that are not simulated. A single host needs no loop.
 */
function mergeIntoLoops(
  readBacks: readonly DaemonReadBack[],
  subject: RolloutClusters,
  roles: RoleCatalog,
): OperatorLine[] {
  const forms = readBacks.flatMap(({ host, check }) => {
    if (!check) return [];

    const standalone = typedOf(check, roles);
    const loop = { from: check.host, names: [host], alike: [], isOnEach: false };
    return { host, standalone, loopBody: inLoop(standalone, host, loop) };
  });
  const groups = groupBy(forms, ({ loopBody: { hosts, note, run } }) => `${hosts} ${note} ${run}`);

  return groups.map((sameBody) => {
    const { standalone, loopBody } = sameBody[0]!;
    const names = sameBody.map(({ host }) => host);
    const alike = hostsLike(subject, names);
    const loop = { ...loopBody.loop!, names, alike };
    return names.length + alike.length > 1 ? { ...loopBody, loop } : standalone;
  });
}
