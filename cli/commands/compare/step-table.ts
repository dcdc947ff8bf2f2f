/** The table of a comparison: the simulated and the real run step by step, with each difference below its step. */

import type { OutcomeDifference } from '../../../features/compare/outcome.ts';
import {
  begunSteps,
  type ComparedOutcome,
  type ComparedStep,
  STILL_RUNNING,
  statesAfter,
} from '../../../features/compare/outcome.ts';
import type { Style } from '../../../report/text/style.ts';
import { truncate } from '../../../report/text/width.ts';

export const TITLE_WIDTH = 64;
const SIDE_WIDTH = 20;
const MAX_LINES = 8;
/** The metrics that the table shows even if both sides agree on them. */
const ALWAYS_SHOWN_MEASURES = /\.(acknowledged|lost|longest-\w+)$/;

interface Sides {
  readonly simulated: ComparedOutcome;
  readonly real: ComparedOutcome;
  readonly differences: readonly OutcomeDifference[];
}

export function formatStepTable(sides: Sides, withOutput: boolean, style: Style): string[] {
  const { simulated, real } = sides;
  const longer = begunSteps(real).length > begunSteps(simulated).length ? real : simulated;

  return [
    style.bold(formatRow(' ', '', 'simulated', 'real')),
    ...begunSteps(longer).flatMap((step) => formatStep(step, sides, withOutput, style)),
    ...Object.keys(simulated.measures).flatMap((name) => formatMeasure(name, sides, style)),
  ];
}

function formatStep(
  { path, title }: ComparedStep,
  sides: Sides,
  withOutput: boolean,
  style: Style,
): string[] {
  const { simulated, real } = sides;
  const differences = sides.differences.filter(({ step, measure }) => step === path && !measure);
  const mark = differences.length > 0 ? style.red('≠') : agreementMark(path, sides, style);
  const simulatedDetails = stepDetails(simulated, path, withOutput);
  const realDetails = stepDetails(real, path, withOutput);

  return [
    formatRow(mark, title, formatResult(simulated, path), formatResult(real, path)),
    ...bothSides(simulatedDetails, realDetails, Infinity).map(style.dim),
    ...differences.flatMap((difference) => formatDifference(difference, style)),
  ];
}

function agreementMark(path: string, { simulated, real }: Sides, style: Style): string {
  const step = finishedStep(simulated, path);
  const hasSameResult = step && step.passed === finishedStep(real, path)?.passed;
  return hasSameResult ? style.green('=') : ' ';
}

function stepDetails(side: ComparedOutcome, path: string, withOutput: boolean): string[] {
  const step = finishedStep(side, path);
  if (!step) return [];

  const output = withOutput ? outputOf(step) : [];
  return [...output, ...stateChangesIn(side, step)];
}

function finishedStep({ steps }: ComparedOutcome, path: string): ComparedStep | undefined {
  return steps.find((step) => step.path === path);
}

function formatMeasure(
  name: string,
  { simulated, real, differences }: Sides,
  style: Style,
): string[] {
  const difference = differences.find(({ measure }) => measure === name);
  const mark = difference ? style.red('≠') : ' ';
  const row = formatRow(mark, name, simulated.measures[name]!, real.measures[name] ?? '');

  if (difference) return [row, ...formatDifference(difference, style)];
  return ALWAYS_SHOWN_MEASURES.test(name) ? [row] : [];
}

function formatRow(mark: string, title: string, simulated: string, real: string): string {
  return ` ${mark} ${truncate(title, TITLE_WIDTH).padEnd(TITLE_WIDTH)}  ${simulated.padEnd(SIDE_WIDTH)}${real}`;
}

/** Formats a step's result as `exit 0   2.1 s`. */
function formatResult(side: ComparedOutcome, path: string): string {
  const step = begunSteps(side).find((begun) => begun.path === path);
  if (!step) return 'not reached';
  if (!side.steps.includes(step)) return 'interrupted';

  const seconds = (step.endMs - step.startMs) / 1_000;
  return `${describeEnding(step).padEnd(9)}${seconds.toFixed(1).padStart(5)} s`;
}

function describeEnding({ commands, passed }: ComparedStep): string {
  const exits = [...new Set(commands?.map(({ exit }) => exit))];
  if (exits.length === 0) return passed ? 'ok' : 'failed';
  return exits.every((exit) => exit === STILL_RUNNING) ? 'runs on' : `exit ${exits.join(',')}`;
}

function outputOf({ commands = [] }: ComparedStep): string[] {
  return commands.flatMap(({ stdout = [], stderr = [] }) => [...stdout, ...stderr]);
}

/** Lists the state changes of a step: `m1 NameNode gone, m2 NameNode active`. None for the start stage. */
function stateChangesIn(side: ComparedOutcome, step: ComparedStep): string[] {
  const index = side.steps.indexOf(step);
  if (!step.states || index === 0) return [];
  const before = statesAfter(side, index);
  const daemonOf = (line: string) => line.replace(/ \S+$/, '');
  const living = step.states.map(daemonOf);
  const gone = before.map(daemonOf).filter((daemon) => !living.includes(daemon));
  const changed = step.states.filter((line) => !before.includes(line));
  const changes = [...gone.map((daemon) => `${daemon} gone`), ...changed];
  return changes.length > 0 ? [changes.join(', ')] : [];
}

function formatDifference({ what, simulated, real }: OutcomeDifference, style: Style): string[] {
  const orPlaceholder = (lines: readonly string[]) =>
    lines.length > 0 ? lines : ['(nothing more)'];
  const sides = bothSides(orPlaceholder(simulated), orPlaceholder(real), MAX_LINES);
  return [style.red(`     different ${what}:`), ...sides];
}

function bothSides(
  simulated: readonly string[],
  real: readonly string[],
  maxLines: number,
): string[] {
  const labelLines = (label: string, lines: readonly string[]) => {
    const more = lines.length > maxLines ? [`… ${lines.length - maxLines} more lines`] : [];
    const shown = [...lines.slice(0, maxLines), ...more];
    return shown.map((line, index) => `     ${(index === 0 ? label : '').padEnd(9)} │ ${line}`);
  };
  if (String(simulated) === String(real)) return labelLines('both', real);
  return [...labelLines('simulated', simulated), ...labelLines('real', real)];
}
