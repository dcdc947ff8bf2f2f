/** Chooses the executor of a run for which the user has named none. */

/** Only up to this many hosts does each get a thread. More threads would mostly wait. */
export const MAX_HOST_THREADS = 16;

/** Hosts that share threads are not kept apart anyway, and the hand-offs between threads double the CPU time. */
export function defaultExecutor(cluster: {
  readonly hosts: readonly unknown[];
}): 'threads' | 'inline' {
  return cluster.hosts.length > MAX_HOST_THREADS ? 'inline' : 'threads';
}
