/** Follows who holds what, for selectors such as `HRegionServer of hbase:meta`, so that they resolve at any moment. */

import { roleSelectorsIn, type Selector } from '../../../plugin/checks/selector.ts';
import type { CheckWorld, Probe } from '../../../plugin/declarations/define.ts';
import type { TimelineHost } from '../timeline.ts';
import type { ProbeWatcher, WatchedProbe } from './probe-watcher.ts';
import type { TrackedPart } from './reads.ts';

interface Followed {
  readonly probes: readonly Probe[];
  readonly questions: readonly WatchedProbe[];
}

export class HolderWatcher {
  /** By role and subject. */
  private readonly followed = new Map<string, Followed>();

  constructor(
    private readonly timeline: TimelineHost,
    private readonly part: TrackedPart,
    private readonly questions: ProbeWatcher,
  ) {}

  /** Follows the subjects of the selectors in a part of a scenario. Returns a promise if it must ask hosts first. */
  follow(part: unknown, world: CheckWorld): Promise<void> | undefined {
    const known = this.followed.size;
    for (const selector of roleSelectorsIn(part)) this.followOne(selector, world);
    if (this.followed.size === known) return undefined;
    return this.timeline.sleepUntil(this.timeline.now + this.timeline.roundTripUs);
  }

  hostsOf(role: string, subject: string, world: CheckWorld): readonly string[] {
    const key = `${role} ${subject}`;
    this.part.read(key);
    const followed = this.followed.get(key);
    if (!followed) return [];
    const answers = followed.questions.map(({ answer }) => answer);
    return world.roles.get(role)!.holders!.hosts(subject, world, answers, followed.probes);
  }

  private followOne(selector: Selector, world: CheckWorld): void {
    if (selector.kind !== 'role' || selector.holds === undefined) return;
    const key = `${selector.role} ${selector.holds}`;
    if (this.followed.has(key)) return;
    const probes = world.roles.get(selector.role)!.holders!.probes(selector.holds, world);
    const onAnswer = () => {
      this.part.changed(key);
      this.timeline.changed();
    };
    const questions = probes.map((probe) => this.questions.ask(probe, onAnswer));
    this.followed.set(key, { probes, questions });
    this.part.changed(key);
  }
}
