/** `always`, `never` and `sometimes`. Their window is the whole signal. */

import type { Micros } from '../../scenario/cluster-model.ts';
import { negated, stretches, type TruthSignal } from './signal.ts';

export type Throughout =
  /** `unknownUs` is the total time for which the signal was unknown. */
  | { readonly kind: 'held'; readonly unknownUs: Micros }
  | { readonly kind: 'broken'; readonly at: Micros }
  /** The signal was unknown from `since` until the end. */
  | { readonly kind: 'unobserved'; readonly since: Micros };

/** Holds if the signal is never false, and ends true. An unknown period at the end could hide a violation. */
export function always(signal: TruthSignal): Throughout {
  const periods = stretches(signal, 0);
  const broken = periods.find(({ truth }) => truth === false);
  if (broken) return { kind: 'broken', at: broken.from };
  const last = periods.at(-1);
  if (last?.truth !== true) return { kind: 'unobserved', since: last?.from ?? signal.until };
  return { kind: 'held', unknownUs: unknownTime(signal) };
}

/** Unlike `always`, it may end unknown, as when the host of a forbidden log line loses power. */
export function never(signal: TruthSignal): Throughout {
  const opposite = always(negated(signal));
  const wasSeen = signal.samples.some(({ truth }) => truth === false);
  if (opposite.kind !== 'unobserved' || !wasSeen) return opposite;
  return { kind: 'held', unknownUs: unknownTime(signal) };
}

/** Returns when the signal was first true. */
export function sometimes({ samples }: TruthSignal): Micros | undefined {
  return samples.find(({ truth }) => truth === true)?.time;
}

export function unknownTime(signal: TruthSignal): Micros {
  const unknown = stretches(signal, 0).filter(({ truth }) => truth === 'unknown');
  return unknown.reduce((sum, { from, to }) => sum + to - from, 0);
}

/** The longest time that an ordinary failover leaves a check unknown. */
const BRIEF_US = 30_000_000;

/** Whether the signal was known for most of its time, or is known again after a brief time. */
export function isBrieflyUnknown(signal: TruthSignal): boolean {
  const { samples, until } = signal;
  const unknownUs = unknownTime(signal);
  const isKnownAgain = samples.at(-1)?.truth !== 'unknown';
  const recordedUs = until - (samples[0]?.time ?? until);
  const isMostlyKnown = 2 * unknownUs < recordedUs;
  return isMostlyKnown || (isKnownAgain && unknownUs <= BRIEF_US);
}

/** Whether the signal was true from its first sample until after `time`. */
export function isTrueUntil({ samples }: TruthSignal, time: Micros): boolean {
  const end = samples.find(({ truth }) => truth !== true);
  return samples[0]?.truth === true && (end === undefined || end.time > time);
}
