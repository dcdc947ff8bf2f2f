/** The ensembles, nameservices or shards of a role, by what its daemons have published. */

import type { RoleGroup } from '../../plugin/matchers/observed.ts';
import type { Published } from '../../simulator/host/published.ts';

export interface GroupedHost {
  readonly name: string;
  /** The group of the cluster file, which counts until a daemon on the host has published another. */
  readonly planned: string | undefined;
  /** What the last daemon of the role on this host has published. */
  readonly published: Published | undefined;
  /** False for a host whose daemon is still joining, or was decommissioned. Such hosts alone are no group. */
  readonly isMember: boolean;
}

interface GroupDraft {
  readonly labels: Set<string>;
  readonly hosts: GroupedHost[];
}

/**
 * Hosts belong together if they name the same group, or if one lists the other as a member.
 *
 * Each host has labels: its own name, plus its published members or, if it publishes none, its group's name. Hosts that
 * share a label are in one group, so a host whose labels occur in several groups merges them into the first.
 */
export function findGroups(hosts: readonly GroupedHost[]): RoleGroup[] {
  let groups: GroupDraft[] = [];
  for (const host of hosts) {
    const labels = labelsOf(host);
    const related = groups.filter((group) => labels.some((label) => group.labels.has(label)));
    const [target, ...absorbed] = related;
    if (!target) {
      groups.push({ labels: new Set(labels), hosts: [host] });
      continue;
    }

    const absorbedLabels = absorbed.flatMap((group) => [...group.labels]);
    for (const label of [...labels, ...absorbedLabels]) target.labels.add(label);
    target.hosts.push(...absorbed.flatMap((group) => group.hosts), host);
    groups = groups.filter((group) => !absorbed.includes(group));
  }

  return groups
    .filter((group) => group.hosts.some(({ isMember }) => isMember))
    .map((group) => ({
      name: nameOf(group.hosts[0]!),
      hosts: group.hosts.map(({ name }) => name),
    }));
}

function labelsOf(host: GroupedHost): string[] {
  const members = host.published?.members;
  const peerKeys = members?.map((name) => `host ${name}`) ?? [`group ${nameOf(host) ?? ''}`];
  return [`host ${host.name}`, ...peerKeys];
}

function nameOf({ published, planned }: GroupedHost): string | undefined {
  return published?.group ?? planned;
}
