/** Gathers what the audit needs from a run, and turns its findings into notes. */

import { type Facts, isMessage } from '../../../base/errors/message.ts';
import { unique } from '../../../base/util/lists.ts';
import type { WorkloadModel } from '../../../scenario/model.ts';
import { formatPlainSeconds } from '../../../simulator/kernel/time.ts';
import type { RunContext } from '../../run-context.ts';
import type { FaultState } from '../../view/fault-state.ts';
import type { RecordedOperation } from '../recorded.ts';
import {
  type AuditedFault,
  type AuditedOperation,
  type AuditFinding,
  type AuditInput,
  auditHistory,
} from './audit.ts';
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

  addNotes(history: AuditedHistory): void {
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

    const noted = { ...workload, title: workload.name };
    for (const finding of findings) {
      if (this.isRedundant(finding, history)) continue;
      const facts = { workload: workload.name, ...factsOf(finding) };
      this.context.notes.add(`check/${finding.kind}`, facts, noted, []);
    }
  }

  /** A history that fails needs no further evidence, and `check/only-reads` already says that writes are missing. */
  private isRedundant({ kind }: AuditFinding, history: AuditedHistory): boolean {
    if (kind === 'unread-server') return false;

    const hasOnlyReads = this.context.notes.all.some(
      ({ code, message }) =>
        code === 'check/only-reads' &&
        isMessage(message) &&
        message.facts.workload === history.workload.name,
    );
    const isMissingWrite = kind === 'no-write-after-fault' || kind === 'no-write-during-fault';
    return (isMissingWrite && hasOnlyReads) || history.hasFailed();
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

function factsOf(finding: AuditFinding): Facts {
  if ('atUs' in finding) {
    const { kind: _, atUs, ...facts } = finding;
    return { ...facts, time: formatPlainSeconds(atUs) };
  }

  const { server, why, hasStoppedServing } = finding;
  return { server, why, ...(hasStoppedServing && { formerReader: server }) };
}
