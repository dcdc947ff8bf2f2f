/**
 * A host: processes, disk, network stack and clocks on one lane. This object outlives a power loss.
 * It dispatches events to processes, and releases their resources when they exit.
 */

import { QuorateError } from '../../base/errors/quorate-error.ts';
import type { PlainValue } from '../kernel/codec.ts';
import { Lane, type ProgressListener } from '../kernel/lane.ts';
import type { LaneMessage } from '../kernel/message.ts';
import { RandomStream } from '../kernel/random.ts';
import { HostClock } from './clock.ts';
import { decodeHostCommand } from './control/control.ts';
import { HostControl } from './control/host-control.ts';
import { DiskDevice } from './disk/device.ts';
import { type FileTree, installImage } from './disk/image.ts';
import type { Host, MachineOptions } from './host.ts';
import { EVENT_KIND, UNSYNCED_PREFIX } from './kinds.ts';
import { HOSTS_FILE } from './network/address-change.ts';
import type { Datagram } from './network/datagrams.ts';
import type { Packet } from './network/packet.ts';
import { NetworkStack } from './network/stack.ts';
import { deliverToStandIn, type StandInInput } from './outside/stand-ins.ts';
import { callSite, type Process, ProcessEnded } from './process/process.ts';
import { ProcessTable } from './process/process-table.ts';
import { HostAudit } from './records/audit.ts';
import { CallRecorder } from './records/call-recorder.ts';
import { HostCalls } from './records/host-calls.ts';
import { LogWarnings } from './records/log-warnings.ts';
import { OptionalSyncs } from './records/optional-syncs.ts';
import { annotateTear } from './records/torn-writes.ts';
import { ProgramError } from './system.ts';

export class Machine implements Host {
  readonly lane: Lane;
  readonly disk: DiskDevice;
  readonly net: NetworkStack;
  readonly clock: HostClock;
  readonly table: ProcessTable;
  readonly control: HostControl;
  readonly logWarnings = new LogWarnings((text) => this.audit.warns(text));
  readonly audit: HostAudit;
  readonly optionalSyncs: OptionalSyncs;
  readonly callLog: CallRecorder;
  powered = false;
  /** Called when a process of a user's plugin is about to run. */
  onUserCode: (process: Process) => void = () => this.lane.markWoken();
  private readonly randomStreams = new Map<string, RandomStream>();

  /** @param image the initial files on the disk; later trees override earlier trees */
  constructor(
    readonly options: MachineOptions,
    image: readonly FileTree[],
  ) {
    const { self, network } = options;
    this.lane = new Lane({
      index: self.lane,
      name: self.name,
      lookahead: options.lookahead,
      limits: options.limits,
    });

    this.lane.receive = (message) => this.receive(message);
    this.lane.onThrow = (error) => this.handleError(this.currentProcess, error);
    this.clock = new HostClock(options.epochMs);
    this.disk = new DiskDevice(this.lane, {
      seed: network.seed,
      host: self.name,
      ...options.disk,
      wallMs: () => this.clock.wallMs(this.lane.now),
    });

    this.optionalSyncs = new OptionalSyncs(this.lane, this.disk);
    this.net = new NetworkStack(this.lane, self, network, {
      wake: (owner, run) => this.wake(owner, run),
      checkBytes: () => this.checkBytes(),
      mayHaveRealServer: () => options.standIns !== undefined && this.table.mayHaveRealServer,
      onUnknownPort: (owner, host, port) =>
        this.control.recordGap(owner, { kind: 'port', host, port }),
      hostsFile: () => this.disk.fileAt(HOSTS_FILE),
    });
    this.table = new ProcessTable(this, this.random('start-up'), this.random('exit'));

    const hostAt = (address: string) => this.net.names.hostAt(address)?.name;
    const calls = new HostCalls(this.lane, options.keepsCalls ?? false, hostAt);
    this.audit = new HostAudit(this.lane, this.disk, this.table.living, calls);
    this.callLog = new CallRecorder(
      this.lane,
      this.net.names,
      network.hosts.length,
      options.keepsCallValues,
    );

    this.control = new HostControl(this);
    installImage(this.disk, image, options.self.name);
    this.lane.at(0, () => this.powerOn());
  }

  get currentProcess(): Process | undefined {
    return this.lane.current as Process | undefined;
  }

  set progress(progress: ProgressListener | undefined) {
    this.lane.progress = progress;
  }

  random(label: string): RandomStream {
    const { network, self } = this.options;
    const create = () => new RandomStream(network.seed, `${self.name}/${label}`);
    return this.randomStreams.getOrInsertComputed(label, create);
  }

  // --- waking processes --------------------------------------------------------------------

  wake(process: Process, run: () => void): void {
    if (this.lane.current === undefined) this.enter(process, run);
    else this.post(process, run);
  }

