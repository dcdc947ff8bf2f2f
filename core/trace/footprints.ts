/** What each program of a run has touched, on all hosts together. `explore` puts its faults there. */

import { groupBy, unique } from '../base/util/lists.ts';
import type { HostPlan } from '../plugin/cluster-plan.ts';
import type { AuditRecord, ProgramUse } from '../simulator/host/records/audit.ts';
import type { HostCallsRecord } from '../simulator/host/records/host-calls.ts';
import type { Coordinator } from '../simulator/kernel/coordinator.ts';
import { askHost } from './host-queries.ts';

export interface Footprint {
  readonly program: string;
  readonly changesDisk: boolean;
  readonly listensOn: readonly number[];
  readonly connectsTo: readonly number[];
}

export async function readFootprints(
  coordinator: Coordinator,
  lanes: readonly number[],
): Promise<Footprint[]> {
  const uses: ProgramUse[] = [];
  for (const lane of lanes) {
    const [audit] = await askHost<AuditRecord>(coordinator, lane, { kind: 'audit' });
    uses.push(...(audit?.uses ?? []));
  }
  return groupBy(uses, ({ program }) => program).map(joinHosts);
}

export async function readHostCalls(coordinator: Coordinator, hosts: readonly HostPlan[]) {
  const records: (HostCallsRecord & { name: string })[] = [];
  for (const { name, index } of hosts) {
    const [record] = await askHost<HostCallsRecord>(coordinator, index, { kind: 'calls' });
    records.push({ name, calls: [], listeners: [], ...record });
  }
  return records;
}

function joinHosts(uses: readonly ProgramUse[]): Footprint {
  const addresses = uses.flatMap(({ connections }) => connections);
  return {
    program: uses[0]!.program,
    changesDisk: uses.some(({ changesDisk }) => changesDisk),
    listensOn: unique(uses.flatMap(({ listensOn }) => listensOn)),
    connectsTo: unique(addresses.map(([address]) => Number(address.split(':').at(-1)))),
  };
}
