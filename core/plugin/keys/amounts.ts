/**
 * Judges a change to a numeric or boolean setting. Short runs on an empty cluster cannot show that an arbitrary value
 * is safe, so a number is normally accepted only if it is close to the old value or the default.
 */

import type { ChangeJudgement } from '../declarations/procedure.ts';
import { TRY_UNDER_LOAD } from './change-rules.ts';
import type { ChangeRule, KeyFacts, KeyUpdate } from './key-facts.ts';

/** A change by more than this factor is as likely to be a unit mistake as to be intended. */
export const MAX_FACTOR = 4;
/**
 * Raising a size or count by up to this factor is ordinary tuning. A unit mistake is off by a factor of at least 60.
 */
export const MAX_TUNING_FACTOR = 16;
/**
 * A newly enabled limit that exceeds both its floor and its default by more than this factor, such as an hour instead
 * of a minute, is effectively no limit.
 */
const FIRST_LIMIT_FACTOR = 60;
/** Our own estimate of a long garbage collection. `assess` proposes no shorter time-out. */
const PAUSE_MS = 3_000;

/** The amounts are NaN if they are not known. Times are in milliseconds, and a switch is 0 or 1. */
interface Move extends Pick<KeyFacts, 'safe' | 'floor'> {
  /** The old amount. `is` is the new amount, and `usual` is the default. */
  readonly was: number;
  readonly is: number;
  readonly usual: number;
  readonly kind: 'time-out' | 'time' | 'switch' | 'number';
  /** Names the amount, as in "the value". */
  readonly what: string;
}

const CONSEQUENCES_OF_LARGE_CHANGE = {
  time: {
    below: 'slow but healthy operations may exceed it, or it may fire too often',
    above: 'a failure may be detected late, or work may pile up in the meantime',
  },
  number: {
    below: 'your data or your load may not fit',
    above: 'the hosts may lack the memory, threads or disk space for it',
  },
};

/**
 * Returns an unknown judgement, or undefined if the runs can vouch for the new amount.
 *
 * The first rule that applies decides:
 * 1. An unchanged amount, or one in the `safe` range, is accepted.
 * 2. NaN, or an amount that disables the setting, is unknown. Turning a switch on is accepted.
 * 3. An amount that is lowered below its floor, or a timeout that is lowered below `PAUSE_MS`, is unknown.
 * 4. An amount that is lowered towards its floor, or is within `MAX_FACTOR` of `was` or `usual`, is accepted.
 * 5. Anything else is unknown. A number that is raised by at most `MAX_TUNING_FACTOR` is also marked `isTuning`.
 */
export function judgeAmount(move: Move): ChangeJudgement | undefined {
  const { was: oldAmount, is: newAmount, usual: defaultAmount, kind, what, safe, floor } = move;
  const unknown = (why: string, check = `check the unit, then ${TRY_UNDER_LOAD}`) =>
    ({ is: 'unknown', why, check }) as const;

  const isInSafeRange = safe && newAmount >= safe[0] && newAmount <= safe[1];
  if (newAmount === oldAmount || isInSafeRange) return undefined;
  if (Number.isNaN(newAmount))
    return unknown(`${what} is unknown, so it may be far from the old one`);
  if (newAmount <= 0) {
    const why = 'it disables a feature or a limit that your users or a later recovery may need';
    return unknown(why, `find out why it was enabled, then ${TRY_UNDER_LOAD}`);
  }
  if (kind === 'switch') return undefined;

  // An old value of zero or less means unlimited, so any new limit counts as lower.
  const isLower = !(oldAmount > 0 && oldAmount < newAmount);
  // `slice` drops the full stop of the floor's reason, since `why` is a clause.
  if (floor && isLower && newAmount < floor.value)
    return unknown(`${what} is below the recommended minimum. ${floor.reason.slice(0, -1)}`);
  if (kind === 'time-out' && isLower && newAmount < PAUSE_MS)
    return unknown(
      `a garbage collection pause can exceed a timeout of ${newAmount} ms, and such pauses are not simulated`,
    );

  const isNear = (reference: number) =>
    newAmount <= reference * MAX_FACTOR && reference <= newAmount * MAX_FACTOR;
  // Accept a limit that is lowered as far as its floor, since `assess` itself proposes such changes.
  const isProposed =
    floor &&
    isLower &&
    (oldAmount > 0 || newAmount <= FIRST_LIMIT_FACTOR * Math.max(floor.value, defaultAmount || 0));
  if (isProposed || isNear(oldAmount) || isNear(defaultAmount)) return undefined;

  const baseline = [oldAmount, defaultAmount].find((amount) => amount > 0);
  if (baseline === undefined)
    return unknown(
      `${what} enables a limit or a feature, and there is no earlier value to compare it with`,
    );

  const side = newAmount < baseline ? 'below' : 'above';
  const consequence = CONSEQUENCES_OF_LARGE_CHANGE[kind === 'number' ? kind : 'time'][side];
  const largeChange = unknown(
    `${what} is more than a factor of four ${side} the old one, and far from the default: ${consequence}`,
  );
  const isTuning =
    kind === 'number' &&
    oldAmount > 0 &&
    newAmount > oldAmount &&
    newAmount <= MAX_TUNING_FACTOR * oldAmount;
  return isTuning ? { ...largeChange, isTuning } : largeChange;
}

interface CombinedLimit extends Pick<KeyFacts, 'safe' | 'floor'> {
  /** Names the limit, as in "the time after which a DataNode is dead". */
  readonly what: string;
  readonly kind?: Move['kind'];
  /** Computes the limit from the amounts of its keys. */
  of(amount: (key: string) => number): number;
  /** Default: the limit that the defaults give. */
  readonly usual?: number;
}

/**
 * Creates the rule for a limit that is computed from several properties. The rule compares the limit under the old
 * configuration with the limit under the new one.
 */
export function combinedLimit({
  of,
  usual,
  kind = 'time-out',
  ...limit
}: CombinedLimit): ChangeRule {
  return ({ amounts }: KeyUpdate) => {
    const [was, is] = [of(amounts.old), of(amounts.next)];
    return judgeAmount({ ...limit, kind, was, is, usual: usual ?? of(amounts.usual) });
  };
}
