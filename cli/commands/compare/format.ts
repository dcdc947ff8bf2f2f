/** Formats a comparison of a simulated and a real run: its verdict, the reasons, and the totals of several. */

import { compact } from '../../../core/base/util/lists.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import { ASPECTS, type Aspect } from '../../../features/compare/aspects.ts';
import { errorsByConcern } from '../../../features/compare/errors.ts';
import { describeRange } from '../../../features/compare/measures.ts';
import {
  type ComparedOutcome,
  haveSameResult,
  STAGE_PATH,
} from '../../../features/compare/outcome.ts';
import type { ResultSeeds } from '../../../features/compare/seeds.ts';
import type { Style } from '../../../report/text/style.ts';
import { formatVersions, humanDuration } from '../../../report/text/units.ts';
import { truncate } from '../../../report/text/width.ts';
import { agrees, type ScenarioComparison } from './comparison.ts';
import { describeDelays } from './delays.ts';
import { formatStepTable, TITLE_WIDTH } from './step-table.ts';

const MAX_DAEMONS = 4;
const INDENT = ' '.repeat(8);

/** @param steps whether to show the steps; `all` adds the output of their commands */
export function formatComparison(
  comparison: ScenarioComparison,
  steps: boolean | 'all',
  style: Style,
): string[] {
  const {
    name,
    file,
    verdict,
    why,
    simulated,
    real,
    differences = [],
    differsIn = [],
  } = comparison;
  const head = `${style.inverse(formatBadge(comparison, style))} ${style.bold(name)}   ${style.dim(file)}`;
  if (!simulated || !real) return [head, `${INDENT}${why}`];

  const { outcome } = real;
  const isVerbose = steps === 'all';
  const sides = { simulated, real: outcome, differences };
  const table = steps ? ['', ...formatStepTable(sides, isVerbose, style), ''] : [];

  const behavesAlike = agrees(comparison) || (verdict === 'differs' && isOnlyOutput(differsIn));
  const errors = behavesAlike ? [] : formatErrors(simulated, outcome, isVerbose, style);

  return [
    ...table,
    ...errors,
    head,
    ...explainVerdict(comparison, simulated, outcome).map((line) => INDENT + line),
    style.dim(INDENT + listRunFacts(comparison, real).join('   ')),
  ];
}

function formatBadge({ verdict, differsIn = [] }: ScenarioComparison, style: Style): string {
  if (verdict === 'same') return style.green(' SAME ');
  if (verdict === 'partly same') return style.yellow(' PARTLY SAME ');
  if (verdict === 'cannot be played') return style.yellow(' NOT COMPARED ');

  const text = differsIn.length > 0 ? ` DIFFERS ${describeAspects(differsIn)} ` : ' DIFFERS ';
  return isOnlyOutput(differsIn) ? style.yellow(text) : style.red(text);
}

function explainVerdict(
  comparison: ScenarioComparison,
  simulated: ComparedOutcome,
  real: ComparedOutcome,
): string[] {
  const { why, resultSeeds, leftOut = [], unconfirmed = [], ranges = [] } = comparison;
  const leftOutChecks = leftOut.map(
    ({ check, line, needs }) =>
      `left out, line ${line}: ${check}   (real hosts lack ${needs.join(', ')})`,
  );
  const durations = ranges.map(
    (range) =>
      `${range.measure}: simulated ${describeRange(range)}; real ${real.measures[range.measure]}`,
  );

  return compact([
    ...formatFormerCluster(comparison),
    why,
    describeSharedFailure(simulated, real),
    comparison.violatedInvariant &&
      `\`quorate run\` fails with the invariant \`${comparison.violatedInvariant}\`; real runs check no invariants, so both sides ran without them`,
    simulated.failure?.isInvariant &&
      'the simulation violated an invariant, which real runs do not check; `quorate run` explains it',
    resultSeeds && describeResultSeeds(resultSeeds),
    comparison.hasLosslessPowerCuts &&
      'the real hosts had no isolated disks, so their power failures lost no unsynced data',
    describeUptimes(comparison),
    ...describeDelays(comparison),
    ...leftOutChecks,
    ...formatUnconfirmed(unconfirmed),
    ...formatWeakenedCounts(comparison),
    ...durations,
  ]);
}

function listRunFacts(
  { needsSlack, savedAs, logs }: ScenarioComparison,
  { outcome, simulationMs, versions, uptimeMs }: NonNullable<ScenarioComparison['real']>,
): string[] {
  const facts = [
    `simulated in ${humanDuration(simulationMs)}, real in ${humanDuration(outcome.wallTimeMs)}`,
    formatVersions(versions),
  ];

  if (uptimeMs) facts.push(`uptime ${formatUptime(uptimeMs)}`);
  if (needsSlack) facts.push('without the slack, the simulation misses a time limit');
  if (savedAs) facts.push(`saved as ${savedAs}`);
  if (logs) facts.push(`logs in ${logs}`);
  return facts;
}

/** Aspects are sorted by seriousness, and output comes last. So if it is first, nothing else differs. */
function isOnlyOutput(aspects: readonly Aspect[]): boolean {
  return aspects[0] === 'output';
}

/** `in result, timing`, or `only in output`. */
function describeAspects(aspects: readonly Aspect[]): string {
  return isOnlyOutput(aspects) ? 'only in output' : `in ${aspects.join(', ')}`;
}

