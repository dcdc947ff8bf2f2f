/** Describes the results of injected faults, in one sentence for each group of steps with the same risk. */

import { compact, groupBy, runsOf } from '../../../core/base/util/lists.ts';
import { joinNames } from '../../../report/document/wording.ts';
import type { FaultResult } from '../rehearsal.ts';

export function isUnsurvivedFault({ stopped, harm, recovers }: FaultResult): boolean {
  return stopped.length > 0 || harm !== undefined || !recovers;
}

export function describeLostHostOrDaemon({ isWholeHost, lost }: FaultResult): string {
  return isWholeHost ? lost.host : `the ${lost.role} of ${lost.host}`;
}

/** Describes a fault's effect, such as `ends the quorum of JournalNode and stops HDFS`. */
export function describeFaultEffect(fault: FaultResult): string {
  const { endsQuorum, stopped, harm, recovers } = fault;
  if (!isUnsurvivedFault(fault)) return 'is survived';
  const effects = compact([
    endsQuorum && 'ends the quorum',
    stopped.length > 0 && `stops ${joinNames(stopped)}`,
    harm && (harm.kind === 'loss' ? 'loses data' : 'breaks an invariant'),
  ]);
  const noRecoveryClause =
    !recovers && 'starting all daemons again does not bring the clients back';
  return compact([joinNames(effects), noRecoveryClause]).join('; ');
}

export function describeFaultTiming({ down, step }: FaultResult): string {
  return `${down ? 'during' : 'after'} step ${step}`;
}

/** Returns one sentence per risk, such as `During steps 4 to 6, losing m2 ends the quorum…` */
export function describeRisks(faults: readonly FaultResult[]): string[] {
  const kindOf = (fault: FaultResult) =>
    `${fault.down !== undefined} ${fault.lost.role} ${describeFaultEffect(fault)}`;
  return groupBy(faults.filter(isUnsurvivedFault), kindOf).map((group) => {
    const [first] = group as [FaultResult];
    const hosts = [...new Set(group.map(({ lost }) => lost.host))].sort();
    const when = `${first.down ? 'During' : 'After'} ${stepsText(group.map(({ step }) => step))}`;
    const victim =
      hosts.length === 1
        ? describeLostHostOrDaemon(first)
        : `${first.down ? 'a second' : 'one'} ${first.lost.role} (tried: ${hosts.join(', ')})`;
    return `${when}, losing ${victim} ${describeFaultEffect(first)}.`;
  });
}

/** Formats step numbers in their order, with ranges, such as `steps 1, 4 to 6 and 9`. */
export function stepsText(steps: readonly number[], prefix = ''): string {
  const numbers = [...new Set(steps)];
  // Consecutive numbers have the same difference from their index.
  const runs = runsOf([...numbers.entries()], ([at, step]) => step - at);
  const ranges = runs.flatMap((run) => {
    const labels = run.map(([, step]) => prefix + step);
    return labels.length > 2 ? `${labels[0]} to ${labels.at(-1)}` : labels;
  });
  return `step${numbers.length > 1 ? 's' : ''} ${joinNames(ranges, ranges.length)}`;
}
