/**
 * The real side of one host in an isolated network. Each boot has new namespaces with a new keeper inside.
 *
 * The keeper is the helper process that starts and signals the host's real processes (../keeper/main.ts). It also opens
 * sockets inside the namespaces, and passes their handles to this process.
 */

import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { AddressChange } from '../../../core/simulator/host/network/address-change.ts';
import type { NetworkCommand } from '../../../core/simulator/host/outside/real-network.ts';
import type { IsolatedDisks } from '../disk/isolated-disks.ts';
import { countDelayDrops } from '../keeper/delay-line.ts';
import type { KeeperLink, KeeperSpawner } from '../keeper/link.ts';
import { NAME_SERVER_PORTS, type NetworkRequest } from '../keeper/network-protocol.ts';
import { isDelay, type TcpEndpoint } from '../network/firewall.ts';
import { HostNames } from '../network/host-names.ts';
import { HostNetwork } from '../network/host-network.ts';
import type { NetworkLayout } from '../network/layout.ts';
import { LOOPBACK } from '../network/loopback.ts';
import { asOwnUser, DELAY_TUNNEL_SCRIPT, namespaceCommand } from './host-namespaces.ts';
import type { IsolatedNetwork } from './isolated-network.ts';
import { delayError, neededDirectories } from './requirements.ts';

export interface HostContext {
  readonly cluster: NetworkLayout;
  readonly isolation: IsolatedNetwork;
  readonly disks: IsolatedDisks | undefined;
  /** The working directories of the user's programs. */
  readonly projectDirectories: readonly string[];
  /** If so, the keepers stay root of the user namespace. They then change the user for each process. */
  readonly hasContainers: boolean;
  /** The host whose keeper relays published ports. */
  readonly relayHost: string | undefined;
  startKeeper(spawner: KeeperSpawner): KeeperLink;
  nextBoot(): number;
  /** A real process has connected to a simulated server of this host. The socket is paused. */
  onConnection(socket: Socket, host: IsolatedHost, port: number): void;
}

export class IsolatedHost {
  readonly name: string;
  readonly names: HostNames;
  /** Undefined while the host is powered off, unless it relays published ports. */
  keeper: KeeperLink | undefined;
  /**
   * The keeper for the next boot. It starts while the host is off, so that booting holds the clock only to connect it.
   */
  private nextKeeper: KeeperLink | undefined;
  private readonly network: HostNetwork;
  private readonly etc: string;
  /** The real listeners of the simulated servers, by port. */
  private readonly listeners = new Map<number, Server>();
  private hasDelayTunnel = false;
  private delayDropsOfEarlierBoots = 0;

  constructor(
    plan: HostPlan,
    private readonly context: HostContext,
  ) {
    const { cluster, isolation } = context;
    this.name = plan.name;
    this.network = new HostNetwork(isolation, plan, cluster);
    this.etc = join(isolation.directory, 'etc', plan.name);
    this.names = new HostNames(plan.name, cluster, this.etc);
  }

  get address(): string {
    return this.network.plan.address;
  }

  /** Its keeper outlives a power cut. Otherwise the clients of published ports would see their connections close. */
  private get isRelay(): boolean {
    return this.name === this.context.relayHost;
  }

  get delayDrops(): number {
    const current = this.keeper && this.hasDelayTunnel ? countDelayDrops(this.keeper.pid) : 0;
    return this.delayDropsOfEarlierBoots + current;
  }

  /** Whether it has power, and no fault lies on what the other host sends to it. */
  hearsFreely(other: IsolatedHost): boolean {
    const { network } = this;
    return (
      network.isConnected && !network.inboundRules.some(({ from }) => from.includes(other.name))
    );
  }

  /** Changes of links and routes take effect at the next `apply`. */
  async execute(command: NetworkCommand): Promise<void> {
    switch (command.verb) {
      case 'link':
        return this.network.addRule(command.rule);
      case 'unlink':
        return this.network.removeRule(command.id);
      case 'power':
        if (this.isRelay) return this.network.setPlugged(command.on);
        return command.on ? this.powerOn() : this.powerOff();
      case 'address':
        return this.changeAddress(command.change);
    }
  }

  /** @param simulated the simulated servers of all hosts */
  async apply(simulated: readonly TcpEndpoint[]): Promise<void> {
    const { keeper, network } = this;
    if (!keeper) return;
    network.simulatedServers = simulated;
    const localServers = simulated.filter(({ address }) => address === this.address);
    await this.listenOn(
      keeper,
      localServers.map(({ port }) => port),
    );
    await this.prepareDelays(keeper);
    await network.apply();
  }

