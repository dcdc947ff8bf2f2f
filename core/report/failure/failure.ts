/** Formats the whole report of a failure, for `-v` and for files. `short-failure.ts` has the default form. */

import { english } from '../../base/errors/message.ts';
import { compact } from '../../base/util/lists.ts';
import type { BrokenDaemon, CauseLink, Failure, StepResult } from '../../scenario/result.ts';
import { quotedError } from '../display.ts';
import type { ReporterOptions, ScenarioReport } from '../reporter.ts';
import { describeSeed } from '../summary/uptime.ts';
import { sanitizeLine } from '../text/clean.ts';
import { formatExcerpt } from '../text/excerpt.ts';
import { lineDiff } from '../text/line-diff.ts';
import { type Style, styleFor } from '../text/style.ts';
import { formatTimestamp, humanDuration } from '../text/units.ts';
import { packLines, prepareWidths } from '../text/width.ts';
import { type CallLine, formatAwait, formatFailingCall } from './calls.ts';
import { formatCauses } from './causes.ts';
import { describeCondition } from './daemon-reason.ts';
import { formatExperiment } from './experiment-lines.ts';
import { formatHistory } from './history.ts';
import { markedPlace } from './interrupted-steps.ts';
import { memberRows } from './members.ts';
import { formatOutage, limitRemark, longOutages } from './outage.ts';
import { INDENT, LABEL_WIDTH, type LabelledRow, labelled } from './screen.ts';

export type FailureOptions = Pick<ReporterOptions, 'columns' | 'readFile'> & {
  readonly style: Style;
};

/** Prepares display widths (see `prepareWidths`). Must be awaited before formatting the scenario or its failure. */
export function prepareReportWidths(
  scenario: ScenarioReport,
  readFile: FailureOptions['readFile'],
): Promise<void> {
  const source = scenario.failure && readFile(markedPlace(scenario.failure).at.file);
  return prepareWidths(JSON.stringify(scenario), source ?? '');
}

export function drawFailure(scenario: ScenarioReport, options: FailureOptions): string[] {
  const { failure } = scenario;
  if (!failure) return [];
  return [...drawFailureStart(scenario, options), ...drawLater(failure, options.style)];
}

/** All that is known before further runs. */
export function drawFailureStart(scenario: ScenarioReport, options: FailureOptions): string[] {
  const { failure } = scenario;
  if (!failure) return [];
  const { style, columns = 100 } = options;
  const rows: LabelledRow[] = [
    ...reasonRows(failure, style),
    ['before', eventLines(lastEvents(failure), style)],
    ['events', eventLines(failure.ownEvents ?? [], style)],
    ['broken', reasonLines(failure)],
    ['logged', eventLines(failure.daemonErrors ?? [], style)],
    ['pending', failure.pendingTimeouts?.map((wait) => wait.what + limitRemark(wait)) ?? []],
    ['state', packLines(failure.state, '     ', columns - INDENT.length - LABEL_WIDTH)],
    ...memberRows(scenario.realProcesses?.members ?? [], style),
    ['warning', warningLines(failure, style)],
    ['fix', failure.cure === undefined ? [] : [failure.cure]],
  ];
  return [
    failureTitle(scenario, failure, style),
    '',
    ...sourceExcerpt(failure, options),
    ...labelled(rows, style),
    ...detail(failure, style),
    ...labelled([['replay', replayLines(scenario, failure, options)]], style),
    ...labelled([['find why', failure.whyCommand ? [failure.whyCommand] : []]], style),
  ];
}

/** The last part of a failure. It needs further runs, so a terminal gets it after the rest. */
export function drawLater(failure: Failure, style: Style): string[] {
  const experiment = formatExperiment(failure, style, true).map((line) => INDENT + line);
  return [
    ...labelled(
      [
        ['later', laterLines(failure)],
        ['timeouts', eventLines(failure.later?.timeOuts ?? [], style)],
      ],
      style,
    ),
    ...experiment,
  ];
}

/** Formats what failed and why, without colours or indentation. */
export function failureReasons(failure: Failure): string[] {
  const style = styleFor(false);
  const lines = [
    ...labelled(reasonRows(failure, style), style),
    ...detail(failure, style),
    ...drawLater(failure, style),
  ];
  return lines.filter((line) => line !== '').map((line) => line.slice(INDENT.length));
}

