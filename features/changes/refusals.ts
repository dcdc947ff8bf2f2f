/** Lists the changes that no plan rolls out. `rehearse` refuses them, and `assess --against` objects to them. */

import { posix } from 'node:path';
import { uniqueBy } from '../../core/base/util/lists.ts';
import type { Setting, SettingChange } from '../../core/plugin/declarations/procedure.ts';
import { changesOnHosts } from './changes.ts';
import type { Refusal } from './judgement.ts';
import type { Roles } from './roles.ts';
import { hostNamed, type RolloutClusters } from './subject.ts';

export function listRefusals(subject: RolloutClusters, roles: Roles): Refusal[] {
  const refusals: Refusal[] = [];
  for (const { change, host, staying } of changesOnHosts(subject)) {
    refusals.push(...refusalsOfSetting(change, staying, roles));
    const included = includeWith(change, host.name, subject);
    const why = `it is set in ${included}, and the runbook edits no included file`;
    if (included) refusals.push({ ...namesOf(change), why, isLimitOfRunbook: true });
  }

  const before = subject.cluster.model.hosts.flatMap((host) => host.roles);
  const after = subject.target.hosts.flatMap((host) => host.roles);

  return uniqueBy(
    [...refusals, ...refusalsOfRoles(before, after)],
    ({ what, isLimitOfRunbook }) => `${what} ${isLimitOfRunbook}`,
  );
}

/** @param running the roles of the hosts that get the change */
export function refusalsOfSetting(
  change: SettingChange,
  running: readonly string[],
  roles: Roles,
): Refusal[] {
  const { registry } = roles;
  const owner = registry.configurationFiles.get(change.file)?.plugin;

  return running.flatMap((role): Refusal[] => {
    const procedure = roles.procedureOf(role);
    if (!procedure && registry.roles.get(role)!.plugin === owner)
      return [
        {
          ...namesOf(change),
          why: `the plugin has no procedure to restart ${role}`,
          isLimitOfRunbook: true,
        },
      ];

    const why = procedure?.refuses?.(change);
    return why ? [{ ...namesOf(change), why }] : [];
  });
}

export function refusalsOfRoles(before: readonly string[], after: readonly string[]): Refusal[] {
  const changed = [...new Set([...before, ...after])].filter(
    (role) => before.includes(role) !== after.includes(role),
  );
  return changed.map((role) => ({
    name: role,
    what: after.includes(role) ? `the first ${role}` : `the removal of the last ${role}`,
    why: 'only the number of daemons of a running role can change',
  }));
}

function namesOf({ file, key }: Setting): Pick<Refusal, 'name' | 'what'> {
  return {
    name: key ?? file,
    what: `the change of ${key === undefined ? file : `\`${key}\` in ${file}`}`,
  };
}

/** Returns the name of an included file that sets the key, in OLD or in NEW. Pods get the user's files whole. */
function includeWith(
  { file, key }: Setting,
  host: string,
  subject: RolloutClusters,
): string | undefined {
  if (key === undefined || subject.pods.size > 0) return undefined;
  const includes = [subject.variant.draft, subject.nextDraft].flatMap(({ hosts }) =>
    Object.entries(hostNamed(hosts, host)?.conf[file]?.includes ?? {}),
  );
  const [path] = includes.find(([, text]) => text.split(/[\s<>]+/).includes(key)) ?? [];
  return path && posix.basename(path);
}
