/** `absent-programs`: the user's hosts lack these too, so a command that misses one behaves as it really would. */

import type { ClusterPlan } from '../plugin/cluster-plan.ts';

/** @param name a program or its path, or a refusal that begins with the program's name */
export function isDeclaredAbsent({ hosts }: Pick<ClusterPlan, 'hosts'>, name: string): boolean {
  const program = name.split(' ')[0]!.split('/').at(-1)!;
  return hosts[0]?.absentPrograms?.includes(program) ?? false;
}
