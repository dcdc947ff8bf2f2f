/** Says why the service was expected to survive a fault: each role that the fault hit has a spare daemon. */

import { unique } from '../../../core/base/util/lists.ts';
import { NODE_ONLY_PLUGIN } from '../../../core/plugin/loading/reserved.ts';
import { masterRoleQuorums } from '../../../core/scenario/single-points.ts';
import type { RoleWithSpare } from '../exploration.ts';
import { isUsersPlugin } from '../storm/role-use.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import type { Trial } from '../trial.ts';

/** Undefined unless the storm failed because the service did not return while a fault lasted. */
export function rolesWithSpares(
  { storm, phase, result }: Trial,
  { cluster, registry }: ScenarioUnderTest,
): RoleWithSpare[] | undefined {
  const loss = storm.actions[Number(result.failure?.step) - 1]?.loss ?? storm.lasting;
  const victim = loss?.victims?.[0];
  if (phase !== 'during-fault' || !victim) return undefined;

  const hitHosts = cluster.hosts.filter(({ name }) => victim.hosts.includes(name));
  const lostRoles = victim.role ? [victim.role] : unique(hitHosts.flatMap(({ roles }) => roles));
  const quorums = masterRoleQuorums(registry.plugins);
  const declaredRoles = registry.plugins.flatMap(({ service }) => [
    ...Object.keys(service?.masters ?? {}),
    ...(service?.workers ?? []),
  ]);

  return lostRoles.map((role) => {
    const { plugin } = registry.roles.get(role)!;
    // A cluster file cannot say how many members a program needs.
    const isProgram = plugin === NODE_ONLY_PLUGIN;

    return {
      role,
      daemons: cluster.hosts.flatMap(({ roles }) => roles.filter((name) => name === role)).length,
      needs: quorums.get(role) === 'majority' ? 'majority' : 'one',
      isAssumed: isProgram || (!declaredRoles.includes(role) && isUsersPlugin(plugin)),
      ...(isProgram && { isProgram }),
    };
  });
}

export function describeSpares(spares: readonly RoleWithSpare[]): string {
  const program = spares.find(({ isProgram }) => isProgram);
  if (program)
    return `Quorate assumes that the service survives the loss of one of its ${program.daemons} ${program.role} members.`;
  const shares = spares.map(
    ({ role, daemons, needs }) =>
      `${needs === 'one' ? 'one' : 'a majority'} of the ${daemons} ${role} daemons`,
  );
  const assumed = spares.find(({ isAssumed }) => isAssumed);
  const why = `The service should survive this fault, because it ${assumed ? 'is assumed to need' : 'needs'} only ${shares.join(' and ')}.`;
  if (!assumed) return why;
  return `${why} If it needs them all, declare \`masters: { ${assumed.role}: 'all' }\` in the plugin's \`service\`.`;
}
