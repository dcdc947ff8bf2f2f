/** What the report says about the opening: how far it got, and how to finish it. */

import { pluralize } from '../../../report/text/units.ts';
import type { Exploration, UnfinishedOpening } from '../exploration.ts';

/** The last cases of the opening are its longest, and the next run may get a slower machine. */
const ADVISED_TIME_FACTOR = 2;

export function describeOpening(exploration: Exploration): string[] {
  const counts = Object.values(exploration.coverage.opening ?? {});
  if (counts.length === 0) return [];

  const done = counts.filter((count) => count > 0).length;
  const progress = `Completed ${done} of the ${pluralize(counts.length, 'case')} of the fixed opening.`;
  const opening = openingToFinish(exploration);
  return opening ? [progress, adviceOn(opening, exploration)] : [progress];
}

/** Returns a clause for the verdict line. */
export function describeUnfinishedOpening(exploration: Exploration): string | undefined {
  const opening = openingToFinish(exploration);
  if (!opening) return undefined;

  const subject = exploration.shard ? "this shard's part of the opening" : 'the opening';
  const text = `${subject} is unfinished (${opening.untried} of ${pluralize(opening.total, 'case')} left)`;
  const neededMs = estimateMs(opening, exploration);
  if (neededMs === undefined) return text;

  const { amount, unit } = roundUp(neededMs);
  return `${text}, and needs a search of about ${amount} ${unit === 'm' ? 'min' : unit}`;
}

/** Returns a clause for the verdict line of a pass. A shard's coverage lacks the cases of the others. */
export function describeIncompleteCases(exploration: Exploration): string | undefined {
  const { passed, shard, coverage } = exploration;
  if (!passed || shard) return undefined;

  const counts = Object.values(coverage.opening ?? {});
  const incomplete = counts.filter((count) => count === 0).length;
  if (incomplete === 0) return undefined;
  return `${incomplete} of the opening's ${pluralize(counts.length, 'case')} not completed`;
}

/** An open finding decides the verdict, and the time spent on shrinking it would spoil the estimate. */
function openingToFinish({ findings, unfinishedOpening }: Exploration) {
  return findings.some(({ accepted }) => accepted === undefined) ? undefined : unfinishedOpening;
}

function adviceOn(opening: UnfinishedOpening, exploration: Exploration): string {
  const neededMs = estimateMs(opening, exploration);
  const time = neededMs === undefined ? undefined : roundUp(ADVISED_TIME_FACTOR * neededMs);
  const limit = time ? `\`--for ${time.amount}${time.unit}\`` : 'more time in `--for`';

  return `A pass requires all of it. To finish it with time to spare, run \`explore\` with ${limit}.`;
}

/** The time of the whole search. Counting storms would not do, since others run between those of the opening. */
function estimateMs({ progress }: UnfinishedOpening, { wallTimeMs }: Exploration) {
  return progress > 0 ? wallTimeMs / progress : undefined;
}

function roundUp(ms: number): { amount: number; unit: 's' | 'm' } {
  if (ms > 90_000) return { amount: Math.ceil(ms / 60_000), unit: 'm' };
  return { amount: 10 * Math.ceil(ms / 10_000), unit: 's' };
}
