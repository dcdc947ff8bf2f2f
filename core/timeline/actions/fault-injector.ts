/**
 * Injects a fault by sending control messages to hosts. If the fault has a trigger, they take effect when it fires.
 *
 * Faults can overlap, so each holds its target under its `id` (../view/held-targets.ts). If two faults pause a process
 * or power off a host, it comes back only when both have released it. A release by a fault that holds nothing is a
 * repair, which ends all holds.
 */

import { msg } from '../../base/errors/message.ts';
import type { FaultWorld, ProcessHandle, ProcessView } from '../../plugin/declarations/define.ts';
import { describeSelector, type Selector } from '../../plugin/matchers/selector.ts';
import type { CallFault } from '../../simulator/host/control/call-faults.ts';
import type { HostCommand } from '../../simulator/host/control/control.ts';
import type { DiskFault } from '../../simulator/host/disk/faults.ts';
import type { AddressChange } from '../../simulator/host/network/address-change.ts';
import type { LinkRule } from '../../simulator/host/network/links.ts';
import type { Signal, TraceValue } from '../../simulator/host/system.ts';
import type { BoundNames } from '../view/names.ts';
import { type RoleSelector, SelectionError } from '../view/selection.ts';
import { StepView, type ViewSources } from '../view/step-view.ts';

export type SendControl = (host: string, control: HostCommand) => void;

/** Identifies a process in `FaultState.paused`. */
export function pauseKey({ host, pid }: ProcessView): string {
  return `${host} ${pid}`;
}

export class FaultInjector extends StepView implements FaultWorld {
  /** The affected hosts, in order. A trigger is installed on the first. */
  readonly touched = new Set<string>();
  /** The processes whose exit the step waits for. */
  readonly stopping: { process: ProcessView; timeoutUs: number | undefined }[] = [];
  /** Those of them to start again. */
  readonly restarted: ProcessView[] = [];
  /** The hosts to shut down. */
  readonly rebooted: string[] = [];
  private readonly handles = new Map<string, ProcessHandle>();

  constructor(
    sources: ViewSources,
    names: BoundNames,
    readonly id: string,
    private readonly deliver: SendControl,
  ) {
    super(sources, names, id);
    sources.faultState.touchedBy.set(id, this.touched);
  }

  /** Selects one process. The result is cached, so that healing the fault reaches the same process. */
  process(role: string, host: Selector): ProcessHandle {
    const key = `${role} ${JSON.stringify(host)}`;
    const cached = this.handles.get(key);
    if (cached) return cached;

    const roleSelector = { quantifier: 'one', state: undefined, role, group: undefined } as const;
    const [target, secondTarget] = this.findTargets({ kind: 'role', ...roleSelector }, host);
    if (!target || secondTarget) {
      const hosts = this.hosts(host).join(', ');
      throw new SelectionError(
        msg`[fault-takes-one] \`${describeSelector(host)}\` is ${hosts}; this fault takes one host`,
      );
    }

    const handle = {
      ...target,
      hook: (name: string, open: boolean) => this.hook(target, name, open),
    };
    this.handles.set(key, handle);
    return handle;
  }

  signal(process: ProcessView, signal: Signal): void {
    const { paused } = this.sources.faultState;
    const target = pauseKey(process);
    if (signal === 'STOP') {
      // A command may have resumed the process, and so have ended the earlier pauses.
      if (!process.stopped) paused.forget(target);
      paused.hold(target, this.id, true);
    } else if (signal === 'CONT') {
      const mayResume = paused.release(target, this.id);
      if (!mayResume) return;
    }
    this.sendTo(process.host, { verb: 'signal', pid: process.pid, signal });
  }

  stop(process: ProcessView, timeoutUs?: number): void {
    this.signal(process, 'TERM');
    this.stopping.push({ process, timeoutUs });
  }

  restart(process: ProcessView): void {
    const host = this.cluster.hosts.find(({ name }) => name === process.host)!;
    if (!this.sources.members.installedOn(host).includes(process.program))
      throw new SelectionError(
        msg`[no-daemon-to-restart] ${process.program} is no daemon of ${process.host}, so only a command can start it`,
      );
    this.stop(process);
    this.restarted.push(process);
  }

