/** Plans the last step of a plan and of each rollback, which reads the changed values from the running daemons. */

import { posix } from 'node:path';
import { compact, groupBy, unique } from '../../../core/base/util/lists.ts';
import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import { changesBetween, isRedactedValue } from '../../changes/settings.ts';
import { hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import { commandsOf, hostsLike, inLoop, pasted, typedOf } from '../runbook/shell-commands.ts';
import { listDaemons, type NotReadBack, type OperatorLine, type StepCommands } from './plan.ts';
import type { RoleCatalog } from './roles.ts';

/** The timeout for reading a value back. It is short, since the daemons have already passed their health checks. */
const LIMIT_MS = 30_000;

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
  const daemons = roles.sorted(listDaemons(to.hosts)).flatMap(({ host: name, role }) => {
    const [host, procedure] = [hostNamed(to.hosts, name)!, roles.procedureOf(role)];
    const was = hostNamed(from.hosts, name)?.conf ?? host.conf;
    const changes = changesBetween(was, host.conf, roles.registry).filter(
      (change) => roles.reads(role, change, host) && !procedure?.isMemberList?.(change, host),
    );
    const isPod = subject.pods.has(name);

    // Skip refreshed keys, since a daemon may keep publishing the old value after a refresh.
    const values = changes.filter(
      (change) =>
        change.key !== undefined &&
        !isRedactedValue(change.after ?? '') &&
        (isPod || !procedure?.refreshedWith?.(change, host, to)),
    );

    // The host that runs the check: the admin host if there is one, except that a pod checks itself.
    const on = (!isPod && hostNamed(to.hosts, roles.adminHost)) || host;
    const found = values.length > 0 ? procedure?.readBack?.(values, host, on, to) : undefined;
    const check = found && {
      shows: `${role} on ${name} has these values`,
      otherwise: 'If it answers, it reads other files, or has not restarted.',
      limitMs: LIMIT_MS,
      ...found,
      isRepeated: true,
    };
    const others = changes.filter(({ key }) => key === undefined || !found?.keys.includes(key));
    return { name, role, check, names: others.map(({ key, file }) => key ?? posix.basename(file)) };
  });
  const notReadBack = groupBy(daemons, ({ role }) => role)
    .map((own) => ({ role: own[0]!.role, names: unique(own.flatMap(({ names }) => names)) }))
    .filter(({ names }) => names.length > 0);

  if (subject.pods.size > 0)
    return {
      checks: commandsOf(compact(daemons.map(({ check }) => check)), subject, roles),
      notReadBack,
    };

  // Write each check in two forms: `standalone` names its host, and `loopBody` has `$host` instead. Checks with
  // the same body become one loop, which also covers the workers that are not simulated. A single host needs no loop.
  const checkForms = daemons.flatMap(({ name, check }) => {
    if (!check) return [];
    const standalone = typedOf(check, roles);
    const loop = { from: check.host, names: [name], alike: [], isOnEach: false };
    return { name, standalone, loopBody: inLoop(standalone, name, loop) };
  });
  const lines = groupBy(
    checkForms,
    ({ loopBody }) => `${loopBody.hosts} ${loopBody.note} ${loopBody.run}`,
  ).map((sameBody): OperatorLine => {
    const { standalone, loopBody } = sameBody[0]!;
    const names = sameBody.map(({ name }) => name);
    const alike = hostsLike(subject, names);
    const loop = { ...loopBody.loop!, names, alike };
    return names.length + alike.length > 1 ? { ...loopBody, loop } : standalone;
  });
  return { checks: pasted(lines, subject), notReadBack };
}
