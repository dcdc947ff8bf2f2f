/** Asks the processes of all hosts why they are waiting. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { HostCondition } from '../../../core/result/failure-facts.ts';
import type { ProcessCondition } from '../../../core/simulator/host/conditions.ts';
import type { HostInspector } from '../../../core/trace/calls/read-log.ts';

export async function readConditions(
  inspect: HostInspector,
  hosts: readonly HostPlan[],
  timeUs: number,
): Promise<HostCondition[]> {
  const conditions: HostCondition[] = [];
  for (const { index: lane, name: host } of hosts) {
    const answer = (await inspect(lane, { kind: 'conditions', timeUs })) ?? [];
    for (const condition of answer as unknown as ProcessCondition[])
      conditions.push({ host, ...condition });
  }
  return conditions;
}

/**
 * Sorts the conditions of relevant daemons first.
 * @param plugins the plugins that can affect the failed check; undefined for all
 */
export function linkedFirst(
  conditions: readonly HostCondition[],
  plugins: ReadonlySet<string> | undefined,
  { roles }: Registry,
): HostCondition[] {
  const isLinked = ({ role }: HostCondition) => plugins?.has(roles.get(role)?.plugin ?? '') ?? true;
  return conditions.toSorted((a, b) => Number(isLinked(b)) - Number(isLinked(a)));
}
