/** Makes the run that measures a real failover a test too, since it costs as much as any storm. */

import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { obeysRules } from '../storm/budget.ts';
import { hitsLeader } from '../storm/fault-generator.ts';
import { failoverActions } from '../storm/pace.ts';
import { createWaitAction, type StormAction, untimed } from '../storm/storm.ts';
import type { TargetRole } from '../storm/storm-random.ts';
import { hostsWithRole, type ScenarioUnderTest } from '../subject.ts';

/** The time for clients to write to the new leader, and to read from the old one. */
const WITH_TWO_LEADERS_MS = 2_000;

/**
 * Returns the steps of a failover in which the leader loses its peers but keeps its clients, if the cluster and the
 * rules allow that. As with a pause, only a timeout can detect it.
 */
export function cutOffLeader(
  target: TargetRole,
  losses: readonly StormAction[],
  subject: ScenarioUnderTest,
): StormAction[] | undefined {
  const { isReal, cluster, generator, nemesis } = subject;
  if (!isReal || !cluster.network.isolated || !generator.kinds.includes('partition')) return;
  // An accepted failure could end the run before the election, and the search would go on with a wrong pace.
  if (nemesis.accept.length > 0) return;

  const [loss, untilElected] = failoverActions(target, losses);
  const isSurvivable = (host: string) =>
    losses.some(({ kind, victims }) => kind === 'partition' && victims![0]!.hosts.includes(host));
  if (!loss || !hitsLeader(loss) || !target.hosts.every(isSurvivable)) return;

  const leader = { role: target.role, state: target.leads };
  const peers = hostsWithRole(subject, () => true);
  const cut = generator.fault('partition', new RandomStream(0, 'failover'), leader, (random) => ({
    between: [random.host(), peers],
  }))!;

  const actions = [untimed(cut), untilElected!, createWaitAction(WITH_TWO_LEADERS_MS)];
  return obeysRules({ actions }, subject) ? actions : undefined;
}
