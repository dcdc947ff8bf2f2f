/** An index of a trace: the program of each event, the state changes of daemons, and causes. */

import { isDaemonRole } from '../../../core/plugin/loading/registry.ts';
import { areBuiltIn } from '../../../core/plugin/loading/reserved.ts';
import type { Step } from '../../../core/scenario/model.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import {
  COUNTED_OPERATION_PREFIX,
  WORKLOAD_KIND,
} from '../../../core/timeline/workloads/operations.ts';
import { type DisturbanceSources, lastsUntilHealed, TimeoutCauseFinder } from './disturbances.ts';
import { EventOrigins } from './origins.ts';

const STATE_CHANGE_KINDS = new Set<string>([
  EVENT_KIND.state,
  EVENT_KIND.started,
  EVENT_KIND.exited,
  EVENT_KIND.stopped,
  EVENT_KIND.continued,
]);

/** A process that signal N kills has the exit code 128 + N. */
const FIRST_SIGNAL = 128;
const LAST_SIGNAL = FIRST_SIGNAL + 64;

export interface TraceIndexSources extends Omit<DisturbanceSources, 'programOf'> {
  stepAt(path: string): Step | undefined;
}

/** A program on a host, across restarts. */
export interface HostProgram {
  readonly lane: number;
  readonly program: string;
}

export class TraceIndex {
  readonly disturbances: TimeoutCauseFinder;
  readonly origins: EventOrigins;
  /** Events that changed the state of a daemon. Repeated reports of the same state are omitted. */
  readonly changes: ReadonlySet<TraceRecord>;
  private readonly processStarts = new Map<string, RecordOf<'process/started'>>();
  private readonly processExits = new Map<string, RecordOf<'process/exited'>>();
  private readonly operationStarts = new Map<string, RecordOf<'workload/begun'>>();

  constructor(readonly sources: TraceIndexSources) {
    const { trace, faultState } = sources;
    for (const record of trace) {
      const { kind, lane, pid, data } = record;
      if (kind === EVENT_KIND.started) this.processStarts.set(processKey(lane, pid), record);
      else if (kind === EVENT_KIND.exited) this.processExits.set(processKey(lane, pid), record);
      else if (kind === WORKLOAD_KIND.begun)
        this.operationStarts.set(operationKey(lane, pid, data.id), record);
    }

    this.disturbances = new TimeoutCauseFinder({
      ...sources,
      programOf: (record) => this.programOf(record),
    });
    this.origins = new EventOrigins(trace, this.disturbances, faultState, (record) =>
      this.failed(record),
    );

    this.changes = this.findStateChanges(trace);
  }

  private findStateChanges(trace: readonly TraceRecord[]): Set<TraceRecord> {
    const states = new Map<string, unknown>();
    const changes = trace.filter((record) => {
      if (!STATE_CHANGE_KINDS.has(record.kind) || !this.isDaemon(record)) return false;
      const process = processKey(record.lane, record.pid);
      const before = states.get(process);
      states.set(process, record.data.state);
      return record.kind !== EVENT_KIND.state || record.data.state !== before;
    });
    return new Set(changes);
  }

  /** Returns '' for an event that belongs to no process, such as a step. */
  programOf({ lane, pid }: TraceRecord): string {
    return String(this.startOf(lane, pid)?.data.program ?? '');
  }

  startOf(lane: number, pid: number): RecordOf<'process/started'> | undefined {
    return this.processStarts.get(processKey(lane, pid));
  }

  exitOf({ lane, pid }: TraceRecord): RecordOf<'process/exited'> | undefined {
    return this.processExits.get(processKey(lane, pid));
  }

  /** Whether this is the clean exit of a built-in role that has run as a command, such as a format, and not as a daemon. */
  endsCommand(record: TraceRecord): boolean {
    if (record.kind !== EVENT_KIND.exited || record.data.code !== 0) return false;

    const standing = this.sources.registry.roles.get(this.programOf(record))?.definition.standing;
    const becomesReady = ({ kind, pid, data }: TraceRecord) =>
      kind === EVENT_KIND.state && pid === record.pid && standing?.[data.state] !== 'seeks';
    return (
      areBuiltIn([this.pluginOf(record) ?? '']) &&
      !this.changesOf(this.actorOf(record)).some(becomesReady)
    );
  }

  actorOf(record: TraceRecord): HostProgram {
    return { lane: record.lane, program: this.programOf(record) };
  }

  isEventOf(record: TraceRecord, { lane, program }: HostProgram): boolean {
    return record.lane === lane && this.programOf(record) === program;
  }

  isDaemon(record: TraceRecord): boolean {
    return isDaemonRole(this.sources.registry, this.programOf(record));
  }

  /** Returns the plugin of the role or workload that emitted the event, or else the plugin that declares it. */
  pluginOf(record: TraceRecord): string | undefined {
    const { roles, workloads, events } = this.sources.registry;
    const program = this.programOf(record);
    return (roles.get(program) ?? workloads.get(program) ?? events.get(record.kind))?.plugin;
  }

  importanceOf({ kind }: TraceRecord): 'high' | 'low' | undefined {
    return this.sources.registry.events.get(kind)?.definition.importance;
  }

  changesOf(actor: HostProgram): TraceRecord[] {
    return [...this.changes].filter((record) => this.isEventOf(record, actor));
  }

  /** Given the end event of an operation, returns its start event. */
  beginOf({ kind, lane, pid, data }: TraceRecord): RecordOf<'workload/begun'> | undefined {
    return kind === WORKLOAD_KIND.ended
      ? this.operationStarts.get(operationKey(lane, pid, data.id))
      : undefined;
  }

  /** Given an event that reports a count of operations, returns the end event of the first operation counted. */
  countedBy({ lane, pid, awaits: [note] }: TraceRecord): TraceRecord | undefined {
    if (!note?.startsWith(COUNTED_OPERATION_PREFIX)) return undefined;
    const id = Number(note.slice(COUNTED_OPERATION_PREFIX.length));
    const isEnd = (record: TraceRecord) =>
      record.kind === WORKLOAD_KIND.ended && record.data.id === id;
    return this.sources.trace.find(
      (record) => isEnd(record) && record.lane === lane && record.pid === pid,
    );
  }

  takesLead(event: TraceRecord): boolean {
    if (event.kind !== EVENT_KIND.state) return false;
    const role = this.sources.registry.roles.get(this.programOf(event))?.definition;
    return this.changes.has(event) && role?.standing?.[event.data.state] === 'leads';
  }

  /** Whether this event is the step of a fault that lasts until it is healed. */
  isLastingFault(record: TraceRecord): boolean {
    return [...this.sources.faultState.injected.keys()].some(
      (id) => this.origins.stepOfFault(id) === record && lastsUntilHealed(id, this.sources),
    );
  }

  /** Whether this event is the exit of a daemon by a signal or with an error. */
  failed(record: TraceRecord): boolean {
    return record.kind === EVENT_KIND.exited && this.isDaemon(record) && record.data.code !== 0;
  }

  /** Whether this event is the exit of a daemon with an error, and not by a signal. */
  exitedWithError(record: TraceRecord): boolean {
    const code = Number(record.data.code);
    return this.failed(record) && (code < FIRST_SIGNAL || code > LAST_SIGNAL);
  }
}

function processKey(lane: number, pid: number): string {
  return `${lane}/${pid}`;
}

function operationKey(lane: number, pid: number, id: unknown): string {
  return `${lane}/${pid}/${id}`;
}
