/**
 * A signal is the truth of a check over time. The functions in this folder decide every verdict that depends on
 * time. They are pure: they get a signal and a window, and know nothing of steps, hosts or messages.
 */

import { not, type Truth } from '../../base/util/truth.ts';
import type { Micros } from '../../scenario/cluster-model.ts';

export interface Sample {
  readonly time: Micros;
  readonly truth: Truth;
}

export interface TruthSignal {
  /** In order of time. Each value lasts until the next sample. Nothing was observed before the first one. */
  readonly samples: readonly Sample[];
  /** The last value is known to last until this time. */
  readonly until: Micros;
}

/** A period in which a signal has one value. Its length is 0 if the value changed again at the same instant. */
export interface Stretch {
  readonly truth: Truth;
  readonly from: Micros;
  readonly to: Micros;
  /** The value still held at `to`, where the signal ends. */
  readonly isLast: boolean;
}

/** Splits the part of the signal from `start` on into stretches. Neighbouring stretches have different values. */
export function stretches({ samples, until }: TruthSignal, start: Micros): Stretch[] {
  const changes = samples.filter(({ truth }, at) => truth !== samples[at - 1]?.truth);
  return changes.flatMap(({ time, truth }, at) => {
    const next = changes[at + 1];
    const endedBeforeStart = next !== undefined && time < start && next.time <= start;
    if (endedBeforeStart) return [];
    return { truth, from: Math.max(time, start), to: next?.time ?? until, isLast: !next };
  });
}

export function negated({ samples, until }: TruthSignal): TruthSignal {
  return { samples: samples.map(({ time, truth }) => ({ time, truth: not(truth) })), until };
}
