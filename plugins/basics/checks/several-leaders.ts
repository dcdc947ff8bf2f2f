/** A user's program declares no electorate, so its several leaders may be either a split brain or shards. */

import type { CheckWorld, Truth, Verdict } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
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
    const hosts = leaders.map(({ host }) => host).join(', ');
    return { ...verdict, doubt: doubtAbout(name, leaders[0]!.state!, hosts) };
  }
  return verdict;
}

function doubtAbout(role: string, state: string, hosts: string): Verdict['doubt'] {
  const count = `{ count: ${state} ${role}, is: 1 }`;
  return {
    meant: false,
    code: 'check/deposed-leader',
    rule: 'check/deposed-leader:several',
    facts: { role, hosts },
    wording: {
      message: msg`[several-program-leaders] it passed while ${role} had several leaders, on ${hosts}`,
      hint: msg`[count-leaders-first] Wait for \`${count}\` first. If several leaders are intended, turn off \`check/deposed-leader\` in \`without\`.`,
    },
  };
}
