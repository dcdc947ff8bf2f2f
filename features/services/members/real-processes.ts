/**
 * Starts and signals the programs that have a `command`. Each has a simulated stand-in (plugins/programs), whose requests
 * arrive through the gateway. This class forwards them to the host's keeper (features/machine/keeper), and holds virtual
 * time until a signal has been delivered. keepers.ts has the way back, from the process to its stand-in.
 */

import { join } from 'node:path';
import { hostPlan } from '../../../core/plugin/cluster-plan.ts';
import { attachmentOf } from '../../../core/plugin/declarations/attachments.ts';
import { serviceOn } from '../../../core/plugin/declarations/containers.ts';
import type { ProgramPlan } from '../../../core/plugin/declarations/programs.ts';
import type { ServedRunApi } from '../../../core/runner/modes/served-controller.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { hasImage, imagePrograms, programNamed } from '../../../core/scenario/real-members.ts';
import type {
  ProcessRequest,
  StartRequest,
} from '../../../core/simulator/host/outside/stand-ins.ts';
import type { KeeperRequest, Launch } from '../../machine/keeper/protocol.ts';
import { asOwnUser, asRootOfFiles } from '../../machine/namespaces/host-namespaces.ts';
import { LOOPBACK } from '../../machine/network/loopback.ts';
import type { ClusterImages } from './containers/cluster-images.ts';
import { launchInImage } from './containers/launch.ts';
import { inheritedEnvironment } from './environment.ts';
import { choosePorts, inputOf, launchOf, type Member, runsAsRole } from './member.ts';
import type { RunResources } from './resources.ts';
import type { StartedCommands } from './started-commands.ts';

/** The key of `${{ port }}`: the real port that is exposed as the simulated `http` port. */
const UNNAMED_PORT = '';
/** A keeper that takes longer to start or signal a process has stalled itself. */
const KEEPER_ALLOWANCE_US = 500_000;

interface ProcessContext {
  readonly cluster: ClusterModel;
  readonly images: ClusterImages;
  readonly commands: StartedCommands;
  /** The client ports of the simulated servers. */
  readonly servers: ServedRunApi['ports'];
}

export class RealProcesses {
  /** By the name of the stand-in. Clients have an entry too. */
  private readonly members = new Map<string, Member>();
  private readonly takenPorts = new Set<number>();

  constructor(
    private readonly resources: RunResources,
    private readonly context: ProcessContext,
  ) {
    resources.keepers.on('health', ({ name }, { servedPorts }) => {
      this.members.get(name)!.servedPorts = servedPorts;
    });
  }

  onRequest(request: ProcessRequest, nowUs: number): void {
    if (request.kind === 'start') return this.start(request, nowUs);

    const { pace, table, disks, usedPaths } = this.resources;
    const started = table.behind(request);
    const { id, host } = started;
    pace.holdFor(async () => {
      if (request.kind === 'recheck')
        return void this.tellKeeper(host, { kind: 'recheck', id, number: request.number });
      if (request.kind === 'input')
        return void this.tellKeeper(host, { kind: 'input', id, input: inputOf(request.input) });

      // What a killed process has written is still at risk in a later power failure.
      if (disks && runsAsRole(started, this.context.cluster)) await usedPaths.inspect(host);
      await this.tellKeeper(host, { kind: 'signal', id, signal: request.signal });
    }, KEEPER_ALLOWANCE_US);
  }

  private start(request: StartRequest, nowUs: number): void {
    const { clock, pace, gateway, table, network } = this.resources;
    const { cluster, commands } = this.context;
    const started = table.add(request);
    const { id, name, host } = started;
    const program = programNamed(cluster, request.program);
    const isFirstProcess = id === 0;
    if (!gateway.standIns.has(name)) gateway.createStandInGate(name, host);

    pace.holdFor(async () => {
      const member = this.members.get(name) ?? (await this.createMember(request));
      await this.assignPorts(request, program, member);

      const launch = this.launchOf(program, member, request);
      const isMember = runsAsRole(request, cluster);
      const address = cluster.network.isolated ? hostPlan(cluster, host).address : LOOPBACK;
      commands.add(program, request, launch, { isMember, address, atMs: nowUs / 1_000 });
      if (cluster.compose && launch.container?.isMain) network.addContainer(started);
      const starting = this.tellKeeper(host, { kind: 'start', id, launch });

      // Virtual time waits for the start of a member, and of the run's first process. It does not wait for other
      // clients, whose start is part of their response time. Later signals still find them, since the keeper works in
      // order.
      if (isFirstProcess || isMember) await starting;
      // Until its first real process, the cluster runs as fast as it can.
      if (isFirstProcess) clock.begin(nowUs);
    }, KEEPER_ALLOWANCE_US);
  }

  private async tellKeeper(host: string, request: KeeperRequest): Promise<void> {
    await this.resources.network.keeperOf(host)?.request(request);
  }

  private launchOf(program: ProgramPlan, member: Member, request: StartRequest): Launch {
    const { cluster, images } = this.context;
    const { host } = request;
    if (!hasImage(program)) {
      const launch = launchOf(program, member, request, {
        inheritedEnv: inheritedEnvironment(cluster),
      });
      return { ...launch, prefix: this.userPrefixOf(request) };
    }

    const hosted = images.onHost(program, host);
    const runDirectory = this.resources.network.directory;
    const isMember = runsAsRole(request, cluster);
    const isJob =
      hostPlan(cluster, host).roles.length === 0 &&
      serviceOn(program.command.image, host) !== undefined;
    return launchInImage(program, {
      hosted,
      request,
      member,
      runDirectory,
      dataDirectoryOf: (owner) => this.dataDirectoryOf(owner),
      isMember,
      isMain: isMember || isJob,
    });
  }

  /** The keepers of a cluster with images are root. A command beside a container stays root, so that it can wipe its data. */
  private userPrefixOf(request: StartRequest): string[] {
    const { cluster } = this.context;
    if (imagePrograms(cluster).length === 0) return [];

    const hasSeveralUsers = this.resources.isolation!.idCount > 1;
    const isBesideContainer =
      attachmentOf(cluster.compose?.attachments, request.host) && !runsAsRole(request, cluster);
    return hasSeveralUsers && isBesideContainer ? asRootOfFiles() : asOwnUser();
  }

  private async createMember(request: StartRequest): Promise<Member> {
    const { network } = this.resources;
    const { name, host } = request;
    const connectString = await network.connectToServers(request, this.context.servers);
    const directory = join(network.directory, name.replaceAll('/', '.'));
    const dataDirectory = this.dataDirectoryOf(host);

    const member = { host, connectString, directory, dataDirectory, ports: new Map() };
    this.members.set(name, member);
    return member;
  }

  private dataDirectoryOf(host: string): string {
    const { network, disks } = this.resources;
    return disks?.mounts.mountPointOf(host) ?? join(network.directory, `${host}-data`);
  }

  private async assignPorts(
    request: StartRequest,
    program: ProgramPlan,
    member: Member,
  ): Promise<void> {
    // With a network of its own, a member can listen on the port that simulated clients know.
    if (this.context.cluster.network.isolated && program.http !== undefined)
      member.ports = new Map(member.ports).set(UNNAMED_PORT, program.http);
    member.ports = await choosePorts(program, request, this.takenPorts, member.ports);

    const simulatedPort = program.http;
    const realPort = member.ports.get(UNNAMED_PORT);
    if (simulatedPort !== undefined && realPort !== undefined)
      this.resources.network.expose(request, simulatedPort, realPort);
  }
}
