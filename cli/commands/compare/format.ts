/** Formats a comparison: the simulated and the real run step by step, with each difference below its step. */

import { formatDuration } from '../../../core/plugin/values/duration.ts';
import { ASPECTS, type Aspect } from '../../../features/real/compare/aspects.ts';
import { errorsByConcern } from '../../../features/real/compare/errors.ts';
import { describeRange } from '../../../features/real/compare/measures.ts';
import type { OutcomeDifference } from '../../../features/real/compare/outcome.ts';
import {
  begunSteps,
  type ComparedOutcome,
  type ComparedStep,
  haveSameResult,
  STAGE_PATH,
  STILL_RUNNING,
  statesAfter,
} from '../../../features/real/compare/outcome.ts';
import type { ResultSeeds } from '../../../features/real/compare/seeds.ts';
import type { Style } from '../../../report/text/style.ts';
import { formatVersions, humanDuration } from '../../../report/text/units.ts';
import { truncate } from '../../../report/text/width.ts';
import { agrees, type ScenarioComparison } from './comparison.ts';
import { describeDelays } from './delays.ts';

const TITLE_WIDTH = 64;
const SIDE_WIDTH = 20;
const MAX_LINES = 8;
const MAX_DAEMONS = 4;
/** The metrics that the table shows even if both sides agree on them. */
const MEASURES = /\.(acknowledged|lost|longest-\w+)$/;

/** @param steps whether to show the steps; `all` adds the output of their commands */
export function formatComparison(
  comparison: ScenarioComparison,
  steps: boolean | 'all',
  style: Style,
): string[] {
  const { name, file, verdict, why, simulated, real, savedAs, logs, ranges = [] } = comparison;
  const { differsIn = [], unconfirmed = [] } = comparison;
  // Aspects are sorted by seriousness, and output comes last. So if it is first, nothing else differs.
  const isOnlyOutput = differsIn[0] === 'output';
  const differs = differsIn.length > 0 ? ` DIFFERS ${describeAspects(differsIn)} ` : ' DIFFERS ';
  const badges = {
    same: style.green(' SAME '),
    'partly same': style.yellow(' PARTLY SAME '),
    differs: isOnlyOutput ? style.yellow(differs) : style.red(differs),
    'cannot be played': style.yellow(' NOT COMPARED '),
  };
  const head = `${style.inverse(badges[verdict])} ${style.bold(name)}   ${style.dim(file)}`;
  if (!simulated || !real) return [head, `        ${why}`];

  const { outcome, simulationMs, versions } = real;
  const behavesAlike = agrees(comparison) || (verdict === 'differs' && isOnlyOutput);
  const facts = [
    `simulated in ${humanDuration(simulationMs)}, real in ${humanDuration(outcome.wallTimeMs)}`,
    formatVersions(versions),
    ...(real.uptimeMs ? [`uptime ${formatUptime(real.uptimeMs)}`] : []),
    ...(comparison.needsSlack ? ['without the slack, the simulation misses a time limit'] : []),
    ...(savedAs ? [`saved as ${savedAs}`] : []),
    ...(logs ? [`logs in ${logs}`] : []),
  ];

  const table = steps
    ? ['', ...formatSteps(comparison, simulated, outcome, steps === 'all', style), '']
    : [];
  const errors = behavesAlike ? [] : formatErrors(simulated, outcome, steps === 'all', style);
  const seeds = comparison.resultSeeds && describeResultSeeds(comparison.resultSeeds);

  const leftOut = (comparison.leftOut ?? []).map(
    ({ check, line, needs }) =>
      `left out, line ${line}: ${check}   (real hosts lack ${needs.join(', ')})`,
  );
  const reason = [
    ...formatFormerCluster(comparison),
    why,
    describeSharedFailure(simulated, outcome),
    simulated.failure?.isInvariant &&
      'the simulation violated an invariant, which real runs do not check; `quorate run` explains it',
    seeds,
    describeUptimes(comparison),
    ...describeDelays(comparison),
    ...leftOut,
    ...formatUnconfirmed(unconfirmed),
    ...formatWeakenedCounts(comparison),
  ].flatMap((line) => (line ? `        ${line}` : []));

  const durations = ranges.map(
    (range) =>
      `        ${range.measure}: simulated ${describeRange(range)}; real ${outcome.measures[range.measure]}`,
  );

  return [
    ...table,
    ...errors,
    head,
    ...reason,
    ...durations,
    style.dim(`        ${facts.join('   ')}`),
  ];
}

