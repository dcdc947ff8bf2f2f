/**
 * Records the remote calls of a host's processes, and what users' programs print and emit. Nothing here is in the
 * trace. It is always on, so a call costs only one small object, and all else is left to the reader.
 */

import { CALL_LOG_LIMITS } from '../../../base/errors/limits.ts';
import { removeItem } from '../../../base/util/lists.ts';
import type { Lane } from '../../kernel/lane.ts';
import type { HostNames } from '../network/names.ts';
import type {
  CallAttempt,
  CallOutcome,
  LineMark,
  RemoteCall,
  SocketAddress,
  SourceLine,
} from '../system.ts';
import { argumentsOf, type CallValue, maskError, maskPaths, resultOf } from './call-values.ts';
import { Recent } from './recent.ts';

export type RecordedCall = {
  /** Counts the calls of the host, and so orders those that began at the same time. */
  readonly number: number;
  readonly pid: number;
  readonly program: string;
  readonly protocol: string;
  readonly method: string;
  readonly paths: readonly string[];
  readonly source: SourceLine | null;
  readonly isNotification: boolean;
  readonly startUs: number;
  /** The server's host. Empty until the client has chosen one. */
  host: string;
  port: number;
  sentUs: number | null;
  endUs: number | null;
  outcome: CallOutcome;
  error: string;
  hasCallerEnded: boolean;
  /** Set if `paths` is masked. Only the assertions of a test may read it. */
  unmasked?: { readonly paths: readonly string[]; error: string };
  /** Only for an `rpc` call, or in a run that keeps values. */
  args?: readonly CallValue[];
  /** Only in a run that keeps values. */
  result?: readonly CallValue[];
};

export type RecordedListener = {
  readonly port: number;
  readonly pid: number;
  readonly program: string;
  readonly sinceUs: number;
  untilUs: number | null;
};

export type RecordedPrint = {
  readonly timeUs: number;
  readonly pid: number;
  readonly program: string;
  readonly level: string;
  readonly text: string;
  readonly source: SourceLine | null;
};

export type RecordedEventLine = {
  readonly timeUs: number;
  readonly pid: number;
  readonly sequence: number;
  readonly kind: string;
  readonly source: SourceLine;
};

export type CallRecords = {
  /** In no particular order. */
  readonly calls: readonly RecordedCall[];
  readonly listeners: readonly RecordedListener[];
  readonly prints: readonly RecordedPrint[];
  readonly events: readonly RecordedEventLine[];
  readonly droppedCalls: number;
  /** The latest start of a dropped call. */
  readonly droppedUntilUs: number;
};

type MarkedEvent = Omit<RecordedEventLine, 'source'> & { readonly line: LineMark };

interface Caller {
  readonly pid: number;
  readonly program: { readonly name: string };
}

const MAX_LISTENERS = 1_000;
const MAX_PATHS = 4;
const MAX_TEXT_LENGTH = 300;
const MAX_PRINT_LENGTH = 2_000;

export class CallRecorder {
  /** Oldest first. A `Set` would allocate a new table whenever it becomes empty. */
  private readonly pending: RecordedCall[] = [];
  private readonly answered: Recent<RecordedCall>;
  private readonly failed: Recent<RecordedCall>;
  private readonly events: Recent<MarkedEvent>;
  private readonly prints = new Recent<RecordedPrint>(CALL_LOG_LIMITS.prints);
  private readonly listeners = new Recent<RecordedListener>(MAX_LISTENERS);
  private count = 0;
  private droppedCalls = 0;
  private droppedUntilUs = 0;

  constructor(
    readonly lane: Lane,
    private readonly names: HostNames,
    hostsInCluster: number,
    private readonly keepsValues = false,
  ) {
    const { answered, failed, events, hosts } = CALL_LOG_LIMITS;
    const share = Math.min(1, hosts / hostsInCluster);
    this.answered = new Recent(Math.ceil(answered * share));
    this.failed = new Recent(Math.ceil(failed * share));
    this.events = new Recent(Math.ceil(events * share));
  }

  readonly isHost = (text: string): boolean =>
    this.names.hostAt(this.names.lookUp(text) ?? '') !== undefined;

  begin(caller: Caller, call: RemoteCall): CallAttempt {
    const recorded = this.create(caller, call, false);
    this.pending.push(recorded);
    // A failure report needs the arguments that a plugin received, and has no second run to get them from.
    if (this.keepsValues || call.protocol === 'rpc') recorded.args = argumentsOf(call, this.isHost);
    return this.keepsValues
      ? new AttemptWithValues(this, recorded, call)
      : new Attempt(this, recorded);
  }

  notified(receiver: Caller, call: RemoteCall, server: SocketAddress): void {
    const recorded = this.create(receiver, call, true);
    recorded.host = this.hostOf(server, true);
    recorded.port = server.port;
    recorded.sentUs = recorded.startUs;
    this.keep(recorded, 'answered');
  }

  /** Only the first outcome of a call counts. */
  end(call: RecordedCall, outcome: CallOutcome, error: string): void {
    if (!removeItem(this.pending, call)) return;
    if (error !== '') {
      const { unmasked } = call;
      if (unmasked) unmasked.error = errorLine(error);
      call.error = errorLine(unmasked ? maskError(error, unmasked.paths) : error);
    }
    this.keep(call, outcome);
  }

