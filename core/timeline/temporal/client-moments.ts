/** Chooses the moments at which a client must confirm `cluster: serving`, and locates a change between two of them. */

import { SECOND } from '../../simulator/kernel/time.ts';

/** A period in which the servers did not rule out a write, and a verdict depended on it. */
export interface Reliance {
  readonly fromUs: number;
  readonly toUs: number;
  /** True if the check ended at `toUs`. Otherwise the cluster changed, and a client would see the new state. */
  readonly includesEnd: boolean;
  /** How many actions the timeline had taken when the period began. The last may be what opened it. */
  readonly actionsBefore: number;
}

/** A point in a run at which a replay can start clients. */
export interface Instant {
  readonly atUs: number;
  /** The clients start once the timeline has taken this many actions. Default: before any action at this time. */
  readonly actionsBefore?: number;
}

export interface Moment extends Instant {
  /** If a client contradicts the run at `atUs`, the change lies between this time and `atUs`. */
  readonly sinceUs: number;
}

/** The times at which something may have changed for clients, each list in order. */
export interface Activity {
  /** The faults, heals and typed commands. */
  readonly actionsUs: readonly number[];
  /** Each action takes effect within this time. */
  readonly delayUs: number;
  /** The programs that scripts started. */
  readonly commandsUs: readonly number[];
}

const RESOLUTION_US = SECOND;
/** A stretch of this length also gets clients inside it, since a script may break something and repair it. */
const LONG_STRETCH_US = 10 * SECOND;

/**
 * Returns the start of a period, the end of each stretch between two actions, and some times inside the long ones.
 *
 * A period from 0 s to 30 s with an action at 4 s gives 0 s, 4 s (before the action), about 17 s, and with
 * `includesEnd` 30 s. The end of a stretch is skipped if it is that of the first stretch and within a second of the
 * start, or if the previous action may not have taken effect yet.
 */
export function momentsOf(
  { fromUs, toUs, includesEnd, actionsBefore }: Reliance,
  { actionsUs, delayUs, commandsUs }: Activity,
): Moment[] {
  const moments: Moment[] = [{ atUs: fromUs, sinceUs: fromUs, actionsBefore }];
  const actions = actionsUs.filter((timeUs) => timeUs >= fromUs && timeUs < toUs);

  let sinceUs = fromUs;
  for (const endUs of [...actions, toUs]) {
    const isCoveredByStart = sinceUs === fromUs && endUs - fromUs <= RESOLUTION_US;
    for (const innerUs of innerTimes(sinceUs, endUs, commandsUs)) {
      moments.push({ atUs: innerUs, sinceUs });
      sinceUs = innerUs;
    }

    const hasActionTakenEffect = endUs >= sinceUs;
    const isInPeriod = endUs < toUs || includesEnd;
    if (!isCoveredByStart && hasActionTakenEffect && isInPeriod)
      moments.push({ atUs: endUs, sinceUs });
    sinceUs = endUs + delayUs;
  }

  return moments;
}

/** A long stretch is tried in its middle, and soon after each command that a long pause follows. */
function innerTimes(fromUs: number, toUs: number, commandsUs: readonly number[]): number[] {
  if (toUs - fromUs < LONG_STRETCH_US) return [];
  const commands = commandsUs.filter((timeUs) => timeUs > fromUs && timeUs < toUs);
  const inPauses = commands
    .filter((timeUs, at) => (commands[at + 1] ?? toUs) - timeUs >= LONG_STRETCH_US)
    .map((timeUs) => timeUs + RESOLUTION_US);
  return [midpoint(fromUs, toUs), ...inPauses].sort((a, b) => a - b);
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
