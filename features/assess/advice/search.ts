/**
 * Searches for the changes that bring failing rows within their limits. The plan only grows: each round repeats the
 * worst runs with it, and adds what their outages still ask for. Whole rows are left to the check.
 */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { getOrCreate } from '../../../core/base/util/maps.ts';
import type { ResolvedFailureMode } from '../../trials/failure-modes.ts';
import { type Baseline, baselineWithEdits } from '../rows/baseline.ts';
import { compareOutcomes } from '../rows/outcome.ts';
import { type AttemptResult, runUntilRecovery } from '../rows/sample.ts';
import type { FailingRow, Match } from './failing-row.ts';
import {
  changesInDoubt,
  changesOfMode,
  type KeyChangePlan,
  keyChangesOfPlan,
  lowersLimit,
  raisedTo,
  withChange,
} from './plan.ts';

/** Shortening one time-out often exposes the next, so several rounds are needed. */
const MAX_ROUNDS = 6;
/** A time-out first gets this share of the limit, which leaves room for several in a row and for worse runs. */
const MILD_SHARE_OF_LIMIT = 1 / 6;

/** Rows that match the same failure modes. They mostly behave alike, so only the first and worst one is run. */
type RowGroup = readonly [FailingRow, ...FailingRow[]];

export class KeyChangeSearch {
  private readonly clusters = new Map<string, Promise<Baseline>>();

  constructor(
    private readonly baseline: Baseline,
    private readonly rows: readonly FailingRow[],
  ) {}

  /** @throws Interrupted */
  async find(): Promise<KeyChangePlan> {
    const groups = groupSimilar(this.rows.filter(({ matches }) => matches.length > 0));
    let plan: KeyChangePlan = [];
    for (let round = 1; round <= MAX_ROUNDS; round++) {
      const open = groups.filter(([row]) => grown(plan, row.openMatches) !== plan);
      if (open.length === 0) break;
      plan = this.inOrder(
        grown(
          plan,
          open.flatMap(([row]) => row.openMatches),
        ),
      );
      const samples = await Promise.all(open.map(([row]) => this.probe(row, plan)));
      for (const [at, group] of open.entries()) for (const row of group) row.observe(samples[at]!);
    }
    const helps = (mode: ResolvedFailureMode) => groups.some(([row]) => row.isHelpedBy(mode));
    return this.withoutNeedless(
      plan.filter(({ mode }) => helps(mode)),
      groups,
    );
  }

  /** Drops each change that is in doubt, if the runs that matched it are as good without it. */
  private async withoutNeedless(
    whole: KeyChangePlan,
    groups: readonly RowGroup[],
  ): Promise<KeyChangePlan> {
    let plan = whole;
    for (const edit of changesInDoubt(whole)) {
      const without = plan.filter((other) => other !== edit);
      const rows = groups.map(([row]) => row).filter((row) => row.isHelpedBy(edit.mode));
      // One row after another, since the first that needs the change saves the runs of the rest.
      let isNeeded = false;
      for (const row of rows) isNeeded ||= !row.isAsGoodIn(await this.probe(row, without));
      if (!isNeeded) plan = without;
    }
    return plan;
  }

  /** The order of the failure modes, so that equal plans make equal files, whose runs the check shares. */
  private inOrder(plan: KeyChangePlan): KeyChangePlan {
    const { modes } = this.baseline;
    return plan.toSorted((a, b) => modes.indexOf(a.mode) - modes.indexOf(b.mode));
  }

  private async probe({ attempts }: FailingRow, plan: KeyChangePlan): Promise<AttemptResult[]> {
    const edits = keyChangesOfPlan(plan);
    const changed = await getOrCreate(this.clusters, JSON.stringify(edits), () =>
      baselineWithEdits(this.baseline, edits),
    );
    return Promise.all(attempts.map((attempt) => runUntilRecovery(attempt, changed)));
  }
}

/**
 * Takes the next step for each cell: the fixes that lower no limit, since they may do alone; else mild values; else
 * the floors. Returns `plan` itself if no step is left.
 */
function grown(plan: KeyChangePlan, cells: readonly (readonly Match[])[]): KeyChangePlan {
  const steps = cells.flatMap((matches) => {
    const floors = matches.flatMap(({ mode }) => changesOfMode(mode));
    const capMs = MILD_SHARE_OF_LIMIT * (matches[0]?.aimMs ?? 0);
    const candidates = [
      floors.filter((edit) => !lowersLimit(edit)),
      floors.flatMap((edit) => raisedTo(edit, capMs) ?? []),
      floors,
    ];
    return candidates.find((edits) => edits.reduce(withChange, plan) !== plan) ?? [];
  });
  return steps.reduce(withChange, plan);
}

function groupSimilar(rows: readonly FailingRow[]): RowGroup[] {
  const signatureOf = ({ fixable, matches }: FailingRow) =>
    JSON.stringify([fixable, unique(matches.map(({ mode, at }) => `${mode.id} ${at}`)).sort()]);
  const sorted = rows.toSorted((a, b) => compareOutcomes(b.trial.row, a.trial.row));
  return groupBy(sorted, signatureOf) as [FailingRow, ...FailingRow[]][];
}
