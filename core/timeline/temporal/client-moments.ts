/** Chooses the moments at which a client must confirm `cluster: serving`, and locates a change between two of them. */

import { SECOND } from '../../simulator/kernel/time.ts';

/** A period in which the servers looked able to serve, and a verdict depended on it. */
export interface Reliance {
  readonly fromUs: number;
  readonly toUs: number;
  /** True if the check ended at `toUs`. Otherwise the cluster changed, and a client would see the new state. */
  readonly includesEnd: boolean;
}

export interface Moment {
  readonly atUs: number;
  /** If a client contradicts the run at `atUs`, the change lies between this time and `atUs`. */
  readonly sinceUs: number;
}

const RESOLUTION_US = SECOND;
/** A stretch of this length also gets a client in its middle, since a script may break something and repair it. */
const LONG_STRETCH_US = 10 * SECOND;

/**
 * Returns the start of a period, and the end of each stretch between two actions of the timeline.
 * @param actionsUs the times of faults, heals and commands, in order. Each takes effect within `delayUs`.
 */
export function momentsOf(
  { fromUs, toUs, includesEnd }: Reliance,
  actionsUs: readonly number[],
  delayUs: number,
): Moment[] {
  const moments = [{ atUs: fromUs, sinceUs: fromUs }];
  const actions = actionsUs.filter((timeUs) => timeUs >= fromUs && timeUs < toUs);
  let sinceUs = fromUs;
  for (const endUs of [...actions, toUs]) {
    const isCoveredByStart = sinceUs === fromUs && endUs - fromUs <= RESOLUTION_US;
    if (endUs - sinceUs >= LONG_STRETCH_US) {
      const middleUs = midpoint(sinceUs, endUs);
      moments.push({ atUs: middleUs, sinceUs });
      sinceUs = middleUs;
    }
    if (!isCoveredByStart && endUs >= sinceUs && (endUs < toUs || includesEnd))
      moments.push({ atUs: endUs, sinceUs });
    sinceUs = endUs + delayUs;
  }
  return moments;
}

/** Returns at most `count` items, evenly spaced, with the first and the last. */
export function spread<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  const step = (items.length - 1) / (count - 1);
  return Array.from({ length: count }, (_, at) => items[Math.round(at * step)]!);
}

/** Bisects for the time from which `hasChanged` is true, given that it is true at the moment. */
export async function timeOfChange(
  { atUs, sinceUs }: Moment,
  hasChanged: (timeUs: number) => Promise<boolean>,
): Promise<number> {
  // Most changes are the direct effect of an action.
  if (await hasChanged(sinceUs)) return sinceUs;
  let [beforeUs, afterUs] = [sinceUs, atUs];
  while (afterUs - beforeUs > RESOLUTION_US) {
    const middleUs = midpoint(beforeUs, afterUs);
    if (await hasChanged(middleUs)) afterUs = middleUs;
    else beforeUs = middleUs;
  }
  return afterUs;
}

function midpoint(fromUs: number, toUs: number): number {
  return Math.floor((fromUs + toUs) / 2);
}
