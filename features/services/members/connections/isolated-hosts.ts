/**
 * The default network of real processes: each host has a real network, which follows the links, power and ports of the
 * simulated one. A simulated host passes its link, power and address commands to the outside lane, and
 * `IsolatedHost` applies them. Each host's keeper runs inside the host's namespaces,
 * opens the sockets that join the two networks, and hands them to the gateway.
 */

import type { Socket } from 'node:net';
import type { ServedRunApi } from '../../../../core/runner/modes/served-controller.ts';
import type { ClusterModel } from '../../../../core/scenario/model.ts';
import { commandPrograms, imagePrograms } from '../../../../core/scenario/real-members.ts';
import type { NetworkCommand } from '../../../../core/simulator/host/outside/real-network.ts';
import type { StartRequest } from '../../../../core/simulator/host/outside/stand-ins.ts';
import { withoutTraps } from '../../../../core/workers/traps.ts';
import type { KeeperLink } from '../../../machine/keeper/link.ts';
import { findIdMaps } from '../../../machine/namespaces/id-ranges.ts';
import { type HostContext, IsolatedHost } from '../../../machine/namespaces/isolated-host.ts';
import { IsolatedNetwork } from '../../../machine/namespaces/isolated-network.ts';
import { checkAccess, checkTools, withRemedy } from '../../../machine/namespaces/requirements.ts';
import type { TcpEndpoint } from '../../../machine/network/firewall.ts';
import type { StartedProcess } from '../process-table.ts';
import type { NetworkContext, ProcessNetwork } from './process-network.ts';

/** The simulated sshd does not speak the real protocol, so its port stays free. */
const SSH_PORT = 22;

/** Creates the namespaces in which those of the hosts will be. @throws QuorateError services/no-isolation */
export async function openIsolation(cluster: ClusterModel): Promise<IsolatedNetwork> {
  checkTools();
  let isolation: IsolatedNetwork | undefined;
  try {
    isolation = await IsolatedNetwork.open(cluster.compose && findIdMaps());
    await checkAccess(isolation, projectDirectoriesOf(cluster));
    return isolation;
  } catch (error) {
    await isolation?.close();
    throw withRemedy(error);
  }
}

export class IsolatedHosts implements ProcessNetwork {
  readonly directory: string;
  private readonly hosts: readonly IsolatedHost[];
  private readonly pending: { host: string; command: NetworkCommand }[] = [];
  /** The main processes of the running containers. */
  private containers: readonly StartedProcess[] = [];
  private isUpdateDue = false;

  /** Boots all hosts. @throws QuorateError services/no-isolation */
  static async open(context: NetworkContext, isolation: IsolatedNetwork): Promise<IsolatedHosts> {
    const network = new IsolatedHosts(context, isolation);
    try {
      await network.onEachHost((host) => host.powerOn());
      return network;
    } catch (error) {
      await network.close();
      throw withRemedy(error);
    }
  }

  private constructor(
    private readonly context: NetworkContext,
    isolation: IsolatedNetwork,
  ) {
    const { cluster, gateway, keepers, disks, relayHost } = context;
    let boots = 0;
    const hostContext: HostContext = {
      cluster,
      isolation,
      disks,
      relayHost,
      projectDirectories: projectDirectoriesOf(cluster),
      hasContainers: imagePrograms(cluster).length > 0,
      startKeeper: (spawner) => keepers.start(spawner),
      nextBoot: () => ++boots,
      onConnection: (socket, host, port) => void this.passToStandIn(socket, host, port),
    };

    this.directory = isolation.directory;
    this.hosts = cluster.hosts.map((plan) => new IsolatedHost(plan, hostContext));
    keepers.on('exit', (exited) => this.removeContainers((main) => main === exited));
    gateway.on('listening', () => this.scheduleUpdate());
    gateway.on('networkCommand', (host, command) => {
      this.pending.push({ host, command });
      this.scheduleUpdate();
    });
  }

  get delayDrops(): number {
    return this.hosts.reduce((sum, host) => sum + host.delayDrops, 0);
  }

  keeperOf(host: string): KeeperLink | undefined {
    return this.hostNamed(host).keeper;
  }

