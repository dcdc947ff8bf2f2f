/**
 * Decides which stalls could have changed a verdict.
 *
 * Each timed part of a run is exposed to the stalls in certain periods, and has a margin. `within: 1m` that was met
 * after 3 s is exposed for those 3 s, with a margin of 57 s: only more lag than that could have turned a miss into a
 * pass. `for: 5s` has no margin, since a violation can be arbitrarily short.
 */

import type { Subject } from '../../../core/rules/judge.ts';
import type { StallEffect } from '../../../core/rules/real-processes/machine-too-slow.ts';
import type { Stall } from './meter.ts';

/** Less than this is within the noise of any limit that real processes can meet reliably. */
export const NOISE_US = 200_000;
/** What happens this close to a stall may have been waiting for its end. */
const INSTANT_US = 10_000;

export type Period = readonly [fromUs: number, toUs: number];

/** Virtual time goes on during the rest of a stall, so only its lag adds time. */
const EFFECTS_OF_LAG: readonly StallEffect[] = ['extra-time', 'longer-fault', 'longer-gap'];

export interface Exposure {
  /** The step or check that is exposed. */
  readonly subject: Subject;
  readonly effect: StallEffect;
  readonly periods: readonly Period[];
  readonly marginUs?: number;
}

export interface StallDoubt extends Exposure {
  readonly stalledUs: number;
  /** Whether a CPU quota is the cause. */
  readonly isThrottled: boolean;
}

/** @param throttled the periods in which a CPU quota has slowed the members down */
export function doubtsAmong(
  exposures: readonly Exposure[],
  stalls: readonly Stall[],
  throttled: readonly Stall[],
): StallDoubt[] {
  return exposures.flatMap((exposure) => {
    const { effect, periods, marginUs = 0 } = exposure;
    const isCharged = (stall: Stall) => periods.some((period) => overlaps(stall, period));

    const field = EFFECTS_OF_LAG.includes(effect) ? 'lagUs' : 'durationUs';
    const lateUs = total(stalls.filter(isCharged), field);
    const throttledUs = dependsOnSpeed(exposure)
      ? total(throttled.filter(isCharged), 'durationUs')
      : 0;

    // Both meters may have seen the same stall.
    const stalledUs = Math.max(lateUs, throttledUs);
    const isInDoubt = stalledUs >= NOISE_US && stalledUs > marginUs;
    return isInDoubt ? { ...exposure, stalledUs, isThrottled: throttledUs > lateUs } : [];
  });
}

/** Slow members can fail a run, or meet a lower bound. The stops of a quota are too short to hide a violation. */
function dependsOnSpeed({ effect, marginUs }: Exposure): boolean {
  return effect === 'failure' || (effect === 'hidden' && marginUs !== undefined);
}

export function total(stalls: readonly Stall[], field: 'lagUs' | 'durationUs'): number {
  return stalls.reduce((sum, stall) => sum + stall[field], 0);
}

function overlaps(stall: Stall, [fromUs, toUs]: Period): boolean {
  return fromUs < toUs && stall.fromUs < toUs && fromUs < stall.toUs;
}

export function around(timeUs: number): Period {
  return [timeUs - INSTANT_US, timeUs + INSTANT_US];
}

export function justBefore(timeUs: number): Period {
  return [timeUs - INSTANT_US, timeUs];
}

export function clipped(periods: readonly Period[], [fromUs, toUs]: Period): Period[] {
  return periods.map(([from, to]) => [Math.max(from, fromUs), Math.min(to, toUs)]);
}
