/** The smallest cluster in which a region can move, and steps for it. */

import { play } from '../../support/play.ts';

export function smallCluster(site: object = {}, more: object = {}) {
  return {
    hosts: {
      m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] },
      w1: { roles: ['HRegionServer'] },
      w2: { roles: ['HRegionServer'] },
    },
    conf: { 'hdfs-site.xml': { 'dfs.replication': 1 }, 'hbase-site.xml': site },
    ...more,
  };
}

export const run = (line: string, host = 'm1') => ({ host, run: line });
export const shell = (line: string) => ({ ...run('hbase shell -n'), stdin: `${line}\n` });
export const wait = (seconds: number) => ({ wait: `${seconds}s` });

/** Requires the steps to pass. @returns the names of the run's caveats */
export async function passes(timeline: object[], cluster = smallCluster()): Promise<string[]> {
  const played = await play({ cluster, timeline }, { executor: 'inline' });
  played.expectPassed();
  return (played.result.caveats ?? []).map(({ name }) => name);
}
