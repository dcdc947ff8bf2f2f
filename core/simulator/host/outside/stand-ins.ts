/**
 * A stand-in is a simulated process that represents a real one. It owns the real program's connections, so faults of
 * its host affect them. The real sockets are in the outside lane, to which the host sends its output as messages.
 */

import type { PlainValue } from '../../kernel/codec.ts';
import type { DataOf, RuntimeKind } from '../../kernel/events.ts';
import type { Host } from '../host.ts';
import { EVENT_KIND } from '../kinds.ts';
import type { Socket } from '../network/socket.ts';
import type { Process } from '../process/process.ts';
import type { ProcessSystem } from '../process/process-system.ts';
import type { StartChange } from '../process/start-changes.ts';
import { CANNOT_RUN } from '../records/gaps.ts';
import type { Program, Signal, System } from '../system.ts';
import {
  type ConnectionGateway,
  type ConnectionInput,
  ExternalConnections,
  OUTSIDE_EVENT_KIND,
} from './external-connections.ts';
import { type InputChunk, InputRelay } from './input-relay.ts';
import type { HeldCall } from './real-calls.ts';
import { sendToRealDisk } from './real-disk.ts';
import { sendOutside } from './send-outside.ts';

/** What a stand-in tells the real side. */
export type StandInGateway = ConnectionGateway;

export type StandInInput = ConnectionInput | RealProcessEvent;

/** `text` is the command's stdout, or what it printed about its failure. */
export type PollAnswer = {
  readonly outcome: 'answered' | 'failed' | 'timeout';
  readonly text: string;
};

/** Both make the healthcheck run often from now on. After `recheck`, the member is not known to be ready until it has run. */
export type HealthRequest = 'watch' | 'recheck';

export interface HealthReport {
  /** `unchecked` means that neither a healthcheck nor a port can tell. */
  readonly status: 'starting' | 'healthy' | 'unhealthy' | 'unchecked';
  /** Why it is not healthy, or why its last check has failed. Empty if all is well. */
  readonly why: string;
  /** The number of the last request for a recheck that a check has answered. */
  readonly answeredRecheck: number;
  readonly hasCheck: boolean;
}

interface RealProcessListener {
  onLine(text: string): void;
  onHealth(report: HealthReport): void;
  onAnswer(answer: PollAnswer): void;
  /** Called if a daemon ends although nothing in the scenario has asked it to. */
  onUnexpectedExit(code: number): void;
}

/** `pid` is that of the stand-in. */
type RealProcessEvent = { readonly pid: number } & RealProcessReport;

export type RealProcessReport =
  | {
      readonly kind: 'printed';
      readonly stream: 'stdout' | 'stderr';
      /** As a terminal would show them. */
      readonly lines: readonly string[];
      /** For a client: the same output, unchanged. */
      readonly bytes?: Uint8Array;
    }
  | { readonly kind: 'polled'; readonly answer: PollAnswer }
  | { readonly kind: 'health'; readonly report: HealthReport }
  | { readonly kind: 'called'; readonly call: HeldCall }
  | {
      readonly kind: 'exited';
      readonly code: number;
      readonly signal?: string;
      readonly readBytes?: number;
    };

/** What a stand-in wants done to its real process. `name` and `pid` are its own. */
export type ProcessRequest = { readonly name: string; readonly pid: number } & (
  | {
      readonly kind: 'start';
      readonly host: string;
      readonly program: string;
      readonly args: readonly string[];
      readonly change?: StartChange;
      /** The variables that the scenario has set for this command. */
      readonly env: Readonly<Record<string, string>>;
      readonly isDaemon: boolean;
      /** The start of its standard input, if it has any. */
      readonly input?: InputChunk;
    }
  | { readonly kind: 'input'; readonly input: InputChunk }
  | { readonly kind: 'signal'; readonly signal: Signal }
  | { readonly kind: 'recheck'; readonly number: number }
);

export type StartRequest = Extract<ProcessRequest, { kind: 'start' }>;

/** The command with which the timeline tells a member that its health may have changed. */
export const RECHECK_COMMAND = 'recheck';

const FATAL_SIGNALS: readonly Signal[] = ['TERM', 'KILL', 'INT', 'HUP'];

/** The timeline sees a fault fire, tells the other hosts, and they tell the outside. The fourth hop follows all that. */
const HOPS_UNTIL_IN_FORCE = 4;

/** A call of a {@link StandInGateway}, as it travels to the outside lane. */
export type StandInOutput = readonly [
  name: string,
  method: keyof StandInGateway,
  args: PlainValue[],
];

