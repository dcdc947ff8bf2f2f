/**
 * Runs the programs that have a `command`, with the clock and the gateway of `quorate serve`. The `node` plugin starts
 * a simulated stand-in for each, which sends its start and signal requests here through the outside lane. This class
 * forwards them to the keeper (`keeper/main.ts`), and holds virtual time until a signal has been delivered. Output,
 * exits and poll responses return to the stand-in as inputs, from which it derives the member's state.
 */

import { join } from 'node:path';
import type { ProgramPlan } from '../../../core/plugin/declarations/programs.ts';
import type { WallClock } from '../../../core/result/wall-clock.ts';
import type { ServedRunApi } from '../../../core/runner/modes/served-controller.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { hasImage } from '../../../core/scenario/real-members.ts';
import {
  type ProcessRequest,
  type StartRequest,
  standInName,
} from '../../../core/simulator/host/outside/stand-ins.ts';
import { Gateway } from '../../live/gateway/gateway.ts';
import { RealTimeClock } from '../../live/real-time-clock.ts';
import { standInInput } from '../../live/recording/recording.ts';
import type { IsolatedDisks, RootSpawner } from '../../machine/disk/isolated-disks.ts';
import { requireDiskSupport } from '../../machine/disk/requirements.ts';
import { KeeperLink, type KeeperSpawner } from '../../machine/keeper/link.ts';
import type {
  KeeperEvent,
  KeeperRequest,
  Launch,
  UsedPaths,
} from '../../machine/keeper/protocol.ts';
import { LOOPBACK } from '../../machine/network/loopback.ts';
import { RealFaults } from '../faults/real-faults.ts';
import { RealOutput } from '../output/output.ts';
import { OutputFlow } from '../output/output-flow.ts';
import { PageFile } from '../output/page-file.ts';
import { StallJudge } from '../stalls/judge.ts';
import { IsolatedHosts } from './connections/isolated-hosts.ts';
import type { NetworkContext, ProcessNetwork } from './connections/process-network.ts';
import { openSharedNetwork } from './connections/shared-network.ts';
import type { ClusterImages } from './containers/cluster-images.ts';
import { launchInImage } from './containers/launch.ts';
import { inheritedEnvironment } from './environment.ts';
import { choosePorts, inputOf, launchOf, type Member } from './member.ts';
import { MemberDisks } from './member-disks.ts';
import { ProcessPacer } from './pace.ts';
import { StartedCommands } from './started-commands.ts';

/** The key of `${{ port }}`: the real port that is exposed as the simulated `http` port. */
const UNNAMED_PORT = '';
/** A keeper that takes longer to start or signal a process has stalled itself. */
const KEEPER_ALLOWANCE_US = 500_000;

export class RealProcesses {
  private readonly clock: RealTimeClock;
  readonly output = new RealOutput((error) => this.pace.holdFor(() => Promise.reject(error)));
  readonly pageFile = new PageFile();
  readonly commands = new StartedCommands();
  readonly faults = new RealFaults();
  readonly stalls: StallJudge;
  readonly pace: ProcessPacer;
  readonly gateway: Gateway;
  /** The client ports of the simulated servers. Set when the run starts. */
  servers: ServedRunApi['ports'] = [];
  /** Set by `open`, if the cluster has isolated disks. */
  disks: MemberDisks | undefined;
  /** By host: what its processes were using at each signal and power failure. Only with isolated disks. */
  readonly usedPaths = new Map<string, UsedPaths[]>();
  /** Set by `open`. */
  private network!: ProcessNetwork;
  /** By the name of the stand-in. */
  private readonly members = new Map<string, Member>();
  /** The keeper knows each process by its index here. */
  private readonly started: StartRequest[] = [];
  private readonly flows = new Map<number, OutputFlow>();
  private readonly takenPorts = new Set<number>();

