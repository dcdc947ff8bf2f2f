/**
 * Represents all external (non-simulated) programs as one host with a network stack and a lane. Their actions arrive
 * as timed inputs, and replies go to an `OutsideGateway`. The same inputs give the same trace, even without a gateway.
 */

import type { PlainValue } from '../../kernel/codec.ts';
import { Lane } from '../../kernel/lane.ts';
import type { LaneMessage } from '../../kernel/message.ts';
import type { Packet } from '../network/packet.ts';
import type { NetworkOptions, PeerHost } from '../network/peers.ts';
import type { Socket } from '../network/socket.ts';
import { NetworkStack } from '../network/stack.ts';
import { Process } from '../process/process.ts';
import type { Program } from '../system.ts';
import {
  type ConnectionGateway,
  type ConnectionInput,
  ExternalConnections,
  OUTSIDE_EVENT_KIND,
} from './external-connections.ts';
import type { CallCommand, DiskCommand } from './real-disk.ts';
import type { NetworkCommand } from './real-network.ts';
import type { ProcessRequest, StandInGateway, StandInOutput } from './stand-ins.ts';

/** An action of an external program, or `stop` at the end of the run, so that every open connection is reported as closed. */
export type OutsideInput = ConnectionInput | { readonly kind: 'stop' };

export interface OutsideGateway extends ConnectionGateway {
  /** Reports a host's listening ports, and whether it has power: a host that is off cannot refuse connections. */
  listening(host: string, powered: boolean, ports: readonly number[]): void;
  /** The real side of a stand-in. Hosts reach it only through this lane, since they may run in other threads. */
  standIn(name: string): StandInGateway;
  request(request: ProcessRequest, nowUs: number): void;
  changeNetwork(host: string, command: NetworkCommand): void;
  /** @param atUs when the host has executed the command */
  changeDisk(host: string, command: DiskCommand | CallCommand, atUs: number): void;
}

const LIMITS = { instant: Number.MAX_SAFE_INTEGER, events: Number.MAX_SAFE_INTEGER };

const PROGRAM: Program = {
  name: 'outside',
  kind: 'command',
  jvm: false,
  startup: { minMs: 0, maxMs: 0 },
  plugin: '',
  main: () => undefined,
};

export class OutsideHost {
  readonly lane: Lane;
  readonly net: NetworkStack;
  private readonly gate: OutsideGateway | undefined;
  private readonly owner = new Process(0, 0, PROGRAM, [], 'root');
  private readonly connections: ExternalConnections;
  private readonly pendingSyns = new Map<number, Packet>();
  private dialled = 0;

  constructor(
    self: PeerHost,
    options: {
      readonly network: NetworkOptions;
      readonly lookahead: number;
      readonly ports: readonly number[];
      /** Whether external programs and simulated hosts share one loopback interface, as in a mixed ensemble. */
      readonly isLocal: boolean;
      readonly gate: OutsideGateway | undefined;
    },
  ) {
    this.gate = options.gate;
    this.lane = new Lane({
      index: self.lane,
      name: self.name,
      lookahead: options.lookahead,
      limits: LIMITS,
    });

    this.connections = new ExternalConnections(this.gate, (kind, data) =>
      this.lane.emit(kind, data),
    );
    this.lane.receive = (message) => this.receive(message);
    this.net = new NetworkStack(this.lane, self, options.network, {
      wake: (_, run) => run(),
      checkBytes: () => {},
    });
    this.net.reachesLoopback = options.isLocal;
    this.net.onSyn = (syn) => this.dial(syn, options.ports);
  }

  private receive(message: LaneMessage): void {
    const [tag, body] = message.body as PlainValue[];
    if (tag === 'packet') this.net.receive(body as unknown as Packet);
    else if (tag === 'moved') this.net.move(...(body as [string, string]));
    else if (tag === 'ports') this.gate?.listening(...(body as [string, boolean, number[]]));
    else if (tag === 'process')
      this.gate?.request(body as unknown as ProcessRequest, this.lane.now);
    else if (tag === 'network')
      this.gate?.changeNetwork(...(body as unknown as [string, NetworkCommand]));
    else if (tag === 'disk')
      this.gate?.changeDisk(...(body as unknown as [string, DiskCommand | CallCommand, number]));
    else if (tag === 'stand-in') this.forward(body as unknown as StandInOutput);
    else this.handleInput(body as OutsideInput);
  }

  private forward([name, method, args]: StandInOutput): void {
    const gate = this.gate?.standIn(name);
    if (gate) Reflect.apply(gate[method], gate, args);
  }

  private handleInput(input: OutsideInput): void {
    if (input.kind === 'open') return this.connect(input);
    if (input.kind === 'stop') return this.stop();
    if (input.kind === 'accepted' || input.kind === 'refused') return this.onDialResult(input);
    this.connections.handle(input);
  }

  private connect({ connection, host, port, from }: Extract<OutsideInput, { kind: 'open' }>): void {
    this.lane.emit(OUTSIDE_EVENT_KIND.connected, { connection, host, port, from });
    this.connections.track(connection, this.net.connect(this.owner, host, port, {}, from));
  }

  /** Forwards a SYN to the external program if its port is in `ports`, and refuses the connection otherwise. */
  private dial(syn: Packet, ports: readonly number[]): void {
    if (!ports.includes(syn.port)) return this.net.refuse(syn);
    const connection = this.dialled++;
    this.pendingSyns.set(connection, syn);
    this.gate?.dial(connection, syn.port);
  }

  private onDialResult({ kind, connection }: OutsideInput & { readonly connection: number }): void {
    const syn = this.pendingSyns.get(connection);
    if (!syn) return;
    this.pendingSyns.delete(connection);
    if (kind === 'refused') return this.net.refuse(syn);
    const { port, sourcePort } = syn;
    this.lane.emit(OUTSIDE_EVENT_KIND.reached, { connection, port, from: sourcePort });
    const listener = this.net.listen(this.owner, port, (socket) =>
      this.connections.track(connection, socket as Socket),
    );
    this.net.accept(syn);
    listener.close();
  }

  private stop(): void {
    const { connections } = this;
    for (const connection of connections.numbers) connections.closed(connection, 'the run ended');
  }
}
