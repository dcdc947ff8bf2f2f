/** Tracks the injected faults, and their current changes to links, power, processes, disks and clocks. */

import type { Text } from '../../base/errors/message.ts';
import type { DiskFault } from '../../simulator/host/disk/faults.ts';
import type { LinkRule } from '../../simulator/host/network/links.ts';
import { Addresses } from './addresses.ts';
import { HeldTargets } from './held-targets.ts';
import type { StepHandle } from './names.ts';
import type { TrackedPart } from './reads.ts';

export interface FaultRecord {
  /** The name of the fault. `title` and `path` come from its step. */
  readonly name: string;
  readonly title: Text;
  readonly path: string;
  readonly hosts: readonly string[];
  /** The programs that the fault targets. Empty if it targets whole hosts. */
  readonly programs: readonly string[];
  /** When its step began. A fault with a trigger takes effect later. */
  readonly injectedUs: number;
  /** Its handle, which is updated when it begins and ends. */
  readonly times: Readonly<Pick<StepHandle, 'beganAt' | 'endedAt'>>;
}

export interface ActiveFault {
  readonly title: Text;
  readonly beganAt: number;
  /** Its present effects. Undefined if its definition has no `describe`. */
  describe(): readonly Text[] | undefined;
}

export class FaultState {
  readonly active = new Map<string, ActiveFault>();
  /** Set in a replay that lets no fault end by itself. */
  isFrozen = false;
  private readonly records = new Map<string, FaultRecord>();
  private rulesInForce: readonly LinkRule[] = [];
  /** The link rules that each fault added, by fault id. Like `touchedBy` (affected hosts), includes healed faults. */
  readonly linksOf = new Map<string, LinkRule[]>();
  readonly touchedBy = new Map<string, ReadonlySet<string>>();
  /** The hosts whose power each fault has cut, and those whose disk it has impaired. */
  readonly powerVictimsOf = new Map<string, string[]>();
  readonly diskVictimsOf = new Map<string, string[]>();
  /** The hosts whose targeted real member was down when the fault's trigger fired. */
  readonly missedBy = new Map<string, string[]>();
  /** The faults that wait for their trigger, or have ended without it. */
  private readonly suspended = new Set<string>();
  readonly addresses: Addresses;
  /** By host. */
  readonly poweredOff: HeldTargets<true>;
  /** By host and pid. */
  readonly paused: HeldTargets<true>;
  /** By host, plus the directory if the fault is limited to one. */
  readonly disks: HeldTargets<DiskFault>;
  /** By host. */
  readonly clockRatesPpm: HeldTargets<number>;
  /** The commands that have stopped or paused a daemon. */
  readonly disruptiveCommands: { readonly beganUs: number; readonly endedUs: number }[] = [];
  /** When the last `expect` began, and so saw the faults that were active. */
  lastCheckedUs = Number.NEGATIVE_INFINITY;
  private readonly clockShifts: { host: string; fault: string; offsetMs: number }[] = [];

  /** Faults are rare, so they share one `TrackedPart`: any change invalidates every check that read any fault state. */
  constructor(private readonly part: TrackedPart) {
    const { suspended } = this;
    this.addresses = new Addresses(suspended, part);
    this.poweredOff = new HeldTargets(suspended, part);
    this.paused = new HeldTargets(suspended, part);
    this.disks = new HeldTargets(suspended, part);
    this.clockRatesPpm = new HeldTargets(suspended, part);
  }

  /** All faults so far, by id, with their targets. */
  get injected(): ReadonlyMap<string, FaultRecord> {
    this.part.read();
    return this.records;
  }

  record(id: string, fault: FaultRecord): void {
    this.records.set(id, fault);
    this.part.changed();
  }

  get rules(): readonly LinkRule[] {
    this.part.read();
    return this.rulesInForce;
  }

  private set rules(rules: readonly LinkRule[]) {
    this.rulesInForce = rules;
    this.part.changed();
  }

  addRule(rule: LinkRule, fault: string): void {
    this.rules = [...this.rules, rule];
    this.linksOf.set(fault, [...(this.linksOf.get(fault) ?? []), rule]);
  }

  removeRule(id: string): void {
    this.rules = this.rules.filter((rule) => rule.id !== id);
  }

  /** Takes the changes of a fault out of force. Returns a function that puts them back. */
  suspend(fault: string): () => void {
    this.suspended.add(fault);
    const faultRules = this.linksOf.get(fault) ?? [];
    this.rules = this.rules.filter((rule) => !faultRules.includes(rule));
    return () => {
      this.suspended.delete(fault);
      this.rules = [...this.rules, ...faultRules];
    };
  }

  diskFault(host: string, directory = ''): DiskFault | undefined {
    return this.disks.inForce(host + directory).at(-1);
  }

  diskFaults(host: string): DiskFault[] {
    return this.disks.targets
      .filter((target) => target === host || target.startsWith(`${host}/`))
      .flatMap((target) => this.disks.inForce(target));
  }

  /** Whether a fault has left a disk with some free space, so that its effect depends on how much is written. */
  get hasFillingDisk(): boolean {
    return this.disks.targets
      .flatMap((target) => this.disks.inForce(target))
      .some((fault) => fault.kind === 'full' && fault.freeBytes > 0);
  }

  clockOf(host: string): { offsetMs: number; ratePpm: number } {
    const ratePpm = this.clockRatesPpm.inForce(host).at(-1) ?? 0;
    const offsetMs = this.clockShifts
      .filter((shift) => shift.host === host && !this.suspended.has(shift.fault))
      .reduce((sum, shift) => sum + shift.offsetMs, 0);
    return { offsetMs, ratePpm };
  }

  shiftClock(host: string, fault: string, offsetMs: number): void {
    this.clockShifts.push({ host, fault, offsetMs });
    this.part.changed();
  }
}
