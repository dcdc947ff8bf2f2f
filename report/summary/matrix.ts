/**
 * Compares the cells of each matrix by their measures. The terminal and the page draw the same tables.
 *
 * A cell is one combination of matrix values. It has one run per seed, and becomes one row of the table.
 */

import { messageAt, msg, type Text } from '../../core/base/errors/message.ts';
import { groupBy, maxBy, unique } from '../../core/base/util/lists.ts';
import type { TimeSpent } from '../../core/result/outage.ts';
import type { CheckedMeasure, ScenarioResult, WorkloadResult } from '../../core/result/result.ts';
import { distributions, seedsWithoutValue } from '../../core/scenario/over-seeds.ts';
import { isRealRun } from '../outcome.ts';
import { compareStepPaths } from '../step-order.ts';
import { humanDuration } from '../text/units.ts';
import {
  type CellMeasureRange,
  type ComparedCell,
  describeConclusions,
} from './matrix-conclusions.ts';

/** Workload metrics that are nonzero even in a healthy run. */
export const DETAIL_MEASURES = [
  'ops',
  'acknowledged-writes',
  'p50',
  'p90',
  'max',
  'longest-gap',
  'rate',
  'took-place',
];
/** A metric in `DETAIL_MEASURES` gets a column only if two cells differ by this factor. */
const MIN_SPREAD = 1.25;
const FAILURES_AFTER_RUN = ['over-seeds', 'sometimes', 'strict'];
export const MONITORS = ['always', 'never', 'whenever'];
/** The path of the steps of `eventually`. */
const FINAL_PATH = 'end';

export interface MatrixTable {
  readonly file: string;
  readonly title: Text;
  readonly variables: readonly string[];
  /** The measures that the scenario checks, or else those that tell the cells apart. */
  readonly measures: readonly string[];
  /** Whether to show each run's duration, which may be the point of a matrix that checks no metric. */
  readonly showsTime: boolean;
  readonly rows: readonly MatrixRow[];
  readonly conclusions: readonly Text[];
}

export interface MatrixRow extends ComparedCell {
  /** The first run of the cell that failed, or else its first run. */
  readonly run: ScenarioResult;
  readonly virtualTimesMs: readonly number[];
  /** The longest of all seeds. */
  readonly longestWait: TimeSpent | undefined;
  /** The roles that ended by themselves with an error, with any seed. */
  readonly aborted: readonly string[];
}

/** Returns a table for each file of which at least two cells have run to their end. */
export function matrixTables(results: readonly ScenarioResult[], isVerbose = false): MatrixTable[] {
  const finished = results.filter(
    ({ skipped, interrupted }) => skipped === undefined && !interrupted,
  );
  return groupBy(finished, ({ file }) => file)
    .map((runs) => groupBy(runs, ({ name, cell }) => JSON.stringify([name, cell])))
    .filter((cells) => cells.length > 1 && Object.keys(cells[0]![0]!.cell).length > 0)
    .map((cells) => tableOf(cells, isVerbose));
}

function tableOf(cells: readonly (readonly ScenarioResult[])[], isVerbose: boolean): MatrixTable {
  const { file, cell } = cells[0]![0]!;
  const checked = unique(cells.flat().flatMap(checkedNames));
  const lastStep = lastTimedStep(cells.flat());
  const rows = cells.map((runs) => rowOf(runs, lastStep));
  const names = unique(rows.flatMap(({ ranges }) => [...ranges.keys()]));
  const workloads = cells.flat().flatMap((run) => run.workloads);
  const informative = names.filter(
    (name) => isInformative(name, rows) && !repeatsErrors(name, workloads),
  );
  const compared = checked.length > 0 ? checked : informative;

  return {
    file,
    title: titleOf(file, rows),
    variables: Object.keys(cell),
    measures: isVerbose ? unique([...compared, ...informative]) : compared,
    showsTime: isVerbose || checked.length === 0,
    rows,
    conclusions: describeConclusions(rows, compared),
  };
}

function titleOf(file: string, rows: readonly MatrixRow[]): Text {
  const seedCounts = rows.map(({ seeds }) => seeds);
  const [fewest, most] = [Math.min(...seedCounts), Math.max(...seedCounts)];
  if (most === 1) return msg`[matrix-title-one] Matrix of ${file}, with one seed`;
  return msg`[matrix-title] Matrix of ${file}, with ${formatRange(`${fewest}`, `${most}`)} seeds`;
}

function rowOf(runs: readonly ScenarioResult[], lastStep: string | undefined): MatrixRow {
  const run = runs.find(({ passed }) => !passed) ?? runs[0]!;
  const waits = runs.flatMap(({ longestWait }) => longestWait ?? []);
  return {
    run,
    cell: run.cell,
    seeds: runs.length,
    ranges: rangesOf(runs.map(withMeasuresOfParts), lastStep),
    virtualTimesMs: runs.map(({ virtualTimeMs }) => virtualTimeMs).sort((a, b) => a - b),
    longestWait: maxBy(waits, ({ ms }) => ms),
    aborted: unique(runs.flatMap(({ aborts = [] }) => aborts.map(({ role }) => role))),
  };
}

/**
 * Returns each metric's range over the seeds of one cell. A run that was cut short gives only a lower bound (`isOpen`).
 * One such run makes the maximum open, whereas the minimum is marked open only if all runs were cut short.
 */
