/** Lists and compares the daemons of clusters. */

import type { TrialDaemon } from '../trials/measurements.ts';

export function daemonId({ host, role }: TrialDaemon): string {
  return `${host} ${role}`;
}

export function listDaemons(
  hosts: readonly { name: string; roles: readonly string[] }[],
): TrialDaemon[] {
  return hosts.flatMap(({ name, roles }) =>
    [...new Set(roles)].map((role) => ({ host: name, role })),
  );
}

/** Returns the daemons that are not in `others`. */
export function subtractDaemons<T extends TrialDaemon>(
  daemons: readonly T[],
  others: readonly TrialDaemon[],
): T[] {
  const ids = new Set(others.map(daemonId));
  return daemons.filter((daemon) => !ids.has(daemonId(daemon)));
}
