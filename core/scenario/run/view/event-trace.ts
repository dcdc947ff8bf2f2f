/** The trace as plugins read it: by kind, newest or all, from a given time. */

import type { Trace, TraceEvent, Verdict } from '../../../plugin/define.ts';
import { allOf } from '../../../plugin/verdict.ts';
import type { WorldView } from './world-view.ts';

type Which = (event: TraceEvent) => boolean;

const EVERY: Which = () => true;

export class EventTrace implements Trace {
  /** Events of `plugin` go by their own names here. What was before `from` (microseconds) does not count. */
  constructor(
    private readonly view: WorldView,
    private readonly plugin: string,
    private readonly from = 0,
  ) {}

  last(kind: string, which: Which = EVERY): TraceEvent | undefined {
    return this.named(kind).findLast((event) => event.time >= this.from && which(event));
  }

  any(kind: string, which: Which = EVERY): boolean {
    return this.named(kind).some((event) => event.time >= this.from && which(event));
  }

  all(kind: string, which: Which = EVERY): readonly TraceEvent[] {
    return this.named(kind).filter((event) => event.time >= this.from && which(event));
  }

  saw(text: string): Verdict {
    return { holds: false, saw: text, absent: text };
  }

  both(...verdicts: readonly Verdict[]): Verdict {
    return allOf(verdicts);
  }

  private named(kind: string): readonly TraceEvent[] {
    return this.view.events(kind.includes('/') ? kind : `${this.plugin}/${kind}`);
  }
}
