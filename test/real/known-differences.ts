/**
 * Where the simulation is known to differ from a saved outcome of the real software. The tests demand
 * exactly these differences, and docs/proof.md lists them. Remove an entry when its cause is mended.
 */

import type { Difference } from '../../core/real/compare/compare.ts';

interface KnownDifference {
  /** `STEP WHAT` for each difference that `quorate compare --json` lists. */
  readonly at: readonly `${string} ${Difference['what']}`[];
  readonly why: string;
}

/** By the name of the scenario. */
export const KNOWN_DIFFERENCES: Readonly<Record<string, KnownDifference>> = {
  'hbase: hbase.cluster.distributed is removed on all hosts, before a start': {
    at: ['4 result'],
    why: 'false green: the real master tries to start a ZooKeeper of its own, and ends',
  },
  'hbase: hbase.rootdir is removed on a backup, before a start': {
    at: ['4 result'],
    why: 'the real master starts, and ends only when it becomes active',
  },
  'the machine of a RegionServer loses power': {
    at: ['3 time'],
    why: 'real HBase recovers after 75 s, the simulation after 36 to 42 s: real servers wait several times for the dead DataNode',
  },
  'a follower that was down for a while gets what it missed': {
    at: ['3 output'],
    why: 'the real `zkCli.sh` prints prompts and echoes commands also when they come from a pipe',
  },
  'without a quorum nothing is served': {
    at: ['6 output'],
    why: 'the real `zkCli.sh` logs `Exiting JVM with code 1` after a command that failed',
  },
};