/** The stand-in for all external clients of a host. It starts at boot. */
export const CLIENT_STAND_IN: Program = {
  name: 'external-client',
  kind: 'command',
  jvm: false,
  startup: { minMs: 0, maxMs: 0 },
  main(sys) {
    attachStandIn(sys);
    return sys.forever();
  },
};

/** Names a stand-in across restarts, such as `s1/Latch`. `instance` counts the concurrent processes of a program from 1. */
export function standInName(host: string, program: string, instance = 1): string {
  return instance === 1 ? `${host}/${program}` : `${host}/${program}/${instance}`;
}

/** Makes the calling process the stand-in for a real one. */
export function attachStandIn(system: System): StandIn {
  const sys = system as ProcessSystem;
  const { machine, process } = sys;
  const nameOf = (instance: number) => standInName(sys.host.name, process.program.name, instance);
  let instance = 1;
  while (findStandIn(machine, nameOf(instance))) instance++;
  const standIn = new StandIn(sys, nameOf(instance));
  sys.onCommand(nameOf(instance), (input) => standIn.handle(input as unknown as StandInInput));
  return standIn;
}

export function deliverToStandIn(machine: Host, name: string, input: StandInInput): void {
  const process = findStandIn(machine, name);
  if (process)
    machine.enter(process, () => process.commands.get(name)!(input as unknown as PlainValue));
  else if (input.kind === 'open') gatewayOf(machine, name).failed(input.connection);
}

/** A stand-in gets its inputs through a command with its name. */
function findStandIn({ table }: Host, name: string): Process | undefined {
  return [...table.living.values()].find(({ commands }) => commands.has(name));
}

function gatewayOf(machine: Host, name: string): StandInGateway {
  const method =
    (called: keyof StandInGateway) =>
    (...args: PlainValue[]) =>
      sendOutside(machine, ['stand-in', [name, called, args]]);
  return {
    dial: method('dial'),
    data: method('data'),
    ended: method('ended'),
    failed: method('failed'),
    congested: method('congested'),
  };
}

class StandIn {
  private readonly gate: StandInGateway;
  private readonly connections: ExternalConnections;
  private readonly input: InputRelay;
  private listener: RealProcessListener | undefined;
  private dialled = 0;
  private isStopped = false;
  /** These take effect when the process is resumed. */
  private readonly pausedCalls: HeldCall[] = [];
  private readonly forwardedSignals = new Set<string | undefined>();
  private hasExited = false;

  constructor(
    private readonly sys: ProcessSystem,
    private readonly name: string,
  ) {
    this.gate = gatewayOf(sys.machine, name);
    this.input = new InputRelay(sys);
    this.connections = new ExternalConnections(this.gate, (kind, data) => this.emit(kind, data));
    sys.process.onExit.push(() => {
      for (const connection of this.connections.numbers) this.gate.failed(connection);
    });
  }

  /** Starts the real process. It gets the signals and the input of this one, and this one gets its output and exit status. */
  start(args: readonly string[], listener: RealProcessListener): void {
    const { name, sys } = this;
    const { machine, process, pid } = sys;
    const { variables, hasDirectory } = process.launchContext;
    const isDaemon = this.isDaemon();
    const input = this.input.first();

    this.listener = listener;
    this.request({
      kind: 'start',
      name,
      pid,
      host: sys.host.name,
      program: process.program.name,
      args,
      ...(process.startChange && { change: process.startChange }),
      env: Object.fromEntries([...sys.env].filter(([variable]) => variables.has(variable))),
      isDaemon,
      ...(input && { input }),
    });

    if (input && !input.isLast)
      this.input.follow((more) => this.request({ kind: 'input', name, pid, input: more }));
    if (hasDirectory)
      machine.control.recordGap(process, { kind: 'directory', program: process.program.name });
    machine.table.hasHadRealDaemon ||= isDaemon;
    process.isRealDaemon = isDaemon;
    process.forwardSignal = (signal) => this.forward(signal);
    process.onExit.push(() => {
      if (!this.hasExited) this.forward('KILL');
    });
  }

  /** Asks for a healthcheck now. The reports that follow say whether it has answered the request with this number. */
  recheck(number: number): void {
    this.request({ kind: 'recheck', name: this.name, pid: this.sys.pid, number });
  }

  /** Forwards connections to this port of the host to the real process, unless another instance has the port. */
  expose(port: number): void {
    const { net, pid } = this.sys;
    if (net.holders(port).length > 0) return;
    net.listen(port, (socket) => {
      // Negative and with the pid, so that it differs from those of the real side and of earlier processes.
      const connection = -(pid * 2 ** 32 + ++this.dialled);
      socket.pause();
      this.connections.track(connection, socket as Socket);
      this.gate.dial(connection, port);
    });
  }