  async connectToServers(_: StartRequest, servers: ServedRunApi['ports']): Promise<string> {
    return servers.map(({ host, port }) => `${host}:${port}`).join(',');
  }

  expose({ name, host }: StartRequest, _port: number, realPort: number): void {
    this.context.gateway.standIns.get(name)!.connector = () =>
      this.hostNamed(host).connect(realPort);
  }

  addContainer(main: StartedProcess): void {
    this.setContainers([...this.containers, main]);
  }

  stop(): Promise<void> {
    this.containers = [];
    return this.onEachHost((host) => host.close());
  }

  /** The files belong to the namespaces. */
  close(): Promise<void> {
    return this.stop();
  }

  private removeContainers(hasEnded: (main: StartedProcess) => boolean): void {
    if (this.containers.some(hasEnded))
      this.setContainers(this.containers.filter((main) => !hasEnded(main)));
  }

  private setContainers(containers: readonly StartedProcess[]): void {
    this.containers = containers;
    const running = new Set(containers.map(({ host }) => host));
    // An exit can arrive while a simulated process is waiting for a promise, and so counts as running.
    withoutTraps(() => {
      for (const { names } of this.hosts) names.setRunning(running);
    });
  }

  /**
   * Batches all pending changes into one update. Virtual time waits for it, so that a fault is in force by the next
   * step.
   */
  private scheduleUpdate(): void {
    if (this.isUpdateDue) return;
    this.isUpdateDue = true;
    this.context.pace.holdFor(() =>
      this.update().catch((error) => Promise.reject(withRemedy(error))),
    );
  }

  private async update(): Promise<void> {
    this.isUpdateDue = false;
    const commands = this.pending.splice(0);
    await this.onEachHost(async (host) => {
      for (const sent of commands) if (sent.host === host.name) await host.execute(sent.command);
    });
    this.removeContainers(({ host }) => !this.keeperOf(host));

    const simulated = this.hosts.flatMap((host) => this.simulatedServersOn(host));
    await this.onEachHost((host) => host.apply(simulated));
  }

  /** Omits the `http` ports of stand-ins, on which the real processes listen themselves. */
  private simulatedServersOn({ name, address }: IsolatedHost): TcpEndpoint[] {
    const { cluster, gateway, table } = this.context;
    const realPorts = cluster
      .programs!.filter((plan) => table.onHost(name).some(({ program }) => program === plan.name))
      .map(({ http }) => http);
    return gateway
      .listeningPorts(name)
      .filter((port) => port !== SSH_PORT && !realPorts.includes(port))
      .map((port) => ({ address, port }));
  }

  /**
   * Hands a real process's connection to its stand-in (the simulated process that represents it), which repeats the
   * connection in the simulated network. The keeper of the calling host finds the process by its ports, so "local" and
   * "remote" are swapped in that request. An address that no host has, such as loopback, means the server's own host.
   */
  private async passToStandIn(socket: Socket, server: IsolatedHost, port: number): Promise<void> {
    const { gateway, table } = this.context;
    const { remoteAddress, remotePort: localPort } = socket;
    // A connection that was reset at once has no peer.
    if (localPort === undefined) return void socket.destroy();
    const caller = this.hosts.find(({ address }) => address === remoteAddress) ?? server;
    const answer = await caller.keeper?.call({ verb: 'find-owner', localPort, remotePort: port });
    if (answer?.owner === undefined) return void socket.destroy();
    gateway.standIns.get(table.withId(answer.owner).name)!.adopt(socket, server.name, port);
  }

  hostNamed(name: string): IsolatedHost {
    return this.hosts.find((host) => host.name === name)!;
  }

  /** Waits for all hosts even if one fails, so that nothing is still being set up during the cleanup. */
  private async onEachHost(action: (host: IsolatedHost) => Promise<void>): Promise<void> {
    const actions = this.hosts.map(action);
    await Promise.allSettled(actions);
    await Promise.all(actions);
  }
}

function projectDirectoriesOf(cluster: ClusterModel): string[] {
  return commandPrograms(cluster).map(({ command }) => command.cwd);
}
