/** The selectors that name several hosts before a run: `rack /r1`, `site east` and `w[1:5]`. */

import { unique } from '../../base/util/lists.ts';
import { rackPath } from '../cluster-plan.ts';
import { expandRanges } from '../values/host-range.ts';
import { findHostByName, reportInvalidChoice, unknownNameHint } from '../values/names.ts';
import { report } from '../values/problem.ts';
import type { Span } from '../values/source.ts';
import type { ReadContext } from '../values/type.ts';

export interface HostGroup {
  /** The group written as a selector: `rack /r1`. Empty if only a role's group limits the hosts. */
  readonly name: string;
  /** In the order in which the cluster file lists them. */
  readonly hosts: readonly string[];
}

type LocationWords = readonly ['rack' | 'site', string];

export function isLocation(words: readonly string[]): words is LocationWords {
  return words.length === 2 && (words[0] === 'rack' || words[0] === 'site');
}

/** A rack includes those below it: `rack /east` has the hosts of `/east/r1`. */
export function readLocation(
  [locationKind, givenName]: LocationWords,
  at: Span,
  context: ReadContext,
): HostGroup | undefined {
  const name = locationKind === 'rack' ? rackPath(givenName) : givenName;
  const clusterHosts = context.cluster?.hosts ?? [];
  const members = clusterHosts.filter(
    (host) => host[locationKind] === name || host[locationKind]?.startsWith(`${name}/`),
  );
  if (members.length > 0)
    return { name: `${locationKind} ${name}`, hosts: members.map((host) => host.name) };
  const groupNames = unique(clusterHosts.flatMap((host) => host[locationKind] ?? []));
  const hint =
    groupNames.length > 0 ? unknownNameHint(name, groupNames, `${locationKind}s`) : undefined;
  return report(context, 'language/unknown-location', { word: locationKind, name }, at, hint);
}

/** The hosts of `NameNode of ns2`. Undefined if the role has only one group, or after reporting an unknown one. */
export function readRoleGroup(
  role: string,
  group: string,
  at: Span,
  context: ReadContext,
): string[] | undefined {
  const { cluster } = context;
  const groupOf = context.roles.get(role.toLowerCase())?.groupOf;
  if (!cluster || !groupOf) return undefined;

  const members = cluster.hosts.filter(({ roles }) => roles.includes(role));
  const groups = unique(members.flatMap((host) => groupOf(host, cluster) ?? []));
  if (groups.length < 2) return undefined;
  if (!groups.includes(group)) return reportInvalidChoice(context, { text: group, at }, groups);
  return members.filter((host) => groupOf(host, cluster) === group).map(({ name }) => name);
}

export function readHostRange(range: string, at: Span, context: ReadContext): string[] | undefined {
  const names = expandRanges(range, at, context);
  if (!names) return undefined;
  const hosts: string[] = [];
  for (const text of names) {
    const host = context.hosts.includes(text) ? text : findHostByName(text, context.hosts);
    if (host === undefined) return report(context, 'language/unknown-host', { text }, at);
    hosts.push(host);
  }
  return hosts;
}
