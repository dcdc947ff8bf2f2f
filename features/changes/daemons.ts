/** Lists and compares the daemons of clusters. */

import type { Daemon } from '../trials/readings.ts';

export function daemonId({ host, role }: Daemon): string {
  return `${host} ${role}`;
}

export function listDaemons(
  hosts: readonly { name: string; roles: readonly string[] }[],
): Daemon[] {
  return hosts.flatMap(({ name, roles }) =>
    [...new Set(roles)].map((role) => ({ host: name, role })),
  );
}

/** Returns the daemons in `all` that are not in `others`. */
export function subtractDaemons<T extends Daemon>(
  all: readonly T[],
  others: readonly Daemon[],
): T[] {
  const ids = new Set(others.map(daemonId));
  return all.filter((daemon) => !ids.has(daemonId(daemon)));
}
