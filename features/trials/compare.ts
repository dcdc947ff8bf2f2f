/**
 * Decides whether a failure has worse effects on NEW than on OLD, for `assess --against` and `rehearse`.
 *
 * Comparing two verdicts is not enough: a row that already failed with a long outage could start losing data unnoticed.
 * Comparing raw numbers fails too, since outages vary between runs and some are only lower bounds. So each outage, harm
 * and problem is compared separately, and gets a `trend` (how it moved) and `isAcceptable` (whether NEW may still
 * pass).
 *
 * The invariant is that a missing measurement never counts as "same" or "better". In `outageDifference`, an unmeasured
 * outage is unknown and a service that has disappeared is worse; otherwise, removing a failing service would look like
 * a fix. `compareMeasurements` adds an unknown difference if either run was aborted. NEW can be acceptable without a
 * measurement of OLD, but only by meeting its limit. `problemsBeyond` makes any new or larger harm unacceptable.
 *
 * `isClearlyLonger` filters out noise. An outage must grow by 5 s plus the larger of 25% and the spread of the old
 * runs, except that crossing the limit always counts. With a limit of 90 s and one run each, 40 s → 50 s is the same,
 * 40 s → 60 s is worse but acceptable, and 89 s → 91 s and 200 s → 300 s are both unacceptable.
 *
 * If both outages exceed the limit, one that was still ongoing when its run ended counts as longer than one that had
 * ended, whatever their lengths. Two ongoing outages look equally long, even if NEW doubled the timeout that the
 * clients are waiting for. `mayEndLater` catches this by comparing the timeouts, and makes the result unknown.
 */

import { every, type Truth } from '../../core/base/util/truth.ts';
import { type Harm, harmId, isCoveredBy } from './harm.ts';

/** The noise margin for outages. `share` is relative, and `ms` allows for a client's pause between operations. */
const NOISE = { share: 0.25, ms: 5_000 };

/** What the runs of one failure showed on one cluster. */
export interface FailureMeasurement {
  readonly outages: readonly MeasuredOutage[];
  readonly harms: readonly Harm[];
  /** What else went wrong. Equal names stand for the same problem. */
  readonly problems: readonly string[];
  /** The simulator aborted a run, so the outages, harms and problems may be incomplete. */
  readonly isUnfinished: boolean;
}

export interface MeasuredOutage {
  readonly service: string;
  /** The longest outage. Undefined if it is not known. */
  readonly ms: number | undefined;
  /** The shortest, if there were several runs. */
  readonly minMs?: number | undefined;
  readonly limitMs: number;
  /** The clients had not recovered, so `ms` is a lower bound. */
  readonly isOpen: boolean;
  /** The timeouts that the outage was spent waiting for, by configuration key. See {@link mayEndLater}. */
  readonly timeoutsMs?: Readonly<Record<string, number>>;
}

export type Trend = 'worse' | 'unknown' | 'better' | 'same';

export interface TrialDifference {
  readonly kind: 'outage' | 'harm' | 'problem' | 'run';
  /** The service, the id of the harm, or the name of the problem. */
  readonly of: string;
  readonly trend: Exclude<Trend, 'same'>;
  /** True if NEW is known to be fine in this respect, or to be no worse than OLD. */
  readonly isAcceptable: Truth;
}

export interface MeasuredChange {
  /** The worst trend of the differences. */
  readonly trend: Trend;
  readonly isAcceptable: Truth;
  readonly differences: readonly TrialDifference[];
}

export function compareMeasurements(
  old: FailureMeasurement,
  now: FailureMeasurement,
): MeasuredChange {
  const services = new Set([...old.outages, ...now.outages].map(({ service }) => service));
  const differences: TrialDifference[] = [
    ...[...services].flatMap((service) => outageDifference(service, old, now)),
    ...problemsBeyond(now, old).map(
      (finding) => ({ ...finding, trend: 'worse', isAcceptable: false }) as const,
    ),
    ...problemsBeyond(old, now).map(
      (finding) => ({ ...finding, trend: 'better', isAcceptable: true }) as const,
    ),
  ];

  if (old.isUnfinished || now.isUnfinished) {
    const isAcceptable = !now.isUnfinished || 'unknown';
    differences.push({ kind: 'run', of: '', trend: 'unknown', isAcceptable });
  }

  const worstFirst = ['worse', 'unknown', 'better'] as const;
  return {
    trend:
      worstFirst.find((trend) => differences.some((difference) => difference.trend === trend)) ??
      'same',
    isAcceptable: every(differences.map(({ isAcceptable }) => isAcceptable)),
    differences,
  };
}

/** Returns the harms and problems of `measurement` that are absent or smaller in `other`. */
function problemsBeyond(
  measurement: FailureMeasurement,
  other: FailureMeasurement,
): Pick<TrialDifference, 'kind' | 'of'>[] {
  const harms = measurement.harms.filter((harm) => !isCoveredBy(harm, other.harms));
  // Ignore the problems of an aborted run, since they only describe the abort.
  const otherProblems = other.isUnfinished ? [] : other.problems;
  const problems = measurement.isUnfinished
    ? []
    : measurement.problems.filter((name) => !otherProblems.includes(name));
  return [
    ...harms.map((harm) => ({ kind: 'harm', of: harmId(harm) }) as const),
    ...problems.map((of) => ({ kind: 'problem', of }) as const),
  ];
}

function outageDifference(
  service: string,
  old: FailureMeasurement,
  now: FailureMeasurement,
): TrialDifference[] {
  const [before, after] = [old, now].map(({ outages }) =>
    outages.find((outage) => outage.service === service),
  );
  const difference = (trend: TrialDifference['trend'], isAcceptable: Truth): TrialDifference[] => [
    { kind: 'outage', of: service, trend, isAcceptable },
  ];
  if (!after)
    return now.isUnfinished ? difference('unknown', 'unknown') : difference('worse', false);
  if (!isKnown(after)) return difference('unknown', 'unknown');

  const meetsLimit = !isOverLimit(after);
  if (!before) return meetsLimit ? [] : difference('worse', false);
  if (!isKnown(before) || old.isUnfinished) return difference('unknown', meetsLimit || 'unknown');
  if (isClearlyLonger(after, before)) return difference('worse', meetsLimit);
  if (!meetsLimit && mayEndLater(after, before)) return difference('unknown', 'unknown');
  return isClearlyLonger(before, after) ? difference('better', true) : [];
}

type KnownOutage = MeasuredOutage & { readonly ms: number };

function isKnown(outage: MeasuredOutage): outage is KnownOutage {
  return outage.ms !== undefined;
}

function isOverLimit({ ms, limitMs }: KnownOutage): boolean {
  return ms > limitMs;
}

/** Whether both outages were still ongoing at the end, and `outage` was waiting for a longer timeout. */
function mayEndLater(outage: KnownOutage, other: KnownOutage): boolean {
  const isLonger = ([key, ms]: [string, number]) => ms > (other.timeoutsMs?.[key] ?? Infinity);
  return outage.isOpen && other.isOpen && Object.entries(outage.timeoutsMs ?? {}).some(isLonger);
}

function isClearlyLonger(outage: KnownOutage, other: KnownOutage): boolean {
  if (isOverLimit(outage) !== isOverLimit(other)) return isOverLimit(outage);
  if (isOverLimit(outage) && (outage.isOpen || other.isOpen)) return !other.isOpen;
  const spreadMs = Math.max(NOISE.share * other.ms, other.ms - (other.minMs ?? other.ms));
  return outage.ms > other.ms + spreadMs + NOISE.ms;
}