  constructor(
    private readonly cluster: ClusterModel,
    inputSource: number,
    private readonly images: ClusterImages,
  ) {
    this.clock = new RealTimeClock(inputSource);
    this.pace = new ProcessPacer(this.clock);
    this.stalls = new StallJudge(this.pace.meter, this.pace.throttling);
    this.gateway = new Gateway((input) => this.clock.push(input), cluster.hosts);
    this.gateway.onProcessRequest = (request, nowUs) => this.onRequest(request, nowUs);
    this.clock.onPause = () => this.gateway.flush();
  }

  /** Call before the run. If it fails, there is nothing to close. */
  async open(seed: number): Promise<void> {
    const { cluster, gateway, pace, started } = this;
    if (cluster.disk.isolated) requireDiskSupport();

    const startKeeper = (spawner?: KeeperSpawner) => this.startKeeper(spawner);
    const openDisks = (spawnAsRoot: RootSpawner) => this.openDisks(seed, spawnAsRoot);
    const context: NetworkContext = { cluster, gateway, pace, started, startKeeper, openDisks };
    try {
      this.network = await (cluster.network.isolated
        ? IsolatedHosts.open(context)
        : openSharedNetwork(context));
    } catch (error) {
      await this.disks?.mounts.close();
      throw error;
    }
  }

  get wallClock(): WallClock | undefined {
    const { wallClock } = this.clock;
    return wallClock && { ...wallClock, holds: this.pace.meter.holds };
  }

  get delayDrops(): number {
    return this.network.delayDrops;
  }

  /** @param beforeRemoval called when the processes have ended, and their files still exist */
  async close(beforeRemoval?: () => void): Promise<void> {
    this.pageFile.close();
    await this.disks?.mounts.haltAll();
    try {
      await this.network.close(beforeRemoval);
    } finally {
      await this.disks?.mounts.close();
    }
    await this.gateway.close();
  }

  private async openDisks(
    seed: number,
    spawnAsRoot: RootSpawner,
  ): Promise<IsolatedDisks | undefined> {
    const { cluster, pace, gateway } = this;
    if (!cluster.disk.isolated) return undefined;

    const disks = await MemberDisks.open({ cluster, seed, pace }, spawnAsRoot);
    gateway.onDiskCommand = (...command) => disks.onCommand(...command);
    disks.onHalt = (host) => this.inspect(host);
    this.disks = disks;
    return disks.mounts;
  }

  private startKeeper(spawner: KeeperSpawner | undefined): KeeperLink {
    const keeper = new KeeperLink((event) => this.onEvent(event), spawner);
    void keeper.ended.then(() => {
      if (keeper.isClosed) return;
      this.pace.holdFor(async () => Promise.reject(await keeper.endError()));
    });
    return keeper;
  }

  private async tellKeeper(request: KeeperRequest): Promise<void> {
    await this.network.keeperOf(this.started[request.id]!.host)?.request(request);
  }

  private async inspect(host: string): Promise<void> {
    const ids = this.started.flatMap((process, id) => (process.host === host ? id : []));
    const used = await this.network.keeperOf(host)?.request({ kind: 'inspect', ids });
    if (used) this.usedPaths.getOrInsert(host, []).push(used);
  }

  private onRequest(request: ProcessRequest, nowUs: number): void {
    if (request.kind === 'start') return this.start(request, nowUs);
    const { name, pid } = request;
    const id = this.started.findLastIndex(
      (process) => process.name === name && process.pid === pid,
    );
    this.pace.holdFor(async () => {
      // What a killed process has written is still at risk in a later power failure.
      if (request.kind === 'signal' && this.disks && this.isMember(this.started[id]!))
        await this.inspect(this.started[id]!.host);

      if (request.kind === 'signal')
        await this.tellKeeper({ kind: 'signal', id, signal: request.signal });
      else void this.tellKeeper({ kind: 'input', id, input: inputOf(request.input) });
    }, KEEPER_ALLOWANCE_US);
  }