function reasonRows(failure: Failure, style: Style): LabelledRow[] {
  const { message, history, evidence = [], faults = [], waits = [] } = failure;
  const { calls = [], awaits = [] } = failure;
  const joined = ({ text, end }: CallLine) => text + end;
  const causes = formatCauses(failure.causes, 'chain', style).map(english);
  return [
    ['', [style.bold(message)]],
    ...comparison(failure, style),
    ['fails too', otherFailureLines(failure, style)],
    ['history', history ? formatHistory(history, style) : []],
    ['evidence', eventLines(evidence, style)],
    ['outage', longOutages(failure).flatMap(formatOutage)],
    ['waited', waits.map((wait) => `${humanDuration(wait.ms)}  ${wait.what}${limitRemark(wait)}`)],
    ['calls', calls.map((call) => joined(formatFailingCall(call, style)))],
    ['awaiting', awaits.map((wait) => joined(formatAwait(wait, style)))],
    ['changed', eventLines(failure.lastChange ? [failure.lastChange] : [], style)],
    ['errors', eventLines(otherOperationErrors(failure), style)],
    ['why', [...unchanged(failure, style), ...causes]],
    ['why', isUnexplained(failure) ? ['no event was identified as the cause'] : []],
    ['also', eventLines(faults, style)],
    ['edits', eventLines(failure.suspects ?? [], style)],
    ['earlier', eventLines(failure.actions ?? [], style)],
    ['log', logLines(failure, style)],
  ];
}

export function failureTitle(
  scenario: ScenarioReport,
  failure: Failure,
  style: Style,
  withStep = true,
): string {
  const step = scenario.steps.findLast(({ path, passed }) => path === failure.step && !passed);
  const { at } = markedPlace(failure);
  const where = `${at.file}:${at.line}:${at.column}`;
  const chain = [
    scenario.name,
    ...headings(scenario.steps, failure.step),
    withStep && step?.title,
  ].filter(Boolean);
  const badge = style.inverse(style.red(' FAIL '));
  return `${badge} ${style.bold(chain.join(' > '))}   ${style.dim(`${where}   ${describeSeed(scenario)}`)}`;
}

function headings(steps: readonly StepResult[], path: string | undefined): string[] {
  if (path === undefined) return [];
  const parts = path.split('.');
  const ancestors = parts.map((_, at) => parts.slice(0, at + 1).join('.'));
  return ancestors.flatMap((ancestor, at) => {
    const step = steps.findLast((result) => result.path === ancestor);
    // Unnamed loop iterations and included files fall back on their title. Plain groups and the failed step do not.
    const isPlain = at === ancestors.length - 1 || step?.subject !== undefined;
    return step?.name ?? (isPlain ? [] : (step?.title ?? []));
  });
}

function sourceExcerpt(failure: Failure, { readFile, style, columns }: FailureOptions): string[] {
  const { at, remark } = markedPlace(failure);
  const text = readFile(at.file);
  if (text === undefined) return [];
  const room = columns === undefined ? undefined : columns - INDENT.length;
  const lines = formatExcerpt(text, at, { style, columns: room, remark });
  return [...lines.map((line) => INDENT + line), ''];
}

function comparison(failure: Failure, style: Style): LabelledRow[] {
  const { expected, actual, comparable } = failure;
  const often = attemptSummary(failure);
  if (comparable && expected?.includes('\n') && actual?.includes('\n')) {
    const marks = { both: '  ', expected: '- ', actual: '+ ' };
    const colours = { both: style.dim, expected: style.green, actual: style.red };
    const lines = lineDiff(expected, actual).map(({ side, text }) =>
      colours[side](marks[side] + sanitizeLine(text)),
    );
    const legend = `${style.green('- expected')}  ${style.red('+ last saw')}`;
    return [['differs', [legend, ...often, ...lines]]];
  }
  // Exit code 3 is a bug in the code, which usually has no expected and actual values to show.
  if (failure.exit === 3 && expected === undefined) return [];
  return [
    ['expected', paint(expected, style.green)],
    ['last saw', [...paint(failure.nearest ?? actual, style.red), ...often.map(style.dim)]],
  ];
}

export function laterLines({ later }: Failure): string[] {
  if (!later) return [];
  const { heldAfterMs, limitMs, hadLimit, wasStopped, timesTyped } = later;
  if (wasStopped)
    return [
      `it still had not passed after ${humanDuration(limitMs)}, when the second run was stopped`,
    ];
  if (heldAfterMs === undefined)
    return [`it would not have passed within ${humanDuration(limitMs)} either`];
  const held = `it would have passed after ${humanDuration(heldAfterMs)}`;
  if (hadLimit) return [held];
  if (timesTyped === undefined) return [`${held}; add \`within\` to wait for it`];
  // The repetition itself may have brought the expected output, as with a counter.
  return [
    `${held}, on attempt ${timesTyped}; add \`within\` only if the command has no side effects`,
  ];
}

export function warningLines({ warning }: Failure, style: Style): string[] {
  if (!warning) return [];
  const { message, hint, at } = warning;
  const text = sanitizeLine(compact([`${message}.`, hint]).join(' '));
  return [at ? `${text}   ${style.dim(`${at.file}:${at.line}`)}` : text];
}

