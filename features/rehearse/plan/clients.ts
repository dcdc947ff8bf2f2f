/** Plans the restart of applications, which read their files only once. */

import { keyCatalogue } from '../../../core/plugin/keys/key-catalogue.ts';
import { joinNames } from '../../../report/document/wording.ts';
import { changesBetween } from '../../changes/settings.ts';
import { daemonChanges, hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import { CLIENT_HOSTS } from '../../trials/identifiers.ts';
import { pasted } from '../runbook/shell-commands.ts';
import type { PlanStep, StepCommands } from './plan.ts';
import type { RoleCatalog } from './roles.ts';

/** Undefined if clients read none of the changed keys. */
export function planClientRestart(
  subject: RolloutClusters,
  roles: RoleCatalog,
): (PlanStep & StepCommands) | undefined {
  const oldClient = hostNamed(subject.cluster.model.hosts, subject.client)!;
  const newClient = hostNamed(subject.target.hosts, subject.client) ?? oldClient;
  const { added } = daemonChanges(subject);
  const keys = changesBetween(oldClient.conf, newClient.conf, roles.registry)
    .filter((change) => keyCatalogue(roles.registry).isReadByClients(change))
    // Clients get the address of a new master before it starts, in a step of its own.
    .filter(
      (change) =>
        !added.some(({ role }) => roles.procedureOf(role)?.isMemberList?.(change, newClient)),
    )
    .map(({ key }) => `\`${key}\``);
  if (keys.length === 0) return undefined;

  const note =
    'Restart each application that started before its files changed. Rebuild those that bundle these files.';

  return {
    title: 'Restart the clients',
    why: `Clients read ${joinNames(keys, keys.length)}. A running application keeps its values until you restart it.`,
    ...pasted([{ hosts: [CLIENT_HOSTS], note }], subject),
  };
}