  post(process: Process, run: () => void): void {
    this.lane.at(this.lane.now, () => this.enter(process, run));
  }

  enter(process: Process, run: () => unknown): void {
    if (!process.alive) return;
    if (process.stopped) {
      process.deferred.push({ run, cause: this.lane.cause });
      return;
    }

    const { lane } = this;
    lane.switchTo(process);
    lane.progress?.enter(lane.index, process.pid, process.title, 0);
    if (process.awaits) lane.markWoken();
    // Any of its callbacks may leave a rejected promise, which must be reported while the process still runs.
    if (process.program.isUserCode) this.onUserCode(process);

    try {
      const result = run();
      if (result instanceof Promise) {
        lane.markWoken();
        result.catch((error) => this.handleError(process, error));
      }
    } catch (error) {
      this.handleError(process, error);
    }
  }

  promise<T>(
    process: Process,
    start: (resolve: (value: T) => void, reject: (error: Error) => void) => void,
  ): Promise<T> {
    const site = process.callSites && callSite();
    if (site) process.pendingAwaits?.add(site, this.lane.now);

    return new Promise((resolve, reject) => {
      const { lane } = this;
      start(
        (value) => {
          lane.markWoken();
          if (site) process.pendingAwaits?.delete(site);
          resolve(value);
        },
        (error) => {
          lane.markWoken();
          if (site) process.pendingAwaits?.delete(site);
          if (site && error instanceof ProgramError) process.callSites?.set(error, site);
          if (process.alive) reject(error);
        },
      );
    });
  }

  handleError(process: Process | undefined, error: unknown): void {
    if (error instanceof ProcessEnded) return;
    if (process && !process.alive) return;
    if (process && error instanceof ProgramError) {
      this.audit.endsBy(process, error);
      process.writeStderr(`${process.program.name}: ${error.message}\n`);
      return this.table.end(process, { code: 1 });
    }
    this.failWith(process ? process.title : 'the host itself', error);
  }

  failWith(title: string, error: unknown): void {
    if (error instanceof QuorateError) {
      return this.lane.fail(error.code, error.parameters, error.detail ?? '');
    }
    const thrown = error instanceof Error ? error : new Error(String(error));
    this.lane.fail(
      'machine/program-threw',
      { process: title, host: this.options.self.name, error: `${thrown.name}: ${thrown.message}` },
      thrown.stack ?? '',
    );
  }

  // --- power and clocks --------------------------------------------------------------------

  powerOn(): void {
    if (this.powered) return;
    this.powered = true;
    this.net.powerOn();
    this.clock.boot(this.lane.now);
    this.lane.emit(EVENT_KIND.booted, {});
    for (const service of this.options.services) this.table.startService(service, [service]);
  }

  powerOff(tearingFault?: string, dropsUnsynced = false): void {
    if (!this.powered) return;
    this.powered = false;
    this.table.endAll();

    const tears = tearingFault !== undefined;
    const { damaged, fileTears } = this.optionalSyncs.during(() =>
      this.disk.crash(tears, dropsUnsynced),
    );
    if (tears) annotateTear(this.lane, { fault: tearingFault, files: fileTears });

    const unsynced = damaged.map((name) => `${UNSYNCED_PREFIX}${name}`);
    this.lane.emit(EVENT_KIND.poweredOff, {}, 0, unsynced);
    this.net.powerOff();
  }

  changeClock(offsetMs: number | undefined, ratePpm: number | undefined): void {
    this.clock.change(this.lane.now, offsetMs, ratePpm);
    this.lane.retime((deadline) => this.clock.runTimeOfDeadline(deadline));
  }

  // --- messages and limits -----------------------------------------------------------------

  private receive(message: LaneMessage): void {
    const [tag, body] = message.body as PlainValue[];
    if (tag === 'packet') this.net.receive(body as unknown as Packet);
    else if (tag === 'datagram') this.net.datagrams.receive(body as unknown as Datagram);
    else if (tag === 'input')
      deliverToStandIn(this, ...(body as unknown as [string, StandInInput]));
    else if (tag === 'listening')
      this.net.shared.noteListening(...(body as [string, number[]]), this.lane.now);
    else this.control.execute(decodeHostCommand(body!));
  }

  private checkBytes(): void {
    const bytes = this.disk.usedBytes + this.net.pendingBytes;
    const { limits, self } = this.options;
    if (bytes <= limits.bytes) return;
    const process = this.lane.current?.title ?? 'the host itself';
    this.lane.fail('kernel/too-many-bytes', {
      host: self.name,
      bytes,
      limit: limits.bytes,
      process,
    });
  }

  checkDiskLimit(): void {
    if (this.disk.usedBytes > this.options.limits.bytes) this.checkBytes();
  }
}
