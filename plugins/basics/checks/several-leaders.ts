/** A user's program declares no electorate, so its several leaders may be either a split brain or shards. */

import type { CheckWorld, Truth, Verdict } from '../../../core/plugin/index.ts';
import { doubtOf } from '../../../core/plugin/internal.ts';
import { processesOf } from './subject.ts';

/** The public type of the cluster omits its programs. */
type ClusterWithPrograms = CheckWorld['cluster'] & {
  readonly programs?: readonly { readonly name: string }[];
};

export function withLeaderDoubt(verdict: Verdict<Truth>, world: CheckWorld): Verdict<Truth> {
  if (verdict.holds !== true) return verdict;
  const { programs = [] }: ClusterWithPrograms = world.cluster;
  for (const { name } of programs) {
    const standing = world.roles.get(name)?.standing ?? {};
    const leaders = processesOf(world, name).filter(
      ({ state = '' }) => standing[state] === 'leads',
    );
    if (leaders.length < 2) continue;
    const [state, hosts] = [leaders[0]!.state!, leaders.map(({ host }) => host)];
    return {
      ...verdict,
      doubt: doubtOf(false, { kind: 'several-leaders', role: name, state, hosts }),
    };
  }
  return verdict;
}
