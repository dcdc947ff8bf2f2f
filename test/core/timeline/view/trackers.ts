/** Trackers of reads that count the evaluations, or miss the changes of one part of the view. */

import { ReadTracker } from '../../../../core/timeline/view/reads.ts';

export class Counting extends ReadTracker {
  evaluations = 0;

  override reads() {
    const reads = super.reads();
    const track = reads.track.bind(reads);
    reads.track = (compute) => {
      this.evaluations++;
      return track(compute);
    };
    return reads;
  }
}

export class Missing extends ReadTracker {
  constructor(private readonly missed: string) {
    super();
  }

  override part(name: string) {
    const part = super.part(name);
    if (name === this.missed) part.read = () => {};
    return part;
  }
}
