/** Pairs the real connections of an external program with simulated sockets, with back-pressure in both directions. */

import type { DataOf } from '../../kernel/events.ts';
import type { Socket } from '../network/socket.ts';
import { type Connection, ERRNO_TEXT, type System } from '../system.ts';

/** What an external program does on a connection. Each side numbers the connections that it opens. */
export type ConnectionInput =
  /** Opens a connection. `from` is the client's actual source port. */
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
  | StreamInput;

type StreamInput =
  | { readonly kind: 'data'; readonly connection: number; readonly bytes: Uint8Array }
  /** A half-close: the program has finished writing, but still reads. */
  | { readonly kind: 'end'; readonly connection: number }
  | { readonly kind: 'close'; readonly connection: number }
  | { readonly kind: 'reset'; readonly connection: number }
  /** Back-pressure: the program stops reading (`full`) or resumes (`ready`). */
  | { readonly kind: 'full'; readonly connection: number }
  | { readonly kind: 'ready'; readonly connection: number };

/** Delivers output to an external program. Its replies come back only as `ConnectionInput`. */
export interface ConnectionGateway {
  dial(connection: number, port: number): void;
  data(connection: number, bytes: Uint8Array): void;
  ended(connection: number): void;
  failed(connection: number): void;
  /** Signals back-pressure: `congested` is true while too much data is queued for the simulated network. */
  congested(connection: number, congested: boolean): void;
}

/** Gets the bytes of a real client's connection, and passes them on. It can so report calls to faults and the call log. */
export interface ClientRelay {
  onOpen(): void;
  fromClient(bytes: Uint8Array): void;
  fromServer(bytes: Uint8Array): void;
  /** The connection has ended, so calls that are still open get no answer. */
  onLost(why: string): void;
}

/** Returns the relay for a new connection of a real client, if the protocol is known. */
export type RelayFactory = (
  sys: System,
  connection: Connection,
  toClient: (bytes: Uint8Array) => void,
) => ClientRelay | undefined;

export const OUTSIDE_EVENT_KIND = {
  connected: 'outside/connected',
  reached: 'outside/reached',
  closed: 'outside/closed',
} as const;

/** An external client is throttled while more than this many bytes are queued for its server. */
const MAX_PENDING_BYTES = 256 * 1024;

interface OpenConnection {
  readonly socket: Socket;
  readonly relay: ClientRelay;
  sent: number;
  received: number;
  sum: number;
  congested: boolean;
}

export class ExternalConnections {
  private readonly open = new Map<number, OpenConnection>();

  constructor(
    private readonly gate: ConnectionGateway | undefined,
    private readonly emit: (kind: 'outside/closed', data: DataOf<'outside/closed'>) => void,
  ) {}

  get numbers(): number[] {
    return [...this.open.keys()];
  }

  socketOf(connection: number): Socket | undefined {
    return this.open.get(connection)?.socket;
  }

  track(
    connection: number,
    socket: Socket,
    createRelay?: (toClient: (bytes: Uint8Array) => void) => ClientRelay | undefined,
  ): void {
    const toClient = (bytes: Uint8Array) => this.gate?.data(connection, bytes);
    const relay = createRelay?.(toClient) ?? plainRelay(socket, toClient);
    const entry: OpenConnection = { socket, relay, sent: 0, received: 0, sum: 0, congested: false };
    this.open.set(connection, entry);
    socket.onData = (bytes) => {
      entry.received += bytes.length;
      entry.sum = updateChecksum(entry.sum, bytes);
      relay.fromServer(bytes);
    };

    socket.onEnd = () => {
      relay.onLost('closed without an answer');
      this.gate?.ended(connection);
    };
    socket.onError = ({ code }) => {
      relay.onLost(ERRNO_TEXT[code]);
      this.gate?.failed(connection);
      this.closed(connection, code);
    };
    socket.onDrain = () => this.setCongested(connection, entry, false);

    // Clear congestion here, because `onDrain` is not called for data that was written during the handshake.
    socket.onOpen = () => {
      relay.onOpen();
      if (socket.pendingBytes === 0) this.setCongested(connection, entry, false);
    };
  }

  handle(input: StreamInput): void {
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

  closed(connection: number, how: string): void {
    const entry = this.open.get(connection);
    if (!entry) return;
    const { relay, sent, received, sum } = entry;
    this.open.delete(connection);
    relay.onLost('the client closed the connection');
    this.emit(OUTSIDE_EVENT_KIND.closed, { connection, how, sent, received, sum });
  }

  private send(connection: number, entry: OpenConnection, bytes: Uint8Array): void {
    entry.sent += bytes.length;
    entry.relay.fromClient(bytes);
    if (entry.socket.pendingBytes > MAX_PENDING_BYTES) this.setCongested(connection, entry, true);
  }

  private setCongested(connection: number, entry: OpenConnection, congested: boolean): void {
    if (entry.congested === congested) return;
    entry.congested = congested;
    this.gate?.congested(connection, congested);
  }
}

function plainRelay(socket: Socket, toClient: (bytes: Uint8Array) => void): ClientRelay {
  return {
    onOpen: () => {},
    fromClient: (bytes) => socket.write(bytes),
    fromServer: toClient,
    onLost: () => {},
  };
}

/** Adds bytes to a rolling checksum, so that runs with different payloads almost always have different traces. */
function updateChecksum(before: number, bytes: Uint8Array): number {
  let sum = before;
  for (let at = 0; at < bytes.length; at++) sum = (Math.imul(sum, 31) + bytes[at]!) | 0;
  return sum >>> 0;
}