  handle(input: StandInInput): void {
    switch (input.kind) {
      case 'open':
        return this.connect(input);
      case 'accepted':
        return this.onAccepted(input.connection);
      case 'refused':
        return this.connections.handle({ kind: 'reset', connection: input.connection });
      case 'printed':
      case 'polled':
      case 'health':
      case 'called':
      case 'exited':
        return this.onProcessEvent(input);
      default:
        return this.connections.handle(input);
    }
  }

  private connect({ connection, host, port, from }: Extract<StandInInput, { kind: 'open' }>): void {
    const { sys } = this;
    this.emit(OUTSIDE_EVENT_KIND.connected, { connection, host, port, from });
    const socket = sys.net.connect(host, port) as Socket;
    const { createRelay } = sys.machine.options.standIns!;
    this.connections.track(connection, socket, (toClient) => createRelay?.(sys, socket, toClient));
  }

  private onAccepted(connection: number): void {
    const socket = this.connections.socketOf(connection);
    if (socket) socket.resume();
    else this.gate.failed(connection);
  }

  private onProcessEvent(event: RealProcessEvent): void {
    const { sys } = this;
    // The last words of a killed process can arrive after its successor has started.
    if (event.pid !== sys.pid) return;
    if (event.kind === 'polled') return this.listener?.onAnswer(event.answer);
    if (event.kind === 'health') return this.listener?.onHealth(event.report);
    if (event.kind === 'called') return this.onCall(event.call);
    if (event.kind === 'exited') {
      this.hasExited = true;
      this.input.giveBack(event.readBytes ?? 0);

      if (!this.isDaemon() && CANNOT_RUN.includes(event.code))
        sys.machine.control.recordGap(sys.process, {
          kind: 'missing',
          name: sys.process.program.name,
        });

      if (this.isDaemon() && !this.wasAskedToEnd(event.signal))
        this.listener?.onUnexpectedExit(event.code);
      const signal = FATAL_SIGNALS.find((known) => known === event.signal);
      return sys.machine.table.end(sys.process, { code: event.code, ...(signal && { signal }) });
    }

    if (event.bytes) sys[event.stream].write(event.bytes);
    for (const line of event.lines) {
      if (!event.bytes) sys[event.stream].write(`${line}\n`);
      this.listener?.onLine(line);
    }

    const { pageStore } = sys.machine.options.standIns!;
    if (pageStore) sys.process.log?.file.evict(pageStore);
  }

  private onCall(call: HeldCall): void {
    const { machine, process } = this.sys;
    const { lane, control } = machine;
    const hasFired = control.armed.onRealCall(process, call);
    if (hasFired)
      lane.at(lane.now + HOPS_UNTIL_IN_FORCE * lane.lookahead, () => this.release(call));
    else this.release(call);
  }

  /** The disk itself ends the calls of a killed process. */
  private release(call: HeldCall): void {
    const { machine, process } = this.sys;
    if (!process.alive) return;

    if (this.isStopped && call.when === 'before') this.pausedCalls.push(call);
    else sendToRealDisk(machine, { verb: 'release', number: call.number });
  }

  /** A role's program can also run as a client, as in `run: Server --status`. */
  private isDaemon(): boolean {
    const { program, argv, logFile } = this.sys.process;
    const { assignedRoles } = this.sys.machine.options.standIns!;
    return assignedRoles.has(program.name) && (argv.length <= 1 || logFile !== undefined);
  }

  /** SIGHUP counts only if the process died of it, since it usually asks for a reload. */
  private wasAskedToEnd(fatalSignal: string | undefined): boolean {
    return ['TERM', 'INT', fatalSignal].some((signal) => this.forwardedSignals.has(signal));
  }

  /** The stand-in keeps running in a pause, so that what the process did just before it is not reported as later. */
  private forward(signal: Signal): void {
    const { pid, process } = this.sys;
    this.forwardedSignals.add(signal);
    if (signal === (this.isStopped ? 'CONT' : 'STOP')) {
      this.isStopped = !this.isStopped;
      const kind = this.isStopped ? EVENT_KIND.stopped : EVENT_KIND.continued;
      this.emit(kind, { program: process.program.name });
    }
    this.request({ kind: 'signal', name: this.name, pid, signal });
    if (!this.isStopped) for (const call of this.pausedCalls.splice(0)) this.release(call);
  }

  private request(request: ProcessRequest): void {
    sendOutside(this.sys.machine, ['process', request as unknown as PlainValue]);
  }

  private emit<K extends RuntimeKind>(kind: K, data: DataOf<K>): void {
    this.sys.machine.lane.emit(kind, data, this.sys.pid);
  }
}
