/** Tells a workload with `slow-when-quiet` when nothing new has happened for that long, and when something happens again. */

import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { LaneEvent } from '../../simulator/kernel/lane.ts';
import type { TimelineHost } from '../timeline.ts';

/**
 * News is the beginning of a step, or a daemon that enters a state for the first time in that step. A member that is cut
 * off and starts one election after another is news only once.
 */
export class QuietPeriods {
  private readonly statesSeen = new Set<string>();
  private timer: LaneEvent | undefined;
  private isQuiet = false;

  constructor(
    private readonly timeline: TimelineHost,
    private readonly afterUs: number,
    private readonly onChange: (isQuiet: boolean) => void,
  ) {
    timeline.on(EVENT_KIND.state, ({ lane, data }) => {
      const key = `${lane} ${data.role} ${data.state}`;
      if (this.statesSeen.has(key)) return;
      this.statesSeen.add(key);
      this.onNews();
    });
  }

  onStepBegin(): void {
    this.statesSeen.clear();
    this.onNews();
  }

  private onNews(): void {
    const { lane } = this.timeline;
    if (this.timer) lane.cancel(this.timer);
    this.setQuiet(false);

    this.timer = lane.at(lane.now + this.afterUs, () => {
      this.timer = undefined;
      this.setQuiet(true);
    });
  }

  private setQuiet(isQuiet: boolean): void {
    if (isQuiet === this.isQuiet) return;
    this.isQuiet = isQuiet;
    this.onChange(isQuiet);
  }
}