  private start(request: StartRequest, nowUs: number): void {
    const { name, host } = request;
    const program = this.cluster.programs!.find(({ name }) => name === request.program)!;
    const id = this.started.push(request) - 1;
    const isFirstProcess = id === 0;
    if (!this.gateway.standIns.has(name)) this.gateway.createStandInGate(name, host);
    this.pace.holdFor(async () => {
      const member = this.members.get(name) ?? (await this.createMember(request));
      await this.assignPorts(request, program, member);

      const launch = this.launchOf(program, member, request);
      const isMember = this.isMember(request);
      const address = this.addressOf(host);
      this.commands.add(program, request, launch, { isMember, address, atMs: nowUs / 1_000 });
      const starting = this.tellKeeper({ kind: 'start', id, launch });

      // Virtual time waits for the start of a member, and of the run's first process. It does not wait for other
      // clients, whose start is part of their response time. Later signals still find them, since the keeper works in
      // order.
      if (isFirstProcess || isMember) await starting;
      // Until its first real process, the cluster runs as fast as it can.
      if (isFirstProcess) this.clock.begin(nowUs);
    }, KEEPER_ALLOWANCE_US);
  }

  private launchOf(program: ProgramPlan, member: Member, request: StartRequest): Launch {
    if (!hasImage(program))
      return launchOf(program, member, request, {
        inheritedEnv: inheritedEnvironment(this.cluster),
      });

    const hosted = this.images.onHost(program, request.host);
    const runDirectory = this.network.directory;
    const isMember = this.isMember(request);
    return launchInImage(program, { hosted, request, member, runDirectory, isMember });
  }

  /**
   * Whether the process runs as a role of its host. Any other is a client, although it has an entry in `members` too.
   */
  private isMember({ name, host, program }: StartRequest): boolean {
    const { roles } = this.cluster.hosts.find((plan) => plan.name === host)!;
    return roles.includes(program) && name === standInName(host, program);
  }

  private addressOf(host: string): string {
    const { network, hosts } = this.cluster;
    return network.isolated ? hosts.find(({ name }) => name === host)!.address : LOOPBACK;
  }

  private async createMember(request: StartRequest): Promise<Member> {
    const { name, host } = request;
    const connectString = await this.network.connectToServers(request, this.servers);
    const directory = join(this.network.directory, name.replaceAll('/', '.'));
    const dataDirectory =
      this.disks?.mounts.mountPointOf(host) ?? join(this.network.directory, `${host}-data`);
    const member = { host, connectString, directory, dataDirectory, ports: new Map() };
    this.members.set(name, member);
    return member;
  }

  private async assignPorts(
    request: StartRequest,
    program: ProgramPlan,
    member: Member,
  ): Promise<void> {
    // With a network of its own, a member can listen on the port that simulated clients know.
    if (this.cluster.network.isolated && program.http !== undefined)
      member.ports = new Map(member.ports).set(UNNAMED_PORT, program.http);
    member.ports = await choosePorts(program, request, this.takenPorts, member.ports);

    const simulatedPort = program.http;
    const realPort = member.ports.get(UNNAMED_PORT);
    if (simulatedPort !== undefined && realPort !== undefined)
      this.network.expose(request, simulatedPort, realPort);
  }

  private onEvent(raw: KeeperEvent): void {
    const source = this.started[raw.id]!;
    const { name, host, pid } = source;
    const event = this.output.admit(raw, source, this.clock.wall());
    const { index } = this.cluster.hosts.find((plan) => plan.name === host)!;
    const input = { ...event, pid };
    const arrival = standInInput(index, name, input);
    if (input.kind === 'printed' && this.flows.get(raw.id)?.isFlooding) {
      this.pageFile.storeLines(input);
      this.pace.floodInputs.add(arrival.body as object);
    }
    this.clock.push(arrival);

    if (raw.kind === 'printed' && raw.wantsReceipt)
      this.flowOf(raw.id).onReceiptRequest(this.clock.wall());
  }

  private flowOf(id: number): OutputFlow {
    const sendReceipt = () => void this.tellKeeper({ kind: 'receipt', id });
    return this.flows.getOrInsertComputed(
      id,
      () => new OutputFlow(id, this.output, this.pace, sendReceipt),
    );
  }
}
