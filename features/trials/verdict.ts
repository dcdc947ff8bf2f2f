/** The one rule by which `assess`, `rehearse` and `explore` pass or fail. */

import { groupBy } from '../../core/base/util/lists.ts';
import { every, type Truth } from '../../core/base/util/truth.ts';
import type { Status } from '../../core/report/document/document.ts';
import { type Harm, harmId, isCoveredBy, isSevere } from './harm.ts';

/** Runs that the simulator ended mostly have one cause, so a few examples do. */
const MAX_UNFINISHED = 3;

/** The cluster of a run: the one that is judged, the one before a planned change, or one with proposed changes. */
export type RunSubject = 'judged' | 'old' | 'changed';

/** Every run is recorded, also if it is then repeated with another seed, or only probes a value. */
export interface RecordedRun {
  readonly name: string;
  readonly seed: number;
  readonly subject: RunSubject;
  readonly harms: readonly Harm[];
  /** Why the simulator ended it, if it did. */
  readonly unfinished?: string | undefined;
  /** The text of its scenario, if it has harm and can be saved. */
  readonly source?: string | undefined;
  /** Equal for runs of the same scenario on the same cluster. */
  readonly key?: string | undefined;
}

/** Something that the report states, such as that a failure is survived. */
export interface ReportClaim {
  readonly holds: Truth;
  /** The harm that the report shows with the claim. If the claim holds, this much of it is excused, and no more. */
  readonly shows?: readonly Harm[] | undefined;
}

/** A harm that no claim shows. The report must list it. */
export interface OtherHarm extends Harm {
  /** The run in which it was largest. */
  readonly run: string;
  readonly seed: number;
  readonly subject: RunSubject;
  readonly source?: string;
  /** The path of the saved `source`, which it replaces. */
  readonly scenario?: string;
  /** The number of runs that had it. */
  readonly runs: number;
  /** Whether it makes the command fail. */
  readonly fails: boolean;
}

export interface TrialVerdict {
  readonly status: Status;
  /** Those that fail come first. */
  readonly otherHarms: readonly OtherHarm[];
}

/** Passes only if something is claimed, each claim holds, and the judged cluster had no harm beyond the excused. */
export function decideVerdict(
  record: readonly RecordedRun[],
  claims: readonly ReportClaim[],
): TrialVerdict {
  const unshown = record.flatMap((run) =>
    run.harms.flatMap((harm) => (isShown(harm, claims) ? [] : { run, harm })),
  );
  const fails = ({ run, harm }: Occurrence) => run.subject === 'judged' && isSevere(harm);
  // Threads finish in any order, so the order of the record must not show.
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

/** Names the first runs that the simulator ended, among those on which a verdict rests. */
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