  /** Connects to a real process of this host. Undefined if none accepts. */
  async connect(port: number): Promise<Socket | undefined> {
    const addresses = [this.address, LOOPBACK];
    const answer = await this.keeper?.call({ verb: 'connect', addresses, port });
    return answer?.handle as Socket | undefined;
  }

  async powerOn(): Promise<void> {
    if (this.keeper) return;
    const keeper = this.nextKeeper ?? this.startKeeper();
    this.nextKeeper = undefined;
    this.keeper = keeper;
    this.hasDelayTunnel = false;
    if (!(await keeper.call({ verb: 'ping' })))
      throw new QuorateError('real/no-isolation', { why: (await keeper.failure) ?? '' });
    await this.serveNames(keeper);
    await this.prepareDelays(keeper);
    await this.network.connect(keeper.pid);
  }

  /** Resolves when no process of the host is left. */
  async close(): Promise<void> {
    const keeper = this.keeper ?? this.nextKeeper;
    this.delayDropsOfEarlierBoots = this.delayDrops;
    this.keeper = undefined;
    this.nextKeeper = undefined;
    this.closeListenersExcept([]);
    await keeper?.close();
  }

  private async powerOff(): Promise<void> {
    if (!this.keeper) return;
    await this.network.disconnect();
    await this.close();
    this.nextKeeper = this.startKeeper();
  }

  private startKeeper(): KeeperLink {
    const { isolation, disks, projectDirectories, hasContainers, nextBoot, startKeeper } =
      this.context;
    const hostname = this.names.attachment?.hostname ?? this.name;
    const prefix = [
      ...compact([disks?.mountNamespace]),
      ...namespaceCommand(hostname, this.etc, nextBoot(), neededDirectories(projectDirectories)),
      ...(hasContainers ? [] : asOwnUser()),
    ];
    return startKeeper((command, stdio) => isolation.enter([...prefix, ...command], stdio));
  }

  private async changeAddress(change: AddressChange): Promise<void> {
    const hasMoved = change.host === this.name && change.address !== change.previous;
    if (hasMoved) await this.execute({ verb: 'power', on: false });
    this.network.changeAddress(change);
    this.names.changeAddress(change);
  }

  private async serveNames(keeper: KeeperLink): Promise<void> {
    const { attachment, recordsFile } = this.names;
    if (!attachment) return;

    const port = NAME_SERVER_PORTS[attachment.isNameServer ? 'redirected' : 'usual'];
    const { error } = await callLiving(keeper, { verb: 'serve-names', recordsFile, port });
    if (error !== undefined) throw new QuorateError('real/no-isolation', { why: error });
  }

  private async listenOn(keeper: KeeperLink, ports: readonly number[]): Promise<void> {
    this.closeListenersExcept(ports);
    for (const port of ports.filter((wanted) => !this.listeners.has(wanted))) {
      const { handle, error = '' } = await callLiving(keeper, { verb: 'listen', port });
      if (!handle)
        throw new QuorateError('services/port-conflict', { host: this.name, port, why: error });
      const options = { allowHalfOpen: true, noDelay: true, pauseOnConnect: true };
      const server = createServer(options, (socket) =>
        this.context.onConnection(socket, this, port),
      );
      this.listeners.set(port, server.listen(handle));
    }
  }

  private closeListenersExcept(ports: readonly number[]): void {
    for (const [port, server] of this.listeners) {
      if (ports.includes(port)) continue;
      server.close();
      this.listeners.delete(port);
    }
  }

  /** Sends the active delay rules to the keeper. The tunnel for delayed packets is set up once per boot, on demand. */
  private async prepareDelays(keeper: KeeperLink): Promise<void> {
    const delays = this.network.inboundRules
      .filter(isDelay)
      .map(({ sources, ports, delayMs = 0, jitterMs = 0 }) => ({
        sources,
        ports,
        delayMs,
        jitterMs,
      }));
    if (delays.length === 0) return;

    const { error } = await callLiving(keeper, { verb: 'delay', delays });
    if (error !== undefined) throw delayError(error);
    if (this.hasDelayTunnel) return;

    await this.context.isolation
      .configure(['sh', '-e'], DELAY_TUNNEL_SCRIPT, keeper.pid)
      .catch(({ parameters }: QuorateError) => {
        throw delayError(String(parameters.why));
      });
    this.hasDelayTunnel = true;
  }
}

async function callLiving(keeper: KeeperLink, request: NetworkRequest) {
  const answer = await keeper.call(request);
  if (!answer) throw await keeper.endError();
  return answer;
}
