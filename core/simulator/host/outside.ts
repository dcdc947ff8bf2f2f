/**
 * Represents all external (non-simulated) programs as one host with a network stack and a lane. Their actions arrive
 * as timed inputs, and replies go to an `OutsideGateway`. The same inputs give the same trace, even without a gateway.
 */

import type { PlainValue } from '../kernel/codec.ts';
import { Lane } from '../kernel/lane.ts';
import type { LaneMessage } from '../kernel/message.ts';
import type { Packet } from './network/packet.ts';
import type { NetworkOptions, PeerHost } from './network/peers.ts';
import type { Socket } from './network/socket.ts';
import { NetworkStack } from './network/stack.ts';
import { Process } from './process.ts';
import type { Program } from './system.ts';

/** An action of an external program. Each side numbers the connections that it opens. */
export type OutsideInput =
  /** Opens a connection. `from` is the client's actual source port, which the simulated server also sees. */
  | {
      readonly kind: 'open';
      readonly connection: number;
      readonly host: string;
      readonly port: number;
      readonly from: number;
    }
  /** An external program's answer to a connection request from a simulated host. */
  | { readonly kind: 'accepted'; readonly connection: number }
  | { readonly kind: 'refused'; readonly connection: number }
  | { readonly kind: 'data'; readonly connection: number; readonly bytes: Uint8Array }
  /** A half-close: the program has finished writing, but still reads. */
  | { readonly kind: 'end'; readonly connection: number }
  | { readonly kind: 'close'; readonly connection: number }
  | { readonly kind: 'reset'; readonly connection: number }
  /** Back-pressure: the program stops reading (`full`) or resumes (`ready`). */
  | { readonly kind: 'full'; readonly connection: number }
  | { readonly kind: 'ready'; readonly connection: number }
  /** Sent when the run ends, so that every open connection is reported as closed. */
  | { readonly kind: 'stop' };

/** Delivers output to external programs. Their replies come back only as `OutsideInput`. */
export interface OutsideGateway {
  /** Reports a host's listening ports, and whether it has power: a host that is off cannot refuse connections. */
  listening(host: string, powered: boolean, ports: readonly number[]): void;
  dial(connection: number, port: number): void;
  data(connection: number, bytes: Uint8Array): void;
  ended(connection: number): void;
  failed(connection: number): void;
  /** Signals back-pressure: `congested` is true while too much data is queued for the simulated network. */
  congested(connection: number, congested: boolean): void;
}

export const OUTSIDE_EVENT_KIND = {
  connected: 'outside/connected',
  /** `{ connection, port, from }`: a simulated host connected to an external program. */
  reached: 'outside/reached',
  /** `{ connection, how, sent, received, sum }`: byte counts, and a checksum of received data. */
  closed: 'outside/closed',
} as const;

/** An external client is throttled while more than this many bytes are queued for its server. */
const MAX_PENDING_BYTES = 256 * 1024;
const LIMITS = { instant: Number.MAX_SAFE_INTEGER, events: Number.MAX_SAFE_INTEGER };

const PROGRAM: Program = {
  name: 'outside',
  kind: 'command',
  jvm: false,
  startup: { minMs: 0, maxMs: 0 },
  plugin: '',
  main: () => undefined,
};

interface OpenConnection {
  readonly socket: Socket;
  sent: number;
  received: number;
  sum: number;
  congested: boolean;
}

export class OutsideHost {
  readonly lane: Lane;
  readonly net: NetworkStack;
  private readonly gate: OutsideGateway | undefined;
  private readonly owner = new Process(0, 0, PROGRAM, [], 'root');
  private readonly open = new Map<number, OpenConnection>();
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
    else this.handleInput(body as OutsideInput);
  }

  private handleInput(input: OutsideInput): void {
    if (input.kind === 'open') return this.connect(input);
    if (input.kind === 'stop') return this.stop();
    if (input.kind === 'accepted' || input.kind === 'refused') return this.onDialResult(input);
    const entry = this.open.get(input.connection);
    if (!entry) return;
    switch (input.kind) {
      case 'data':
        return this.send(input.connection, entry, input.bytes);
      case 'end':
        return entry.socket.shutdown();
      case 'close':
        entry.socket.close();
        return this.closed(input.connection, 'closed outside');
      case 'reset':
        entry.socket.reset();
        return this.closed(input.connection, 'reset outside');
      case 'full':
        return entry.socket.pause();
      case 'ready':
        return entry.socket.resume();
    }
  }

  private connect({ connection, host, port, from }: Extract<OutsideInput, { kind: 'open' }>): void {
    this.lane.emit(OUTSIDE_EVENT_KIND.connected, { connection, host, port, from });
    this.track(connection, this.net.connect(this.owner, host, port, {}, from));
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
      this.track(connection, socket as Socket),
    );
    this.net.accept(syn);
    listener.close();
  }

  private track(connection: number, socket: Socket): void {
    const entry: OpenConnection = { socket, sent: 0, received: 0, sum: 0, congested: false };
    this.open.set(connection, entry);
    socket.onData = (bytes) => {
      entry.received += bytes.length;
      entry.sum = updateChecksum(entry.sum, bytes);
      this.gate?.data(connection, bytes);
    };
    socket.onEnd = () => this.gate?.ended(connection);
    socket.onError = ({ code }) => {
      this.gate?.failed(connection);
      this.closed(connection, code);
    };
    socket.onDrain = () => this.setCongested(connection, entry, false);
    // Clear congestion here, because `onDrain` is not called for data that was written during the handshake.
    socket.onOpen = () => {
      if (socket.pendingBytes === 0) this.setCongested(connection, entry, false);
    };
  }

  private send(connection: number, entry: OpenConnection, bytes: Uint8Array): void {
    entry.sent += bytes.length;
    entry.socket.write(bytes);
    if (entry.socket.pendingBytes > MAX_PENDING_BYTES) this.setCongested(connection, entry, true);
  }

  private setCongested(connection: number, entry: OpenConnection, congested: boolean): void {
    if (entry.congested === congested) return;
    entry.congested = congested;
    this.gate?.congested(connection, congested);
  }

  private closed(connection: number, how: string): void {
    const { sent, received, sum } = this.open.get(connection)!;
    this.open.delete(connection);
    this.lane.emit(OUTSIDE_EVENT_KIND.closed, { connection, how, sent, received, sum });
  }

  private stop(): void {
    for (const connection of [...this.open.keys()]) this.closed(connection, 'the run ended');
  }
}

/** Adds bytes to a rolling checksum, so that runs with different payloads almost always have different traces. */
function updateChecksum(before: number, bytes: Uint8Array): number {
  let sum = before;
  for (let at = 0; at < bytes.length; at++) sum = (Math.imul(sum, 31) + bytes[at]!) | 0;
  return sum >>> 0;
}