function rangesOf(
  runs: readonly ScenarioResult[],
  lastStep: string | undefined,
): ReadonlyMap<string, CellMeasureRange> {
  const cutShortCount = runs.filter((run) => isCutShort(run, lastStep)).length;
  const ranges = [...distributions(runs)].map(([name, { least, most }]) => {
    const isPartial =
      seedsWithoutValue(name, runs).length > 0 || !runs.every((run) => isFinal(name, run));
    const range = {
      least: cutShortCount === runs.length ? { ...least, isOpen: true } : least,
      most: cutShortCount > 0 ? { ...most, isOpen: true } : most,
      isPartial,
    };
    return [name, range] as const;
  });
  return new Map(ranges);
}

/**
 * Whether a run's value for this metric can be compared. If the run failed partway through its timeline, only the
 * metric that caused the failure can.
 */
function isFinal(name: string, { passed, failure, checkedMeasures = [] }: ScenarioResult): boolean {
  if (passed || FAILURES_AFTER_RUN.includes(failure?.kind ?? '')) return true;
  const { measure = name } = checkedMeasures.find((checked) => nameOf(checked) === name) ?? {};
  const { step, violations = [] } = failure ?? {};
  return (
    step === FINAL_PATH ||
    violations.some((violation) => violation.kind === 'measure' && violation.measure === measure)
  );
}

/**
 * Whether the run ended early, so that its metrics could still have grown: a monitor such as `always` stopped it, or it
 * failed before `lastStep`.
 */
function isCutShort({ failure }: ScenarioResult, lastStep: string | undefined): boolean {
  if (!failure) return false;
  if (MONITORS.includes(failure.kind)) return true;
  const { step: failedStep } = failure;
  return (
    failedStep !== undefined && lastStep !== undefined && compareStepPaths(lastStep, failedStep) > 0
  );
}

/** The path of the last step that took time in any run. */
function lastTimedStep(runs: readonly ScenarioResult[]): string | undefined {
  const timed = runs.flatMap(({ steps }) =>
    steps.filter(({ setup, startMs, endMs }) => !setup && endMs > startMs),
  );
  return unique(timed.map(({ path }) => path))
    .sort(compareStepPaths)
    .at(-1);
}

function nameOf({ measure, part }: CheckedMeasure): string {
  return part === undefined ? measure : `${measure} ${part}`;
}

function checkedNames({ checkedMeasures = [] }: ScenarioResult): string[] {
  return checkedMeasures.map(nameOf);
}

/** A measure that is checked for a part of the run is compared for that part. */
function withMeasuresOfParts(run: ScenarioResult): ScenarioResult {
  const partMeasures = (run.checkedMeasures ?? []).flatMap((checked) =>
    checked.ofPart ? [[nameOf(checked), checked.ofPart] as const] : [],
  );
  return { ...run, measures: { ...run.measures, ...Object.fromEntries(partMeasures) } };
}

/** Tables have `errors`, so they show the standard `error-rate` only if the scenario checks it. */
export function repeatsErrors(fullName: string, workloads: readonly WorkloadResult[]): boolean {
  return workloads.some(
    ({ name, measures }) =>
      fullName === `${name}.error-rate` && measures['error-rate']?.unit === 'ppm',
  );
}

/**
 * Whether an unchecked metric deserves a column: it is nonzero in some cell or, for `DETAIL_MEASURES`, the cells'
 * maxima differ by more than the factor `MIN_SPREAD`.
 */
function isInformative(name: string, rows: readonly MatrixRow[]): boolean {
  const values = rows.map(({ ranges }) => ranges.get(name)?.most.value ?? 0);
  const isDetail = DETAIL_MEASURES.some((detail) => name.endsWith(`.${detail}`));
  return isDetail
    ? Math.max(...values) > MIN_SPREAD * Math.min(...values)
    : values.some((value) => value !== 0);
}

type Column = readonly [title: string, textOf: (row: MatrixRow) => Text];

/** The columns after those of the variables. */
export function columnsOf({ measures, showsTime, rows }: MatrixTable): Column[] {
  const columns = measures.map(
    (name): Column => [name, ({ ranges }) => describeRange(ranges.get(name))],
  );

  const timeTitle = rows.some(({ run }) => isRealRun(run)) ? 'elapsed time' : 'virtual time';
  if (showsTime) columns.push([timeTitle, describeTimes]);
  if (rows.some(({ longestWait }) => longestWait))
    columns.push(['longest wait', describeLongestWait]);
  if (rows.some(({ aborted }) => aborted.length > 0))
    columns.push(['ended with an error', ({ aborted }) => aborted.join(', ') || '-']);

  return columns;
}

function describeRange(range: CellMeasureRange | undefined): Text {
  if (!range) return '-';
  const { least, most } = range;
  const lowest = messageAt(least, 'text');
  return least.text === most.text ? lowest : formatRange(lowest, messageAt(most, 'text'));
}

function describeTimes({ virtualTimesMs }: MatrixRow): Text {
  return formatRange(humanDuration(virtualTimesMs[0]!), humanDuration(virtualTimesMs.at(-1)!));
}

/** `10.0 s, syncLimit` */
function describeLongestWait({ longestWait }: MatrixRow): string {
  if (!longestWait) return '-';
  return `${humanDuration(longestWait.ms)}, ${longestWait.key ?? longestWait.what}`;
}

function formatRange(from: Text, to: Text): Text {
  return from === to ? from : msg`[matrix-range] ${from} to ${to}`;
}
