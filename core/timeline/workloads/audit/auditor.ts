/** Gathers what the audit needs from a run, and observes its findings. */

import { unique } from '../../../base/util/lists.ts';
import {
  type AuditedFault,
  type AuditedOperation,
  type AuditInput,
  auditHistory,
} from '../../../rules/histories/audit.ts';
import type { WorkloadModel } from '../../../scenario/model.ts';
import type { RunContext } from '../../run-context.ts';
import type { FaultState } from '../../view/fault-state.ts';
import type { RecordedOperation } from '../recorded.ts';
import { Downtimes } from './downtimes.ts';

interface AuditedHistory extends Pick<AuditInput, 'stoppedUs' | 'hasPatientFinalReads'> {
  readonly workload: WorkloadModel;
  readonly operations: readonly RecordedOperation[];
  isWrite(operation: RecordedOperation): boolean | undefined;
  /** Whether the model rejects the history. */
  hasFailed(): boolean;
}

export class HistoryAuditor {
  private readonly downtimes: Downtimes;

  /** Call before the run. */
  constructor(private readonly context: RunContext & { readonly faultState: FaultState }) {
    this.downtimes = new Downtimes(context);
  }

  observe(history: AuditedHistory): void {
    const { workload, stoppedUs, hasPatientFinalReads } = history;
    const operations = history.operations.map((operation) =>
      auditedOperation(operation, history.isWrite(operation)),
    );
    if (operations.length === 0) return;

    const downtimes = this.downtimesOfServers(workload, operations);
    const faults = this.faults().filter(({ toUs }) => toUs >= this.context.startedAt);
    const findings = auditHistory({
      operations,
      downtimes,
      faults,
      stoppedUs,
      hasPatientFinalReads,
    });

    const subject = { title: workload.name, at: workload.at };
    for (const finding of findings) {
      const audited = { workload: workload.name, finding, hasHistoryFailed: history.hasFailed() };
      this.context.observe({ kind: 'history-audited', ...audited }, subject);
    }
  }

  /** On an addressed host without the servers' role, such as a proxy, any daemon may be the one that answers. */
  private downtimesOfServers(
    { workload }: WorkloadModel,
    operations: readonly AuditedOperation[],
  ): AuditInput['downtimes'] {
    const { registry, scenario } = this.context;
    const { serverRole } = registry.workloads.get(workload)!.definition;
    const { hosts } = scenario.cluster;
    const addressed = unique(operations.map(({ server }) => server));
    const addressedRoles = hosts.flatMap(({ name, roles }) =>
      addressed.includes(name) ? roles : [],
    );
    const serverRoles = serverRole === undefined ? unique(addressedRoles) : [serverRole];

    const entries = hosts.flatMap(({ name, roles }) => {
      const startedRoles = serverRoles.filter((role) => this.downtimes.hasRun(role, name));
      const servingRoles =
        startedRoles.length === 0 && addressed.includes(name) ? roles : startedRoles;
      return servingRoles.length > 0
        ? [[name, this.downtimes.of(name, servingRoles)] as const]
        : [];
    });
    return new Map(entries);
  }

  private faults(): AuditedFault[] {
    const injected = [...this.context.faultState.injected.values()].flatMap(
      ({ hosts, times: { beganAt, endedAt = Infinity } }) =>
        beganAt === undefined ? [] : { hosts, fromUs: beganAt, toUs: endedAt },
    );
    return [...injected, ...this.downtimes.asFaults()];
  }
}

function auditedOperation(
  { begin, end, outcome, server, answeredBy, isFinal }: RecordedOperation,
  isWrite: boolean | undefined,
): AuditedOperation {
  return {
    fromUs: begin.time,
    toUs: end?.time ?? Infinity,
    request: String(begin.data.input),
    error: String(end?.data.why ?? ''),
    isWrite,
    outcome,
    server,
    answeredBy,
    isFinal,
  };
}