/** `in result, timing`, or `only in output`. */
function describeAspects(aspects: readonly Aspect[]): string {
  return aspects[0] === 'output' ? 'only in output' : `in ${aspects.join(', ')}`;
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
  const { name, lacks } = formerCluster;
  return [
    `both sides ran on an earlier ${name}, which did not set ${lacks.join(', ')}`,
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
  isAll: boolean,
  style: Style,
): string[] {
  const daemons = errorsByConcern(simulated, real);
  if (daemons.length === 0) return [];

  const shown = isAll ? daemons : daemons.slice(0, MAX_DAEMONS);
  const lines = shown.flatMap(({ host, program, entries }) => [
    `     ${host} ${program}`,
    ...entries.map(
      ({ atMs, level, text }) =>
        `     ${(atMs / 1_000).toFixed(1).padStart(7)} s │ ${level} ${text}`,
    ),
  ]);

  const more = daemons.length - shown.length;
  const rest =
    more > 0 ? [style.dim(`     -v shows ${more} more, and --keep-logs keeps all logs`)] : [];
  return [style.bold('   the last errors of the real daemons'), ...lines, ...rest, ''];
}

export function formatComparisonTotals(all: readonly ScenarioComparison[]): string[] {
  if (all.length === 1) return [];
  const times = (verdict: ScenarioComparison['verdict']) =>
    all.filter((comparison) => comparison.verdict === verdict).length;
  const total = (ms: (real: NonNullable<ScenarioComparison['real']>) => number) =>
    all.reduce((sum, { real }) => sum + (real ? ms(real) : 0), 0);
  const faster =
    total(({ outcome }) => outcome.wallTimeMs) / total(({ simulationMs }) => simulationMs);
  const speed = faster > 0 ? `. The simulation was ${Math.round(faster)} times as fast.` : '';
  const partly = times('partly same') > 0 ? `${times('partly same')} partly same, ` : '';
  const counts = `${times('same')} same, ${partly}${times('differs')} differ${formatAspectCounts(all)}, ${times('cannot be played')} not compared`;
  return ['', ` ${counts}${speed}`];
}

/** ` (1 in result, 2 only in output)`. Each scenario counts once, under its most serious aspect. */
function formatAspectCounts(all: readonly ScenarioComparison[]): string {
  const differing = all.filter(({ verdict }) => verdict === 'differs');
  const counts = [...ASPECTS, undefined].flatMap((aspect) => {
    const { length } = differing.filter(({ differsIn }) => differsIn?.[0] === aspect);
    const label = aspect ? describeAspects([aspect]) : 'with a stale outcome';
    return length > 0 ? `${length} ${label}` : [];
  });
  return counts.length > 0 ? ` (${counts.join(', ')})` : '';
}

function formatSteps(
  { differences = [] }: ScenarioComparison,
  simulated: ComparedOutcome,
  real: ComparedOutcome,
  withOutput: boolean,
  style: Style,
): string[] {
  const row = (mark: string, title: string, left: string, right: string) =>
    ` ${mark} ${truncate(title, TITLE_WIDTH).padEnd(TITLE_WIDTH)}  ${left.padEnd(SIDE_WIDTH)}${right}`;
  const longer = begunSteps(real).length > begunSteps(simulated).length ? real : simulated;
  const steps = begunSteps(longer).flatMap(({ path, title }) => {
    const [left, right] = [simulated, real].map((side) =>
      side.steps.find((step) => step.path === path),
    );
    const stepDifferences = differences.filter(({ step, measure }) => step === path && !measure);
    const mark =
      stepDifferences.length > 0
        ? style.red('≠')
        : left && left.passed === right?.passed
          ? style.green('=')
          : ' ';

    const notes = (side: ComparedOutcome, step: ComparedStep | undefined) =>
      step ? [...(withOutput ? outputOf(step) : []), ...changesIn(side, step)] : [];

    return [
      row(mark, title, formatResult(simulated, path), formatResult(real, path)),
      ...bothSides(notes(simulated, left), notes(real, right), Infinity).map(style.dim),
      ...stepDifferences.flatMap((difference) => formatDifference(difference, style)),
    ];
  });

  const measures = Object.entries(simulated.measures).flatMap(([name, text]) => {
    const difference = differences.find(({ measure }) => measure === name);
    const line = row(difference ? style.red('≠') : ' ', name, text, real.measures[name] ?? '');
    if (difference) return [line, ...formatDifference(difference, style)];
    return MEASURES.test(name) ? [line] : [];
  });
  return [style.bold(row(' ', '', 'simulated', 'real')), ...steps, ...measures];
}

/** Formats a step's result as `exit 0   2.1 s`. */
function formatResult(side: ComparedOutcome, path: string): string {
  const step = begunSteps(side).find((begun) => begun.path === path);
  if (!step) return 'not reached';
  if (!side.steps.includes(step)) return 'interrupted';
  const exits = [...new Set(step.commands?.map(({ exit }) => exit))];
  const ended = exits.every((exit) => exit === STILL_RUNNING)
    ? 'runs on'
    : `exit ${exits.join(',')}`;
  const result = exits.length > 0 ? ended : step.passed ? 'ok' : 'failed';
  return `${result.padEnd(9)}${((step.endMs - step.startMs) / 1_000).toFixed(1).padStart(5)} s`;
}

function outputOf({ commands = [] }: ComparedStep): string[] {
  return commands.flatMap(({ stdout = [], stderr = [] }) => [...stdout, ...stderr]);
}

/** Lists the state changes of a step: `m1 NameNode gone, m2 NameNode active`. None for the start stage. */
function changesIn(side: ComparedOutcome, step: ComparedStep): string[] {
  const at = side.steps.indexOf(step);
  if (!step.states || at === 0) return [];
  const before = statesAfter(side, at);
  const daemonOf = (line: string) => line.replace(/ \S+$/, '');
  const living = step.states.map(daemonOf);
  const gone = before.map(daemonOf).filter((daemon) => !living.includes(daemon));
  const changed = step.states.filter((line) => !before.includes(line));
  const all = [...gone.map((daemon) => `${daemon} gone`), ...changed];
  return all.length > 0 ? [all.join(', ')] : [];
}

function formatDifference({ what, simulated, real }: OutcomeDifference, style: Style): string[] {
  const shown = (lines: readonly string[]) => (lines.length > 0 ? lines : ['(nothing more)']);
  const sides = bothSides(shown(simulated), shown(real), MAX_LINES);
  return [style.red(`     different ${what}:`), ...sides];
}

function bothSides(
  simulated: readonly string[],
  real: readonly string[],
  maxLines: number,
): string[] {
  const side = (label: string, lines: readonly string[]) => {
    const more = lines.length > maxLines ? [`… ${lines.length - maxLines} more lines`] : [];
    const shown = [...lines.slice(0, maxLines), ...more];
    return shown.map((line, at) => `     ${(at === 0 ? label : '').padEnd(9)} │ ${line}`);
  };
  if (String(simulated) === String(real)) return side('both', real);
  return [...side('simulated', simulated), ...side('real', real)];
}
