/**
 * Decides when a search slows its clients. In a long outage, and while a service fails to recover, they cost far more
 * than the daemons, and mostly repeat the same operation.
 */

import { violationsOfKind } from '../../trials/facts.ts';
import { isSevere } from '../../trials/harm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import type { Trial } from '../trial.ts';
import { paceOf, shortLimitMs } from './pace.ts';
import { hasUsersSteps, type Storm } from './storm.ts';

/**
 * The steps of the user may depend on the load, and so may a bug, such as a queue that overflows while a member is
 * away. So the regular long outages keep the full load, unless both the systems and their clients are built in.
 */
export function withSlowClients(storm: Storm, subject: ScenarioUnderTest): Storm {
  const { own, isReal, addsWorkloads, workloads } = subject;
  if (isReal || hasUsersSteps(storm) || Object.keys(workloads).length === 0) return storm;

  const isSlowed = own ? storm.kind !== 'outage' : storm.kind === 'outage' && addsWorkloads;
  return isSlowed ? { ...storm, quietMs: shortLimitMs(paceOf(subject)) } : storm;
}

/** False if no step lasted long enough for that. The run would then have been the same at the full load. */
export function mayHaveSlowedClients({ storm: { quietMs }, result }: Trial): boolean {
  const starts = result.steps.filter(({ setup }) => !setup).map(({ startMs }) => startMs);
  const times = [...starts, result.virtualTimeMs].toSorted((a, b) => a - b);
  return quietMs !== undefined && times.some((ms, at) => at > 0 && ms - times[at - 1]! >= quietMs);
}

/** Whether slow clients can explain the failure: a recovery that came too late, or too little work. */
export function mayBeDueToSlowClients({ phase, result, harms }: Trial): boolean {
  const hasFailedMeasure = violationsOfKind(result.failure?.violations ?? [], 'measure').length > 0;
  return (phase !== undefined || hasFailedMeasure) && !harms.some(isSevere);
}
