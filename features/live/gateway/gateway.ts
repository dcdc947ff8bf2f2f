/**
 * Bridges real TCP on loopback and the simulated network, with back-pressure in both directions. Real clients connect
 * through a local listener for each simulated port, and simulated hosts connect out to real programs (neighbours).
 *
 * The run's thread owns the real sockets. Each real connection becomes one simulated connection with the same client
 * port. It originates in the outside lane, which has its own network stack at 127.0.0.1, or in a stand-in process if
 * the client is placed on a simulated host (`core/simulator/host/outside/stand-ins.ts`). Each neighbour is one more
 * lane. The role with `isServed` declares everything that is specific to a product, as its `serving`.
 *
 * It also emits what the simulation asks of real members: starts and signals, and faults of their links and disks.
 */

import { EventEmitter } from 'node:events';
import { connect, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { type HostPlan, isNamed } from '../../../core/plugin/cluster-plan.ts';
import type { RoleServing } from '../../../core/plugin/declarations/role.ts';
import type { WebPort } from '../../../core/runner/modes/served-controller.ts';
import type { ConnectionInput } from '../../../core/simulator/host/outside/external-connections.ts';
import type { OutsideGateway } from '../../../core/simulator/host/outside/outside.ts';
import type { CallCommand, DiskCommand } from '../../../core/simulator/host/outside/real-disk.ts';
import type { NetworkCommand } from '../../../core/simulator/host/outside/real-network.ts';
import type {
  ProcessRequest,
  StandInGateway,
} from '../../../core/simulator/host/outside/stand-ins.ts';
import { type ExternalInput, outsideInput, standInInput } from '../recording/recording.ts';
import {
  type Endpoint,
  isSamePort,
  type NeighbourRoute,
  type PortForward,
  type WebEndpoint,
} from './endpoints.ts';
import { PortListener } from './port-listener.ts';
import type { TlsPort } from './tls-port.ts';
import { TlsTerminator } from './tls-terminator.ts';
import { FORBIDDEN_RESPONSE, WebGuard } from './web-guard.ts';
import { createAuthorityMapper, LinkRewriter } from './web-links.ts';

interface GatewayEvents {
  /** A host has opened or closed ports. */
  listening: [];
  /** A stand-in wants its real process started or signalled. */
  processRequest: Parameters<OutsideGateway['request']>;
  /** The links, power or addresses of a host with a real network have changed. */
  networkCommand: Parameters<OutsideGateway['changeNetwork']>;
  /** A fault has affected a host with a real disk, or waits for its calls. */
  diskCommand: Parameters<OutsideGateway['changeDisk']>;
}

export class Gateway extends EventEmitter<GatewayEvents> {
  readonly lanes = new Map<number, LaneGateway>();
  /** The socket sides of stand-ins, by name. */
  readonly standIns = new Map<string, LaneGateway>();
  /** Listening ports by host; `silent` for a host without power. */
  private readonly portsByHost = new Map<string, readonly number[] | 'silent'>();

  /** The role's hooks for rewriting replies to external clients. Set when the run starts. */
  serving: RoleServing | undefined;

  constructor(
    private readonly push: (input: ExternalInput) => void,
    readonly hosts: readonly HostPlan[] = [],
    readonly tls: readonly TlsPort[] = [],
  ) {
    super();
  }

  /** Creates the socket side of a lane that represents external programs. `routes` has their addresses. */
  createGate(lane: number, routes: readonly NeighbourRoute[]): LaneGateway {
    const gate = new LaneGateway(this, routes, (input) => this.push(outsideInput(lane, input)));
    this.lanes.set(lane, gate);
    return gate;
  }

  /** Creates the socket side of a stand-in, whose connections originate on its host. */
  createStandInGate(name: string, host: string): LaneGateway {
    const { index } = this.hosts.find((plan) => plan.name === host)!;
    const gate = new LaneGateway(this, [], (input) => this.push(standInInput(index, name, input)));
    this.standIns.set(name, gate);
    return gate;
  }

  setListening(host: string, powered: boolean, ports: readonly number[]): void {
    this.portsByHost.set(host, powered ? ports : 'silent');
    for (const gate of this.gates) gate.updateListeners(host);
    this.emit('listening');
  }

  listeningPorts(host: string): readonly number[] {
    const ports = this.portsByHost.get(host) ?? [];
    return ports === 'silent' ? [] : ports;
  }

  /** Whether the local listener should accept. It does for a host without power, which cannot refuse a connection. */
  isOpen({ host, port }: PortForward): boolean {
    const ports = this.portsByHost.get(host) ?? [];
    return ports === 'silent' || ports.includes(port);
  }

  private get gates(): LaneGateway[] {
    return [...this.lanes.values(), ...this.standIns.values()];
  }

  /** Sends buffered data, with one write per connection, and updates the listeners. */
  flush(): void {
    for (const gate of this.gates) gate.flush();
  }

  async close(): Promise<void> {
    await Promise.all(this.gates.map((gate) => gate.close()));
  }
}

/**
 * The real sockets of one lane or stand-in, also called its gate. Connections are identified by number.
 *
 * Socket events reach the simulation as inputs, through `push`. In the other direction, the simulation calls `dial`,
 * `data`, `ended` (FIN), `failed` (reset) and `congested`. `data` only buffers until the next `flush`. For
 * back-pressure, `congested` pauses the real socket, and the inputs `full` and `ready` report on its write buffer.
 */
class LaneGateway implements OutsideGateway {
  private readonly listeners: PortListener[] = [];
  private readonly endpoints: Endpoint[] = [];
  /** The simulated ports that serve web pages, such as `m1:9870`. */
  private readonly webPorts = new Set<string>();
  /** Listeners that are still opening or closing. */
  private readonly changingListeners = new Set<PortListener>();
  private readonly connections = new Map<number, RealConnection>();
  /** Connections with data to send. */
  private readonly dirty = new Set<RealConnection>();
  /** Sockets that are not in `connections` yet, because they are still connecting or in a TLS handshake. */
  private readonly pendingSockets = new Set<Socket>();
  /** Connections whose TLS handshake failed. The simulated server is notified and closes them. */
  private readonly failedHandshakes = new Set<number>();
  private nextConnection = 0;
  /** Replaces `routes` for a program in another network namespace. Resolves with undefined if it refuses. */
  connector: (() => Promise<Socket | undefined>) | undefined;

  constructor(
    private readonly gateway: Gateway,
    public routes: readonly NeighbourRoute[],
    private readonly push: (input: ConnectionInput) => void,
  ) {}

  /** Opens the listeners. @throws QuorateError serve/port-in-use, serve/port-refused */
  async listen(plans: readonly PortForward[]): Promise<Endpoint[]> {
    const opening = plans.map(async (plan) => {
      const listener = new PortListener(plan, this.connectionHandler(plan));
      this.listeners.push(listener);
      return listener.reserve();
    });
    const endpoints = await Promise.all(opening);
    this.endpoints.push(...endpoints);
    for (const listener of this.listeners) this.updateListener(listener);
    return endpoints;
  }

  /** Opens the web ports that have no listener yet, and rewrites the links in their responses. */
  listenWeb(pages: readonly WebPort[]): Promise<WebEndpoint[]> {
    const opening = pages.map(async ({ host, port, daemon }) => {
      this.webPorts.add(`${host}:${port}`);
      const existing = this.endpoints.find((endpoint) => isSamePort(endpoint, { host, port }));
      const [endpoint] = existing ? [existing] : await this.listen([{ host, port, at: 0 }]);
      return { ...endpoint!, daemon };
    });
    return Promise.all(opening);
  }

  listening(host: string, powered: boolean, ports: readonly number[]): void {
    this.gateway.setListening(host, powered, ports);
  }

  standIn(name: string): StandInGateway {
    return this.gateway.standIns.get(name)!;
  }

  request(request: ProcessRequest, nowUs: number): void {
    this.gateway.emit('processRequest', request, nowUs);
  }

  changeNetwork(host: string, command: NetworkCommand): void {
    this.gateway.emit('networkCommand', host, command);
  }

  changeDisk(host: string, command: DiskCommand | CallCommand, atUs: number): void {
    this.gateway.emit('diskCommand', host, command, atUs);
  }

  /** Takes over a paused connection to a simulated port, which somebody else has accepted. */
  adopt(socket: Socket, host: string, port: number): void {
    this.connectionHandler({ host, port, at: port })(socket);
    socket.resume();
  }

  updateListeners(host: string): void {
    for (const listener of this.listeners) {
      if (listener.plan.host === host) this.updateListener(listener);
    }
  }

  private updateListener(listener: PortListener): void {
    if (!listener.set(this.gateway.isOpen(listener.plan))) this.changingListeners.add(listener);
  }

  /**
   * Returns the handler for accepted sockets. On a TLS port, the simulated connection opens only after the handshake. A
   * failed handshake opens one too, without a socket, so that the simulated server receives the reason.
   */
  private connectionHandler({ host, port }: PortForward): (socket: Socket) => void {
    const openSimulated = (clientPort = 0, firstBytes?: Uint8Array) => {
      const connection = this.nextConnection++;
      this.push({ kind: 'open', connection, host, port, from: clientPort });
      if (firstBytes) this.push({ kind: 'data', connection, bytes: firstBytes });
      return connection;
    };

    const accept = (socket: Socket, firstBytes?: Uint8Array) => {
      this.register(openSimulated(socket.remotePort, firstBytes), socket, this.linksOf(host, port));
    };
    const secured = this.gateway.tls.find((tlsPort) => isSamePort(tlsPort, { host, port }));
    if (!secured) return accept;

    const fail = (clientPort: number, why: Uint8Array) => {
      this.failedHandshakes.add(openSimulated(clientPort, why));
    };
    const terminator = new TlsTerminator(secured, { open: accept, fail });

    return (socket) => {
      this.pendingSockets.add(socket);
      socket.once('close', () => this.pendingSockets.delete(socket));
      terminator.accept(socket);
    };
  }

  private linksOf(host: string, port: number): LinkRewriter | undefined {
    if (!this.webPorts.has(`${host}:${port}`)) return undefined;
    return new LinkRewriter(createAuthorityMapper(host, this.endpoints, this.gateway.hosts));
  }

  dial(connection: number, port: number): void {
    if (this.connector)
      return void this.connector().then((socket) => this.onDialled(connection, socket));

    const route = this.routes.find((candidate) => candidate.port === port);
    if (!route) return this.push({ kind: 'refused', connection });

    const socket = connect({
      host: route.address,
      port: route.at,
      allowHalfOpen: true,
      noDelay: true,
    });
    this.pendingSockets.add(socket);

    const onRefused = () => {
      this.pendingSockets.delete(socket);
      this.push({ kind: 'refused', connection });
    };

    socket.once('error', onRefused);
    socket.once('connect', () => {
      socket.off('error', onRefused);
      this.pendingSockets.delete(socket);
      this.onDialled(connection, socket);
    });
  }

  private onDialled(connection: number, socket: Socket | undefined): void {
    if (!socket) return this.push({ kind: 'refused', connection });
    socket.allowHalfOpen = true;
    this.push({ kind: 'accepted', connection });
    this.register(connection, socket);
  }

  data(connection: number, bytes: Uint8Array): void {
    const real = this.connections.get(connection);
    if (!real) return;
    real.guard?.onResponse(bytes);
    real.put(
      real.links
        ? real.links.rewriteResponse(bytes)
        : (this.gateway.serving?.rewriteReplies(bytes, this.endpoints) ?? bytes),
    );
    this.dirty.add(real);
  }

  ended(connection: number): void {
    if (this.failedHandshakes.delete(connection)) return this.push({ kind: 'close', connection });
    const real = this.connections.get(connection);
    if (!real) return;
    real.finish();
    real.socket.end();
  }

  failed(connection: number): void {
    const real = this.connections.get(connection);
    if (!real) return;
    real.finish();
    this.forget(connection);
    real.breakOff();
  }

  congested(connection: number, congested: boolean): void {
    const socket = this.connections.get(connection)?.socket;
    if (congested) socket?.pause();
    else socket?.resume();
  }

  flush(): void {
    for (const connection of this.dirty) connection.flush();
    this.dirty.clear();
    for (const listener of this.changingListeners)
      if (listener.settle()) this.changingListeners.delete(listener);
  }

  async close(): Promise<void> {
    this.flush();
    for (const { socket } of this.connections.values()) socket.destroy();
    for (const socket of this.pendingSockets) socket.destroy();
    this.connections.clear();
    await Promise.all(this.listeners.map((listener) => listener.close()));
  }

  private register(connection: number, socket: Socket, links?: LinkRewriter): void {
    const { hosts } = this.gateway;
    const guard = links && new WebGuard((name) => hosts.some((host) => isNamed(host, name)));
    const notify = (kind: 'full' | 'ready') => this.push({ kind, connection });
    this.connections.set(connection, new RealConnection(socket, notify, links, guard));
    socket.on('data', (received: Buffer) => {
      const bytes = guard ? guard.filterRequest(received) : received;
      if (!bytes) {
        socket.removeAllListeners('data').end(FORBIDDEN_RESPONSE, () => socket.destroy());
        return;
      }
      if (bytes.length === 0) return;

      links?.onRequest(bytes);
      this.push({ kind: 'data', connection, bytes });
    });
    socket.on('end', () => this.push({ kind: 'end', connection }));

    let closeKind: 'close' | 'reset' = 'close';
    socket.on('error', () => {
      closeKind = 'reset';
    });
    socket.on('close', () => {
      if (this.forget(connection)) this.push({ kind: closeKind, connection });
    });
  }

  private forget(connection: number): boolean {
    const real = this.connections.get(connection);
    if (real) this.dirty.delete(real);
    return this.connections.delete(connection);
  }
}

class RealConnection {
  private buffered: Uint8Array[] = [];
  private full = false;

  constructor(
    readonly socket: Socket,
    private readonly notify: (kind: 'full' | 'ready') => void,
    /** Rewrites links in HTTP responses. Set only on web ports. */
    readonly links: LinkRewriter | undefined,
    readonly guard: WebGuard | undefined,
  ) {
    socket.on('drain', () => {
      if (!this.full) return;
      this.full = false;
      notify('ready');
    });
  }

  put(bytes: Uint8Array): void {
    this.buffered.push(bytes);
  }

  /** Sends the client all data that is still buffered from the simulated server. */
  finish(): void {
    if (this.links) this.put(this.links.rest());
    this.flush();
  }

  flush(): void {
    if (this.buffered.length === 0) return;
    const [first] = this.buffered;
    const bytes = this.buffered.length === 1 ? first! : Buffer.concat(this.buffered);
    this.buffered = [];
    if (this.socket.destroyed || this.socket.writableEnded) return;
    if (this.socket.write(bytes) || this.full) return;
    this.full = true;
    this.notify('full');
  }

  /**
   * Resets the connection, unless it uses TLS or a FIN is pending. With a FIN pending, libuv sends no RST, and Node
   * would keep the connection and its thread alive forever.
   */
  breakOff(): void {
    const { socket } = this;
    const isEnding = socket.writableEnded && !socket.writableFinished;
    if (isEnding || socket instanceof TLSSocket) socket.destroy();
    else socket.resetAndDestroy();
  }
}
