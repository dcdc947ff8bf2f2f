/** The parts of a short scenario about one fault, which a mutation changes one at a time. */

import { tunedName } from '../../../core/scenario/named-clusters.ts';
import type { Dice } from '../draw/dice.ts';
import type { Role, YamlMap } from '../draw/model.ts';

export type System = 'zookeeper' | 'hdfs-ha' | 'yarn-ha' | 'hbase';

export const CLIENT = 'c1';
/** The name that `let` gives to the host at which the fault is aimed. */
export const VICTIM = 'victim';
/** The handle of the fault. */
export const HIT = 'hit';

export interface Claim {
  /** The cluster, names and workloads. */
  readonly head: YamlMap;
  readonly setup: readonly YamlMap[];
  readonly faults: readonly YamlMap[];
  readonly outcome: Outcome;
}

/** What is asserted: the steps after the faults, and keywords such as `eventually`. */
export interface Outcome extends YamlMap {
  readonly steps: readonly YamlMap[];
}

export interface Leader {
  readonly role: Role;
  readonly leading: string;
  readonly following: string;
}

export const LEADERS: Readonly<Record<System, Leader>> = {
  zookeeper: { role: 'QuorumPeerMain', leading: 'leader', following: 'follower' },
  'hdfs-ha': { role: 'NameNode', leading: 'active', following: 'standby' },
  'yarn-ha': { role: 'ResourceManager', leading: 'active', following: 'standby' },
  hbase: { role: 'HMaster', leading: 'active', following: 'backup' },
};

export function toScenario({ head, setup, faults, outcome }: Claim): YamlMap {
  const { steps, ...keywords } = outcome;
  return { ...head, timeline: [...setup, ...faults, ...steps], ...keywords };
}

export function drawHead(dice: Dice, system: System, victim: string): YamlMap {
  return {
    seed: dice.int(1, 9999),
    cluster: tunedName(`quorate/${system}`),
    ...(dice.chance(50) && { uptime: `${dice.int(1, 60)}s` }),
    let: { [VICTIM]: victim },
  };
}

/** The faults that take a daemon away. Its peers notice the first two at once, and the others by a timeout. */
export type Loss = 'kill' | 'stop' | 'pause' | 'power-off' | 'partition';
export const SILENT_LOSSES: readonly Loss[] = ['pause', 'power-off', 'partition'];
export const LOSSES: readonly Loss[] = ['kill', 'stop', ...SILENT_LOSSES];

export function lossOf(fault: Loss, role: Role, host: unknown = VICTIM): YamlMap {
  if (fault === 'partition') return { fault, between: [host, 'rest'], as: HIT };
  return { fault, ...(fault !== 'power-off' && { process: role }), host, as: HIT };
}

export function typed(run: string, result: YamlMap = {}): YamlMap {
  return { host: CLIENT, run, ...result };
}
