/** Records when a run relies on `cluster: serving`, and applies what clients have found in replays of that run. */

import { render, type Text } from '../../base/errors/message.ts';
import type { Truth } from '../../base/util/truth.ts';
import type { Verdict } from '../../plugin/matchers/world.ts';
import type { Leaf } from '../../scenario/step-parts.ts';
import { type Moment, momentsOf, type Reliance } from '../temporal/client-moments.ts';
import type { TimelineHost } from '../timeline.ts';
import type { TrackedPart } from '../view/reads.ts';

/** From this time on, new clients fail in this way, or else succeed again. */
export interface ClientChange {
  readonly atUs: number;
  readonly failure: Text | undefined;
}

export interface ServingClaim extends Moment {
  readonly check: Leaf;
}

type OpenReliance = { readonly fromUs: number; readonly check: Leaf };

export class ClientEvidence {
  private failure: Text | undefined;
  private readonly open = new Map<object, OpenReliance>();
  private readonly ended: (Reliance & OpenReliance)[] = [];
  private readonly actionsUs: number[] = [];

  constructor(
    private readonly timeline: TimelineHost,
    private readonly part: TrackedPart,
  ) {
    timeline.onAction = () => {
      if (this.open.size > 0 && this.actionsUs.at(-1) !== timeline.now)
        this.actionsUs.push(timeline.now);
    };
  }

  get isNeeded(): boolean {
    return this.open.size + this.ended.length > 0;
  }

  /** The moments that need a client, in order. Read it when the run has ended. */
  get claims(): ServingClaim[] {
    const { endedAt, now, roundTripUs } = this.timeline;
    const unfinished = [...this.open.values()].map((open) => ({
      ...open,
      toUs: endedAt ?? now,
      includesEnd: true,
    }));
    return [...this.ended, ...unfinished]
      .flatMap(({ check, ...period }) =>
        momentsOf(period, this.actionsUs, roundTripUs).map((moment) => ({ ...moment, check })),
      )
      .sort((a, b) => a.atUs - b.atUs || a.sinceUs - b.sinceUs);
  }

  /** Call it before the run starts, so that each change precedes all else that happens at its time. */
  schedule(changes: readonly ClientChange[]): void {
    for (const { atUs, failure } of changes)
      this.timeline.lane.at(atUs, () => {
        this.failure = failure;
        this.part.changed();
        this.timeline.changed();
      });
  }

  /** The verdict that replaces a true `cluster: serving`, while clients are known to fail. */
  get objection(): Verdict<Truth> | undefined {
    this.part.read();
    return this.failure === undefined ? undefined : render({ holds: false, saw: this.failure });
  }

  /** Says on which check the verdict of `owner` relies from now on, if on any. */
  rely(owner: object, check: Leaf | undefined): void {
    if (!check) this.release(owner, false);
    else if (!this.open.has(owner)) this.open.set(owner, { check, fromUs: this.timeline.now });
  }

  release(owner: object, includesEnd = true): void {
    const open = this.open.get(owner);
    if (open) this.ended.push({ ...open, toUs: this.timeline.now, includesEnd });
    this.open.delete(owner);
  }
}
