/** Says what runs where, in a line or two: `m1, m2: NameNode   m1 to m4: DataNode   c1: no daemon`. */

import { hostNames } from '../../core/base/util/host-names.ts';
import { unique } from '../../core/base/util/lists.ts';
import type { HostRoles } from '../reporter.ts';
import type { Style } from '../text/style.ts';
import { packLines } from '../text/width.ts';

const INDENT = '   ';
const USUAL_COLUMNS = 80;
/** A longer list of hosts is cut short. */
const MAX_NAMES = 6;
const MIN_HOSTS_IN_RANGE = 4;

export function formatRoles(
  hosts: readonly HostRoles[],
  style: Style,
  columns = USUAL_COLUMNS,
): string[] {
  const { of: shortName, domain } = hostNames(hosts.map(({ name }) => name));
  const rolesByHosts = new Map<string, string[]>();
  for (const [role, members] of hostsByRole(hosts)) {
    const hostList = formatHosts(members.map(({ name }) => shortName(name)));
    rolesByHosts.getOrInsertComputed(hostList, () => []).push(role);
  }

  const items = [...rolesByHosts].map(([hostList, roles]) => `${hostList}: ${roles.join(', ')}`);
  if (domain !== '') items.push(`(in ${domain})`);
  return packLines(items, '   ', columns - INDENT.length).map((line) => INDENT + style.dim(line));
}

/** The hosts without a role come last. */
function hostsByRole(hosts: readonly HostRoles[]): [role: string, hosts: HostRoles[]][] {
  const groups: [string, HostRoles[]][] = [];
  for (const role of unique(hosts.flatMap(({ roles }) => roles))) {
    groups.push([role, hosts.filter(({ roles }) => roles.includes(role))]);
  }

  const idleHosts = hosts.filter(({ roles }) => roles.length === 0);
  if (idleHosts.length > 0) groups.push(['no daemon', idleHosts]);
  return groups;
}

/** `m1, m2, m3`, `w1 to w40`, or `a, b, c and 9 more`. */
export function formatHosts(names: readonly string[], maxNames = MAX_NAMES): string {
  const runs: string[][] = [];
  for (const name of names) {
    const last = runs.at(-1);
    if (last && successorOf(last.at(-1)!) === name) last.push(name);
    else runs.push([name]);
  }
  const parts = runs.flatMap((run) =>
    run.length >= MIN_HOSTS_IN_RANGE ? [run] : run.map((name) => [name]),
  );
  const shown = parts
    .slice(0, maxNames)
    .map((run) => (run.length > 1 ? `${run[0]} to ${run.at(-1)}` : run[0]));
  const more = parts.slice(maxNames).flat().length;
  return shown.join(', ') + (more > 0 ? ` and ${more} more` : '');
}

function successorOf(name: string): string {
  return name.replace(/\d+/, (digits) => String(Number(digits) + 1).padStart(digits.length, '0'));
}