  /** A socket for a name that leads nowhere has this host's address, so that case needs a look-up. */
  hostOf({ host, address }: SocketAddress, isConnected: boolean): string {
    const { names } = this;
    const peer = names.hostAt(address || (names.lookUp(host) ?? ''));
    if (peer !== names.self || isConnected) return peer?.name ?? host;
    return names.hostAt(names.lookUp(host) ?? '') === peer ? peer.name : host;
  }

  listens({ pid, program }: Caller, port: number): void {
    this.listeners.add({ port, pid, program: program.name, sinceUs: this.lane.now, untilUs: null });
  }

  processEnded({ pid }: Caller): void {
    for (const call of [...this.pending]) {
      if (call.pid !== pid) continue;
      call.hasCallerEnded = true;
      this.end(call, 'lost', '');
    }
    for (const listener of this.listeners.items)
      if (listener.pid === pid) listener.untilUs = this.lane.now;
  }

  printed({ pid, program }: Caller, level: string, text: string, source?: SourceLine): void {
    this.prints.add({
      timeUs: this.lane.now,
      pid,
      program: program.name,
      level,
      text: cut(text, MAX_PRINT_LENGTH),
      source: source ?? null,
    });
  }

  emitted({ pid }: Caller, kind: string, sequence: number, line: LineMark): void {
    this.events.add({ timeUs: this.lane.now, pid, sequence, kind, line });
  }

  get records(): CallRecords {
    return {
      calls: [...this.answered.items, ...this.failed.items, ...this.pending],
      listeners: this.listeners.oldestFirst(),
      prints: this.prints.oldestFirst(),
      events: this.events.oldestFirst().flatMap(({ line, ...event }) => {
        const source = line();
        return source ? { ...event, source } : [];
      }),
      droppedCalls: this.droppedCalls,
      droppedUntilUs: this.droppedUntilUs,
    };
  }

  private create(
    { pid, program }: Caller,
    call: RemoteCall,
    isNotification: boolean,
  ): RecordedCall {
    const paths = call.paths();
    const masked = maskPaths(call.method, paths);
    const recorded: RecordedCall = {
      number: this.count++,
      pid,
      program: program.name,
      protocol: call.protocol,
      method: call.method,
      paths: bounded(masked),
      source: call.origin?.source ?? null,
      isNotification,
      startUs: this.lane.now,
      host: '',
      port: 0,
      sentUs: null,
      endUs: null,
      outcome: 'pending',
      error: '',
      hasCallerEnded: false,
    };

    if (masked !== paths) recorded.unmasked = { paths: bounded(paths), error: '' };
    return recorded;
  }

  private keep(call: RecordedCall, outcome: CallOutcome): void {
    call.outcome = outcome;
    call.endUs = this.lane.now;
    const dropped = (outcome === 'answered' ? this.answered : this.failed).add(call);
    if (!dropped) return;
    this.droppedCalls++;
    this.droppedUntilUs = Math.max(this.droppedUntilUs, dropped.startUs);
  }
}

class Attempt implements CallAttempt {
  constructor(
    protected readonly recorder: CallRecorder,
    protected readonly call: RecordedCall,
  ) {}

  to(server: SocketAddress): void {
    this.setServer(server, false);
  }

  sent(server: SocketAddress): void {
    if (this.setServer(server, true)) this.call.sentUs = this.recorder.lane.now;
  }

  end(outcome: Exclude<CallOutcome, 'pending'>, error = ''): void {
    const isUnsent = outcome === 'lost' && this.call.sentUs === null;
    this.recorder.end(this.call, isUnsent ? 'refused' : outcome, error);
  }

  /** @returns false if the call has ended */
  private setServer(server: SocketAddress, isConnected: boolean): boolean {
    const { call } = this;
    if (call.outcome !== 'pending') return false;
    call.host = this.recorder.hostOf(server, isConnected);
    call.port = server.port;
    return true;
  }
}

class AttemptWithValues extends Attempt {
  constructor(
    recorder: CallRecorder,
    call: RecordedCall,
    private readonly description: RemoteCall,
  ) {
    super(recorder, call);
  }

  override end(outcome: Exclude<CallOutcome, 'pending'>, error = '', reply?: unknown): void {
    if (outcome === 'answered' && this.call.outcome === 'pending' && reply !== undefined)
      this.call.result = resultOf(this.description, reply, this.recorder.isHost);
    super.end(outcome, error);
  }
}

const NO_PATHS: readonly string[] = [];

function bounded(paths: readonly string[]): readonly string[] {
  if (paths.length === 0) return NO_PATHS;
  return paths.slice(0, MAX_PATHS).map((path) => cut(path, MAX_TEXT_LENGTH));
}

function errorLine(error: string): string {
  return cut(firstLine(error), MAX_TEXT_LENGTH);
}

/** Java's exceptions often begin with their class and an empty line. */
function firstLine(text: string): string {
  const [first = '', second = ''] = text.split('\n').filter((line) => line.trim() !== '');
  return (first.trimEnd().endsWith(':') ? `${first.trimEnd()} ${second.trim()}` : first).trim();
}

function cut(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length)}…` : text;
}
