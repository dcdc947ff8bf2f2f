/** Tracks files saved in editors and the result of each save. */

import { KIND } from '../../../machine/kinds.ts';
import type { TimelineHost } from '../timeline.ts';

export class Edits {
  private readonly results = new Map<number, string>();
  private last = 0;

  constructor(timeline: TimelineHost) {
    timeline.on(KIND.edited, ({ data }) => {
      this.results.set(data.id as number, data.error as string);
    });
  }

  next(): number {
    this.last++;
    return this.last;
  }

  /** Undefined until the save ends; empty if it succeeded. */
  resultOf(id: number): string | undefined {
    return this.results.get(id);
  }
}
