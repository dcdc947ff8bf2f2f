/** `ECTopologyVerifier`: whether there are enough hosts and racks for erasure coding policies. */

import { DEFAULT_RACK } from '../../hadoop-common/api.ts';
import type { DatanodeInfo } from '../protocols/blocks.ts';
import type { ErasureCodingPolicy } from './policies.ts';

export interface TopologyResult {
  readonly isSupported: boolean;
  readonly message: string;
}

export function verifyTopology(
  nodes: readonly DatanodeInfo[],
  policies: readonly ErasureCodingPolicy[],
): TopologyResult {
  if (policies.length === 0) {
    return { isSupported: true, message: 'No erasure coding policy is given.' };
  }

  const names = policies.map(({ name }) => name).join(', ');
  const units = ({ dataUnits, parityUnits }: ErasureCodingPolicy) => dataUnits + parityUnits;
  const needed: readonly (readonly [what: string, least: number, found: number])[] = [
    ['DataNodes', Math.max(...policies.map(units)), nodes.length],
    [
      'racks',
      Math.max(...policies.map((policy) => Math.ceil(units(policy) / policy.parityUnits))),
      new Set(nodes.map(({ rack = DEFAULT_RACK }) => rack)).size,
    ],
  ];

  for (const [what, least, found] of needed) {
    if (found >= least) continue;
    const why = `${least} ${what} are required for the erasure coding policies: ${names}`;
    return { isSupported: false, message: `${why}. The number of ${what} is only ${found}.` };
  }
  return { isSupported: true, message: `The cluster setup can support EC policies: ${names}` };
}