  power(host: string, on: boolean, tears = false, dropsUnsynced = false): void {
    const { poweredOff, powerVictimsOf } = this.sources.faultState;
    if (on) {
      const mayPowerOn = poweredOff.release(host, this.id);
      if (!mayPowerOn) return;
    } else {
      poweredOff.hold(host, this.id, true);
      powerVictimsOf.getOrInsertComputed(this.id, () => []).push(host);
    }
    this.sendTo(host, {
      verb: 'power',
      on,
      ...(tears && { tearingFault: this.id }),
      ...(dropsUnsynced && { dropsUnsynced }),
    });
  }

  reboot(host: string): void {
    this.sources.faultState.poweredOff.hold(host, this.id, true);
    this.touched.add(host);
    this.rebooted.push(host);
  }

  writeBack(host: string): void {
    this.sendTo(host, { verb: 'write-back' });
  }

  link(rule: LinkRule): void {
    this.sources.faultState.addRule(rule, this.id);
    this.broadcast({ verb: 'link', rule });
    for (const host of [...rule.from, ...rule.to]) this.touched.add(host);
  }

  unlink(id: string): void {
    this.sources.faultState.removeRule(id);
    this.broadcast({ verb: 'unlink', id });
  }

  setAddress(host: string, address?: string): void {
    this.announce(this.sources.faultState.addresses.assign(this.cluster, host, address));
  }

  setResolvable(host: string, isResolvable: boolean): void {
    const { addresses } = this.sources.faultState;
    this.announce(addresses.setResolvable(this.cluster, host, this.id, isResolvable));
  }

  private announce(change: AddressChange): void {
    this.touched.add(change.host);
    this.broadcast({ verb: 'address', change });
  }

  /** Without `fault`, ends this fault on the disk. If no other remains, the message has no `id`: a full repair. */
  disk(host: string, fault: DiskFault | undefined, directory?: string): void {
    const { disks, diskVictimsOf } = this.sources.faultState;
    if (fault) diskVictimsOf.getOrInsertComputed(this.id, () => []).push(host);

    const target = host + (directory ?? '');
    let isRepaired = false;
    if (fault) disks.hold(target, this.id, fault);
    else isRepaired = disks.release(target, this.id);

    const place = { ...(directory && { directory }), ...(!isRepaired && { id: this.id }) };
    this.sendTo(host, { verb: 'disk', fault: fault ?? null, ...place });
  }

  /** A `ratePpm` of 0 ends this fault's drift, and the host gets the rate that the remaining faults give it. */
  clock(host: string, change: { offsetMs?: number; ratePpm?: number }): void {
    const { faultState } = this.sources;
    const { offsetMs = null, ratePpm = null } = change;
    faultState.shiftClock(host, this.id, offsetMs ?? 0);
    if (ratePpm === 0) faultState.clockRatesPpm.release(host, this.id);
    else if (ratePpm !== null) faultState.clockRatesPpm.hold(host, this.id, ratePpm);
    const rate = ratePpm === 0 ? faultState.clockOf(host).ratePpm : ratePpm;
    this.sendTo(host, { verb: 'clock', offsetMs, ratePpm: rate });
  }

  hook(process: ProcessView, name: string, open: boolean): void {
    this.sendTo(process.host, { verb: 'hook', pid: process.pid, name, open });
  }

  hookRole(program: string, name: string, open: boolean): void {
    for (const host of this.hostNames) {
      this.sendTo(host, { verb: 'program-hook', program, name, open });
    }
  }

  command(process: ProcessView, name: string, argument: TraceValue): void {
    this.sendTo(process.host, { verb: 'command', pid: process.pid, name, argument });
  }

  interceptCall(host: string, fault: CallFault): void {
    this.sendTo(host, { verb: 'arm-call', id: this.id, fault });
  }

  releaseCall(): void {
    this.broadcast({ verb: 'disarm', id: this.id });
  }

  /** Leaves out the hosts whose daemon is down already, unless that holds for all. */
  protected override hostsToSearch(
    process: RoleSelector,
    hosts: readonly string[],
  ): readonly string[] {
    const { view, members } = this.sources;
    const isDown = (name: string) => {
      const plan = this.cluster.hosts.find((host) => host.name === name)!;
      const isInstalled = members.installedOn(plan).includes(process.role);
      return isInstalled && !view.running(process.role).some(({ host }) => host === name);
    };
    const remainingHosts = hosts.filter((name) => !isDown(name));
    return remainingHosts.length > 0 ? remainingHosts : hosts;
  }

  private broadcast(control: HostCommand): void {
    for (const host of this.hostNames) this.deliver(host, control);
  }

  private sendTo(host: string, control: HostCommand): void {
    this.touched.add(host);
    this.deliver(host, control);
  }
}
