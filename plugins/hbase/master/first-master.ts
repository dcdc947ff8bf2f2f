/** Guesses where the primary master runs, which no file records: usually beside ZooKeeper or a NameNode. */

interface Host {
  readonly roles: readonly string[];
}

/** Guesses the host of the first master, among the hosts without an HMaster. */
export function firstMasterHost<H extends Host>(hosts: readonly H[]): H | undefined {
  const running = (role: string) =>
    hosts.filter(({ roles }) => roles.includes(role) && !roles.includes('HMaster'));
  const likely = [...running('QuorumPeerMain'), ...running('NameNode')];
  return likely.find(({ roles }) => !roles.includes('HRegionServer')) ?? likely[0];
}