/** The other checks of `eventually` that failed, each with the first line of what it saw. */
export function otherFailureLines({ otherFailures = [] }: Failure, style: Style): string[] {
  return otherFailures.map(({ at, title, message, actual = '' }) => {
    const [seen = ''] = actual.split('\n');
    const text = seen === '' ? `${title}: ${message}` : `${title}; last saw ${seen}`;
    return `${sanitizeLine(text.replace('eventually: ', ''))}   ${style.dim(`${at.file}:${at.line}`)}`;
  });
}

/** Why daemons are broken, unless the chain of causes has their error, or the fault that ended them. */
function reasonLines(failure: Failure): string[] {
  const { daemons, causes } = failure;
  const isInChain = ({ error, ending }: BrokenDaemon) =>
    causes.some(({ sentence }) =>
      error ? sentence.includes(error) : sentence === ending?.sender?.step?.title,
    );
  return (daemons?.broken ?? []).flatMap((daemon) => {
    if ((daemon.error ?? daemon.ending) === undefined || isInChain(daemon)) return [];
    const condition = describeCondition(daemon, markedPlace(failure).at.file);
    return sanitizeLine(`${daemon.role} on ${daemon.host} ${condition}`);
  });
}

/** Summarizes the retries of a check, such as `checked 6 times, 82.2 s to 87.2 s, always the same`. */
function attemptSummary({ attempts, atMs, looks }: Failure): string[] {
  if (!looks)
    return attempts > 1 ? [`checked ${attempts} times, last at ${formatTimestamp(atMs)} s`] : [];
  if (looks.times < 2) return [];
  const { how, times, firstMs, lastMs, same } = looks;
  const whether = same ? 'always with the same result' : 'with varying results';
  const verb = how === 'typed' ? 'typed' : 'checked';
  return [
    `${verb} ${times} times from ${formatTimestamp(firstMs)} s to ${formatTimestamp(lastMs)} s, ${whether}`,
  ];
}

/** Returns a note that nothing changed while the check was retried, if all causes predate the first try. */
function unchanged({ causes, looks }: Failure, style: Style): string[] {
  const [last] = causes;
  if (!looks || !last || looks.times < 2 || last.timeMs >= looks.firstMs) return [];
  const first = looks.how === 'typed' ? 'attempt' : 'check';
  return [style.dim(`(this predates the first ${first}; nothing has changed since)`)];
}

function eventLines(events: readonly CauseLink[], style: Style): string[] {
  return formatCauses(events, 'side by side', style).map(english);
}

function replayLines(
  { file, realProcesses }: ScenarioReport,
  failure: Failure,
  { style, columns }: FailureOptions,
): string[] {
  const { replay, at, step } = failure;
  if (replay === undefined) return [];
  const isStep = step !== undefined && step !== 'end' && at.file === file;
  // `--break` does not work for recordings or real runs.
  const supportsBreak = replay.startsWith('npx ') && !/ --(replay|executor real)\b/.test(replay);
  if (!isStep || !supportsBreak || realProcesses) return [replay];
  const room = (columns ?? Number.POSITIVE_INFINITY) - INDENT.length - LABEL_WIDTH;
  return packLines([replay, `${style.dim('debug with')}   --break ${at.line}`], '   ', room);
}

function paint(text: string | undefined, colour: (text: string) => string): string[] {
  if (text === undefined) return [];
  return text === '' ? ['(nothing)'] : text.split('\n').map((line) => colour(sanitizeLine(line)));
}

/** Whether a failed expectation has no known cause, and no diff or outage that explains it. */
function isUnexplained({ kind, causes, comparable, outages, calls, awaits }: Failure): boolean {
  if (calls?.length || awaits?.length) return false;
  return (
    kind === 'expectation' && !comparable && !outages?.[0]?.spent.length && causes.length === 0
  );
}

function logLines({ log }: Failure, style: Style): string[] {
  if (!log) return [];
  return [
    style.dim(`last warnings from ${log.process} on ${log.host}:`),
    ...log.lines.map(sanitizeLine),
  ];
}

function lastEvents(failure: Failure): CauseLink[] {
  const isRoot = (link: CauseLink) => link.place && (!link.process || quotedError(link));
  if (failure.causes.some(isRoot) || failure.causes.length > 1) return [];
  const known = new Set([...failure.causes, ...(failure.ownEvents ?? [])].map(keyOf));
  return failure.lastEvents.filter((link) => !known.has(keyOf(link)));
}

/** Returns the errors of failed operations, except the one that starts the chain of causes. */
export function otherOperationErrors({ said = [], causes }: Failure): readonly CauseLink[] {
  return said.filter((link) => !causes[0] || keyOf(link) !== keyOf(causes[0]));
}

function keyOf({ timeMs, host, sentence }: CauseLink): string {
  return `${timeMs} ${host} ${sentence}`;
}

function detail(failure: Failure, style: Style): string[] {
  if (failure.detail === undefined || failure.detail === '') return [];
  const lines = failure.detail.split('\n').map((line) => INDENT + style.dim(`  ${line}`));
  return ['', ...lines, ''];
}
