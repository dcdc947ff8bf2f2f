/**
 * Tracks which daemon holds a resource, so that a selector such as `HRegionServer of hbase:meta` resolves at any
 * moment.
 */

import { msg } from '../../base/errors/message.ts';
import type { CheckWorld, Probe } from '../../plugin/declarations/define.ts';
import { roleSelectorsIn, type Selector } from '../../plugin/matchers/selector.ts';
import type { TimelineHost } from '../timeline.ts';
import type { MonitoredProbe, ProbeMonitor } from './probe-monitor.ts';
import type { TrackedPart } from './reads.ts';
import { SelectionError } from './selection.ts';

/** The holder cannot be determined now. A step that selects it fails, and a check that counts holders is unknown. */
export class UnknownHolders extends SelectionError {}

interface Followed {
  /** Whether the subject has had a holder since it was first followed. Tracked only if the role has `whyUnknown`. */
  wasHeld: boolean;
  readonly probes: readonly Probe[];
  readonly openProbes: readonly MonitoredProbe[];
}

export class HolderMonitor {
  /** By role and subject. */
  private readonly followed = new Map<string, Followed>();

  constructor(
    private readonly timeline: TimelineHost,
    private readonly part: TrackedPart,
    private readonly probeMonitor: ProbeMonitor,
  ) {}

  /** Follows the subjects of the selectors in a part of a scenario. Returns a promise if it must ask hosts first. */
  follow(part: unknown, world: CheckWorld): Promise<void> | undefined {
    const countBefore = this.followed.size;
    for (const selector of roleSelectorsIn(part)) this.followOne(selector, world);
    if (this.followed.size === countBefore) return undefined;
    return this.timeline.sleepUntil(this.timeline.now + this.timeline.roundTripUs);
  }

  /** @throws UnknownHolders */
  hostsOf(role: string, subject: string, world: CheckWorld): readonly string[] {
    const key = subjectKey(role, subject);
    this.part.read(key);
    const followed = this.followed.get(key);
    if (!followed) return [];

    const { probes, openProbes, wasHeld } = followed;
    const holders = world.roles.get(role)!.holders!;
    const isTrusted = probes.map((probe) => canAnswer(probe, role, world));
    const answers = openProbes.map(({ answer }, index) => (isTrusted[index] ? answer : null));
    const why = holders.whyUnknown?.(subject, world, { answers, probes, wasHeld });
    if (why !== undefined) throw new UnknownHolders(why);
    if (probes.length > 0 && !isTrusted.includes(true))
      throw new UnknownHolders(msg`[holders-unobserved] no server can tell who holds ${subject}`);
    return holders.hosts(subject, world, answers, probes);
  }

  private followOne(selector: Selector, world: CheckWorld): void {
    if (selector.kind !== 'role' || selector.holds === undefined) return;

    const key = subjectKey(selector.role, selector.holds);
    if (this.followed.has(key)) return;

    const subject = selector.holds;
    const holders = world.roles.get(selector.role)!.holders!;
    const probes = holders.probes(subject, world);

    const hasHolder = () => {
      const answers = openProbes.map(({ answer }) => answer);
      return holders.hosts(subject, world, answers, probes).length > 0;
    };

    const onAnswer = () => {
      if (holders.whyUnknown) followed.wasHeld ||= hasHolder();
      this.part.changed(key);
      this.timeline.changed();
    };

    const openProbes: MonitoredProbe[] = probes.map((probe) =>
      this.probeMonitor.ask(probe, onAnswer),
    );
    const followed: Followed = { probes, openProbes, wasHeld: false };
    this.followed.set(key, followed);
    this.part.changed(key);
  }
}

/**
 * Whether a query's answer can be trusted. The holder's own always can: if paused, it keeps what it had, and if dead,
 * it has nothing. Another daemon's answer may be out of date unless that daemon is running.
 */
function canAnswer(probe: Probe, role: string, world: CheckWorld): boolean {
  if (probe.kind !== 'view') return world.isPowered(probe.host);
  if (probe.program === role) return true;
  return world
    .processes(probe.program)
    .some(({ host, stopped }) => host === probe.host && !stopped);
}

function subjectKey(role: string, subject: string): string {
  return `${role} ${subject}`;
}
