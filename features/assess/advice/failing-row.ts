/** What the search for changes knows about one failing row. Cells are identified by their index in the row. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import type { ResolvedFailureMode } from '../../trials/failure-modes.ts';
import { limitOf } from '../../trials/limits.ts';
import type { Cell, RowOutcome } from '../assessment.ts';
import { hasLoss, outageLengthMs } from '../rows/outcome.ts';
import type { RowTrial } from '../rows/row-trial.ts';
import type { AttemptResult } from '../rows/sample.ts';
import type { RowAttempt, TrialConfig } from '../rows/scenarios.ts';

/** Batch jobs seldom meet the limit of interactive clients, and harsh values would fail healthy ones. */
const BATCH_AIM_MS = 300_000;
/** The minimum share by which a change must shorten an outage. Smaller gains may be noise. */
const MIN_GAIN = 0.2;
/** The same for an outage that had not ended, and so is longer than was measured. */
const MIN_GAIN_IF_OPEN = 0.1;

/** A failure mode that a run of the row matches for one service. */
export interface Match {
  readonly mode: ResolvedFailureMode;
  readonly at: number;
  readonly cell: Cell;
  /** The longest outage that the search accepts for this service. */
  readonly aimMs: number;
}

export class FailingRow {
  /** The worst run of each cell that misses its aim. The search repeats only these. */
  readonly attempts: readonly RowAttempt[];
  /** The cells that a key change may fix: those not caused by a single point of failure or a guessed value. */
  readonly fixable: readonly number[];
  /** Those of all runs so far, with and without changes. */
  readonly matches: Match[] = [];
  /** The matches of the latest runs, in one list for each cell that misses its aim. */
  openMatches: readonly (readonly Match[])[] = [];
  private latest: readonly AttemptResult[] = [];
  private readonly aimsMs: readonly number[];

  constructor(
    readonly trial: RowTrial,
    private readonly modes: readonly ResolvedFailureMode[],
    setting: TrialConfig,
  ) {
    this.aimsMs = setting.services.map(({ name, plugin }) => {
      const isRelaxed = plugin.service?.isBatch && !setting.serviceLimitsMs?.[name];
      return Math.max(limitOf(setting, name), isRelaxed ? BATCH_AIM_MS : 0);
    });
    const { cells } = trial.row;
    this.fixable = [...cells.keys()].filter(
      (at) => !cells[at]!.singlePoints && !cells[at]!.unknown,
    );
    const missed = this.fixable.filter((at) => this.misses(cells[at]!, at));
    this.attempts = unique(missed.map((at) => trial.worstSample(at).attempt));
    // Every run counts, since a time-out that the worst run hides may show in another.
    if (missed.length > 0) this.observe(trial.completeSamples);
  }

  observe(samples: readonly AttemptResult[]): void {
    const found = samples.flatMap(({ outcome, evidence }) =>
      this.fixable.flatMap((at) => {
        const cell = outcome.cells[at]!;
        const modes = this.misses(cell, at) ? this.modes : [];
        return modes.flatMap((mode) =>
          mode.matches(evidence[at]!) ? { mode, at, cell, aimMs: this.aimsMs[at]! } : [],
        );
      }),
    );
    this.latest = samples;
    this.matches.push(...found);
    this.openMatches = groupBy(found, ({ at }) => String(at));
  }

  /** Whether a cell that matched the mode now meets its aim, or is clearly better than without any change. */
  isHelpedBy(mode: ResolvedFailureMode): boolean {
    return this.matches.some(
      ({ at, mode: matched }) =>
        matched === mode && this.latest.every(({ outcome }) => this.isBetterIn(outcome, at)),
    );
  }

  isBetterIn({ cells }: Pick<RowOutcome, 'cells'>, at: number): boolean {
    const cell = cells[at]!;
    return !this.misses(cell, at) || isClearlyBetter(cell, this.trial.row.cells[at]!);
  }

  /** Whether these runs of {@link attempts} are no worse than the latest. */
  isAsGoodIn(samples: readonly AttemptResult[]): boolean {
    return samples.every(({ outcome: { cells, problems } }, run) => {
      const latest = this.latest[run]!.outcome;
      const isWorse = (at: number) => {
        const [cell, best] = [cells[at]!, latest.cells[at]!];
        if (this.misses(cell, at) && !this.misses(best, at)) return true;
        // Near the aim, another run of the row may miss it.
        const isNear = hasLoss(cell) || outageLengthMs(cell) > this.aimsMs[at]! / 2;
        return isNear && isClearlyBetter(best, cell);
      };
      return problems.length <= latest.problems.length && !this.fixable.some(isWorse);
    });
  }

  private misses(cell: Cell, at: number): boolean {
    return !cell.holds && (hasLoss(cell) || outageLengthMs(cell) > this.aimsMs[at]!);
  }
}

function isClearlyBetter(cell: Cell, other: Cell): boolean {
  if (hasLoss(cell) !== hasLoss(other)) return hasLoss(other);
  if (other.needsOperator)
    return outageLengthMs(cell) < (1 - MIN_GAIN_IF_OPEN) * (other.outageMs ?? Infinity);
  return outageLengthMs(cell) < (1 - MIN_GAIN) * outageLengthMs(other);
}
