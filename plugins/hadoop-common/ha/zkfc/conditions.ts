/** Tells failure reports what keeps a failover controller from making its NameNode active. */

import { publishCondition, type System } from '../../../../core/plugin/index.ts';
import { msg } from '../../../../core/plugin/internal.ts';
import { briefDuration, briefReason } from '../../condition-texts.ts';
import type { Candidate } from './candidate.ts';

export function publishControllerConditions(
  sys: System,
  candidate: Candidate,
  quorum: string,
): void {
  publishCondition(sys, 'no-zookeeper', () => {
    const message = msg`[zkfc-no-zookeeper] has no connection to ZooKeeper (${quorum})`;
    // After fencing has failed, the elector reconnects on purpose, and may try the dead host first.
    const waitsFor = candidate.unfenced && {
      role: 'NameNode',
      host: candidate.unfenced.address.host,
    };
    return candidate.elector.lacksConnection && { message, facts: { quorum }, waitsFor };
  });
  publishCondition(sys, 'fencing', () => {
    const old = candidate.unfenced ?? candidate.fencing;
    if (!old) return false;

    const { host } = old.address;
    const methods = old.fencer?.methods ?? [];
    const message = candidate.unfenced
      ? msg`[zkfc-cannot-fence] cannot take over: it failed to fence the NameNode on ${host} (methods: ${methods.join(', ') || '-'})`
      : msg`[zkfc-fencing] is fencing the NameNode on ${host}`;
    return { message, facts: { host, methods }, key: 'dfs.ha.fencing.methods' };
  });

  publishCondition(sys, 'promotion', () => {
    const { isPromoting, promotionError: error } = candidate;
    if (error)
      return {
        message: msg`[zkfc-cannot-promote] could not make its NameNode active: ${briefReason(error)}`,
      };

    return (
      isPromoting && { message: msg`[zkfc-promoting] is waiting for its NameNode to become active` }
    );
  });
  publishCondition(sys, 'ceding', () => {
    const leftMs = Math.round(candidate.bannedUntilMs - sys.clock.monotonic());
    const message = msg`[zkfc-ceding] has ceded, and stays out of the election (${briefDuration(leftMs)} left)`;
    return leftMs > 0 && { message, facts: { leftMs }, isDegraded: true };
  });
}
