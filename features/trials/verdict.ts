/**
 * Decides whether `assess`, `rehearse` or `explore` reports PASS, FAIL or UNKNOWN.
 *
 * These commands run many more scenarios than their reports show: they retry with other seeds, probe values, and keep
 * only the worst run of a row. A verdict computed from the report alone could therefore pass although a discarded run
 * lost data. So `decideVerdict` takes two inputs: the report's claims ("this failure is survived"), each true, false or
 * unknown, and the record of runs that `TrialRunner` keeps.
 *
 * The invariant is that a PASS never hides harm. Any recorded harm that no claim shows is returned in `otherHarms`. It
 * fails the command if it is severe (anything but a daemon's abort) and hit the judged cluster. Harm to the old
 * cluster, or to one with proposed changes, is only listed. False outranks unknown, and an empty list of claims is
 * unknown, or a command that tested nothing would pass.
 *
 * `isShown` decides what a claim accounts for. Suppose that a failover loses 2 writes both before and after a rollout,
 * so `rehearse` makes a true claim that shows this loss. Another run that loses 3 still fails the command: a true claim
 * covers only the amount that it shows. A false or unknown claim covers any amount of the same harm. It already
 * prevents a pass, and a loss that may stem from an unverified assumption must not turn UNKNOWN into FAIL.
 *
 * `decideVerdict` does not check whether the simulator aborted a run. The caller must add an unknown claim for that, as
 * `ClusterVariant.verdict` does with `describeUnfinishedRuns`.
 */

import { groupBy } from '../../core/base/util/lists.ts';
import { every, type Truth } from '../../core/base/util/truth.ts';
import type { Status } from '../../report/document/document.ts';
import { type Harm, harmId, isCoveredBy, isSevere } from './harm.ts';

/** Aborted runs usually share one cause, so a few examples are enough. */
const MAX_UNFINISHED = 3;

/** The cluster of a run: the one that is judged, the one before a planned change, or one with proposed changes. */
export type RunSubject = 'judged' | 'old' | 'changed';

/** Every run is recorded, even if it is later retried with another seed or only probes a value. */
export interface RecordedRun {
  readonly name: string;
  readonly seed: number;
  readonly subject: RunSubject;
  readonly harms: readonly Harm[];
  /** Why the simulator aborted the run, if it did. */
  readonly unfinished?: string | undefined;
  /** The text of its scenario, if it has harm and can be saved. */
  readonly source?: string | undefined;
  /** Equal for runs of the same scenario on the same cluster. */
  readonly key?: string | undefined;
}

/** Something that the report states, such as that a failure is survived. */
export interface ReportClaim {
  readonly holds: Truth;
  /** The harms that the report shows with this claim. If the claim holds, they are tolerated up to these amounts. */
  readonly shows?: readonly Harm[] | undefined;
}

/** A harm that no claim shows. The report must list it. */
export interface OtherHarm extends Harm {
  /** The run in which it was largest. */
  readonly run: string;
  readonly seed: number;
  readonly subject: RunSubject;
  readonly source?: string;
  /** The file to which `source` was saved. Reports have this field instead of `source`. */
  readonly scenario?: string;
  /** The number of runs that had it. */
  readonly runs: number;
  /** Whether it makes the command fail. */
  readonly fails: boolean;
}

export interface TrialVerdict {
  readonly status: Status;
  /** Harms that fail the command come first. */
  readonly otherHarms: readonly OtherHarm[];
}

/** Passes only if there are claims, all of them hold, and they account for all severe harm to the judged cluster. */
export function decideVerdict(
  record: readonly RecordedRun[],
  claims: readonly ReportClaim[],
): TrialVerdict {
  const unshown = record.flatMap((run) =>
    run.harms.flatMap((harm) => (isShown(harm, claims) ? [] : { run, harm })),
  );
  const fails = ({ run, harm }: Occurrence) => run.subject === 'judged' && isSevere(harm);

  // Threads finish in any order, so sort to keep the report deterministic.
  const sorted = unshown.toSorted(
    (a, b) =>
      Number(fails(b)) - Number(fails(a)) ||
      b.harm.amount - a.harm.amount ||
      a.run.seed - b.run.seed ||
      (sortKey(a) < sortKey(b) ? -1 : 1),
  );
  const otherHarms = groupBy(sorted, ({ harm }) => harmId(harm)).map((group): OtherHarm => {
    const { run, harm } = group[0]!;
    const { name, seed, subject, source } = run;
    const where = { run: name, seed, subject, ...(source && { source }) };
    return { ...harm, ...where, runs: group.length, fails: fails(group[0]!) };
  });

  const holds = every([
    claims.length > 0 || 'unknown',
    ...claims.map((claim) => claim.holds),
    !unshown.some(fails),
  ]);
  return { status: statusOf(holds), otherHarms };
}

/** Describes the first few aborted runs. Runs with proposed changes are skipped, since they decide no verdict. */
export function describeUnfinishedRuns(record: readonly RecordedRun[]): string[] {
  const sentences = record
    .filter(({ unfinished, subject }) => unfinished !== undefined && subject !== 'changed')
    .map(
      ({ name, seed, unfinished }) =>
        `The simulator aborted the run "${name}" with seed ${seed}, so it is inconclusive: ${unfinished}.`,
    )
    .sort();
  return sentences.slice(0, MAX_UNFINISHED);
}

export function statusOf(holds: Truth): Status {
  if (holds === 'unknown') return 'unknown';
  return holds ? 'pass' : 'fail';
}

interface Occurrence {
  readonly run: RecordedRun;
  readonly harm: Harm;
}

function isShown(harm: Harm, claims: readonly ReportClaim[]): boolean {
  return claims.some(({ holds, shows = [] }) =>
    holds === true ? isCoveredBy(harm, shows) : shows.map(harmId).includes(harmId(harm)),
  );
}

function sortKey({ run, harm }: Occurrence): string {
  return `${run.subject} ${run.name} ${harmId(harm)} ${harm.text}`;
}