/** Names the step or check at which both runs fail, even if they differ otherwise or were not compared. */
function describeSharedFailure(
  simulated: ComparedOutcome,
  real: ComparedOutcome,
): string | undefined {
  const { failure, steps } = simulated;
  if (!failure || !haveSameResult(simulated, real)) return undefined;
  if (failure.monitor) return `both sides fail the same check: ${failure.monitor.check}`;
  if (failure.step === STAGE_PATH) return undefined;
  const title = steps.findLast(({ path }) => path === failure.step)?.title;
  const step = title === undefined ? failure.step : truncate(title, TITLE_WIDTH);
  return `both sides fail at the same step: ${step}`;
}

function formatFormerCluster({ formerCluster }: ScenarioComparison): string[] {
  if (!formerCluster) return [];
  const { name, tunedName, lacks } = formerCluster;
  const differences = [
    ...(tunedName ? [`was tuned like ${tunedName}`] : []),
    ...lacks.map((key) => `did not set ${key}`),
  ];
  return [
    `both sides ran on an earlier ${name}, which ${differences.join(', but ')}`,
    'the current cluster was not compared; save the outcome again to confirm it',
  ];
}

function formatUnconfirmed(checks: NonNullable<ScenarioComparison['unconfirmed']>): string[] {
  if (checks.length === 0) return [];
  return [
    ...checks.map(({ check, line }) => `not confirmed, line ${line}: ${check}`),
    'the saved outcome has no record of these checks as they are now; save it again to confirm them',
  ];
}

function formatWeakenedCounts({ weakenedCounts }: ScenarioComparison): string[] {
  if (!weakenedCounts) return [];
  return [
    ...weakenedCounts.map(({ check, line }) => `not confirmed, line ${line}: ${check}`),
    'the release that saved this outcome accepted any count above 0, so its real run may have moved on too early; save it again',
  ];
}

function describeResultSeeds({ tried, agreeing }: ResultSeeds): string {
  const share = `the real result is that of ${agreeing.length} of ${tried.length} seeds`;
  if (agreeing.length === 0) return share;
  return `${share}, and not of seed ${tried[0]}; the rest is compared with seed ${agreeing[0]}`;
}

function describeUptimes({ otherUptimes, real }: ScenarioComparison): string | undefined {
  if (!otherUptimes) return undefined;
  const { triedMs, agreeingMs } = otherUptimes;
  if (agreeingMs === undefined)
    return `the simulation also differs at ${triedMs.length} longer uptimes, up to ${formatUptime(triedMs.at(-1)!)}`;
  return `the simulation differs at the real run's uptime of ${formatUptime(real?.uptimeMs ?? 0)}, but agrees at ${formatUptime(agreeingMs)}`;
}

/** In the syntax of `--uptime`, so that the run can be repeated. */
function formatUptime(ms: number): string {
  return formatDuration(Math.round(ms * 1_000));
}

function formatErrors(
  simulated: ComparedOutcome,
  real: ComparedOutcome,
  showsEveryDaemon: boolean,
  style: Style,
): string[] {
  const daemons = errorsByConcern(simulated, real);
  if (daemons.length === 0) return [];

  const shown = showsEveryDaemon ? daemons : daemons.slice(0, MAX_DAEMONS);
  const lines = shown.flatMap(({ host, program, entries }) => [
    `     ${host} ${program}`,
    ...entries.map(
      ({ atMs, level, text }) =>
        `     ${(atMs / 1_000).toFixed(1).padStart(7)} s │ ${level} ${text}`,
    ),
  ]);

  const omittedCount = daemons.length - shown.length;
  const omissionNote =
    omittedCount > 0
      ? [style.dim(`     -v shows ${omittedCount} more, and --keep-logs keeps all logs`)]
      : [];
  return [style.bold('   the last errors of the real daemons'), ...lines, ...omissionNote, ''];
}

export function formatComparisonTotals(comparisons: readonly ScenarioComparison[]): string[] {
  if (comparisons.length === 1) return [];
  const countOf = (verdict: ScenarioComparison['verdict']) =>
    comparisons.filter((comparison) => comparison.verdict === verdict).length;
  const totalMs = (ms: (real: NonNullable<ScenarioComparison['real']>) => number) =>
    comparisons.reduce((sum, { real }) => sum + (real ? ms(real) : 0), 0);

  const speedup =
    totalMs(({ outcome }) => outcome.wallTimeMs) / totalMs(({ simulationMs }) => simulationMs);
  const speed = speedup > 0 ? `. The simulation was ${Math.round(speedup)} times as fast.` : '';
  const partly = countOf('partly same') > 0 ? `${countOf('partly same')} partly same, ` : '';
  const counts = `${countOf('same')} same, ${partly}${countOf('differs')} differ${formatAspectCounts(comparisons)}, ${countOf('cannot be played')} not compared`;
  return ['', ` ${counts}${speed}`];
}

/** ` (1 in result, 2 only in output)`. Each scenario counts once, under its most serious aspect. */
function formatAspectCounts(comparisons: readonly ScenarioComparison[]): string {
  const differing = comparisons.filter(({ verdict }) => verdict === 'differs');
  const counts = [...ASPECTS, undefined].flatMap((aspect) => {
    const { length } = differing.filter(({ differsIn }) => differsIn?.[0] === aspect);
    const label = aspect ? describeAspects([aspect]) : 'with a stale outcome';
    return length > 0 ? `${length} ${label}` : [];
  });
  return counts.length > 0 ? ` (${counts.join(', ')})` : '';
}
