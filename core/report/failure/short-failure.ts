/** The default form of a failure, which fits one screen. `failure.ts` has the whole report, for `-v` and for files. */

import { CALLER_FRAME } from '../../base/errors/quorate-error.ts';
import { compact } from '../../base/util/lists.ts';
import { errorInOutput } from '../../diagnosis/error-text.ts';
import type { Failure } from '../../scenario/result.ts';
import { isOfPluginInvariant } from '../outcome.ts';
import type { ScenarioReport } from '../reporter.ts';
import { sanitizeLine } from '../text/clean.ts';
import { formatExcerpt } from '../text/excerpt.ts';
import { fitLines } from '../text/fit.ts';
import { lineDiff } from '../text/line-diff.ts';
import type { Style } from '../text/style.ts';
import { hasUnplannedReason } from './daemon-reason.ts';
import { formatExperiment } from './experiment-lines.ts';
import {
  type FailureOptions,
  failureTitle,
  laterLines,
  otherFailureLines,
  warningLines,
} from './failure.ts';
import { formatHistory } from './history.ts';
import { markedPlace } from './interrupted-steps.ts';
import { memberParts } from './members.ts';
import {
  clip,
  firstLines,
  fitParts,
  fits,
  INDENT,
  type LabelledRow,
  labelled,
  type Part,
  SCREEN_COLUMNS,
  textPart,
  wholePart,
} from './screen.ts';
import { awaitsPart, callsPart, withoutLoggedCalls } from './screen-calls.ts';
import { brokenPart } from './screen-daemons.ts';
import {
  actionsPart,
  causePart,
  errorsPart,
  eventsPart,
  longestTimeout,
  outagePart,
  pendingLines,
  waitPart,
} from './screen-evidence.ts';

/** Of 24 rows, the rest is for the result of further runs, the next command, the verdict and the prompt. */
const HEIGHT = 16;
/** The result of `--why` takes more rows, and says more than the events. */
const HEIGHT_BEFORE_EXPERIMENT = 13;
/** A longer text of a check is a list or a dump, and no sentence. */
const MAX_SENTENCE_HEIGHT = 6;
const SIDE_NOTE = { minHeight: 1, usualHeight: 4, maxHeight: 8 };

/** All that is known before further runs. {@link drawShortEnd} follows it. */
export function drawShortFailure(
  scenario: ScenarioReport,
  options: FailureOptions & { readonly awaitsExperiment?: boolean },
): string[] {
  if (!scenario.failure) return [];
  const failure = withoutLoggedCalls(scenario.failure);
  const { style, columns = SCREEN_COLUMNS } = options;
  const { at, remark } = markedPlace(failure);
  const source = options.readFile(at.file);
  const format = { style, columns: columns - INDENT.length, remark, linesBefore: 0 };
  const excerpt = source === undefined ? [] : formatExcerpt(source, at, format);
  const title = failureTitle(scenario, failure, style, excerpt.length === 0);
  const head = [title, ...excerpt.map((line) => INDENT + line)];
  const { message, history, cure, detail } = failure;
  const details = detail?.split('\n').map((line) => line.trim()) ?? [];
  const firstFrame = details.findIndex((line) => line.startsWith('at '));
  // After a frame in a package or in a built-in function comes the user's own line.
  const isBuiltIn = details[firstFrame]?.endsWith('(<anonymous>)');
  const frames = isBuiltIn || details[firstFrame + 1]?.startsWith(CALLER_FRAME) ? 2 : 1;
  const mayAdvise = isInOwnWords(scenario, failure);
  const result = [
    mayAdvise && fits([message], MAX_SENTENCE_HEIGHT)
      ? wholePart('', [style.bold(message)])
      : textPart('', [style.bold(message)], { minHeight: 1, usualHeight: 2, maxHeight: 3 }),
    ...comparison(failure, excerpt[0] ?? '', mayAdvise, style),
    lastOf('history', history ? formatHistory(history, style) : []),
  ];
  const others = textPart('fails too', otherFailureLines(failure, style), SIDE_NOTE);
  const outage = outagePart(failure);
  const wait = waitPart(failure, style);
  const calls = [awaitsPart(failure, style), callsPart(failure, style)];
  const broken = brokenPart(failure, style);
  const members = memberParts(scenario.realProcesses?.members ?? []);
  const errors = errorsPart(failure, style);
  const events = eventsPart(failure, style);
  const actions = actionsPart(failure, style);
  const advice = [
    causePart(failure, scenario.steps, style),
    wholePart('warning', warningLines(failure, style)),
    wholePart('fix', compact([cure])),
    textPart('stack', details.slice(0, firstFrame + frames), SIDE_NOTE),
  ];
  const hasReason = failure.daemons?.broken.some(hasUnplannedReason);
  const context =
    failure.ownEvents?.length || !failure.daemons?.broken.length
      ? [events, broken]
      : [broken, events];
  const ranked = hasReason
    ? [...result, wait, broken, ...advice, ...calls, errors, others, actions, events, outage]
    : [...result, ...calls, wait, ...advice, errors, others, actions, ...context, outage];
  const inOrder = [
    ...result,
    others,
    outage,
    wait,
    broken,
    ...members,
    ...calls,
    errors,
    events,
    actions,
    ...advice,
  ];
  const height =
    (options.awaitsExperiment ? HEIGHT_BEFORE_EXPERIMENT : HEIGHT) -
    fitLines(head, SCREEN_COLUMNS).length;
  // A detail that is no stack, such as the difference of two traces, is of no use in part.
  const whole: LabelledRow = ['detail', firstFrame < 0 ? details : []];
  const shown = new Map([
    ...fitParts(ranked, height),
    // A run with real processes cannot be repeated with `-v`, so these come on top.
    ...fitParts(members, 0),
  ]);
  const rows = inOrder.map((part): LabelledRow => [part.label, shown.get(part) ?? []]);
  return [...head, ...labelled([...rows, whole], style)];
}

/** What further runs have shown, and the one command to type next. */
export function drawShortEnd(failure: Failure, style: Style): string[] {
  const { later, whyCommand, replay } = failure;
  const experiment = formatExperiment(failure, style).map((line) => INDENT + line);
  const timeout = longestTimeout(later?.timeOuts ?? []);
  const waitedFor = timeout ? [clip(`it waited for ${timeout.key}`, 2)] : [];
  const findsCause = failure.exit === 1 && whyCommand !== undefined;
  const next = findsCause
    ? [whyCommand, style.dim('reruns the scenario to find the cause; -v shows the full report')]
    : compact([replay && `${replay} -v`]);
  return [
    ...labelled([['pending', pendingLines(failure, style)]], style),
    ...labelled([['later', [...laterLines(failure), ...waitedFor]]], style),
    ...experiment,
    ...labelled([['next', next]], style),
  ];
}

/** A table whose heading and last lines matter most. */
function lastOf(label: string, [heading, ...rest]: readonly string[]): Part {
  const lines = (height: number) => {
    const from = rest.findIndex((_, at) => fits([heading!, ...rest.slice(at)], height));
    return heading === undefined ? [] : [heading, ...rest.slice(from)];
  };
  return { label, lines, minHeight: 2, usualHeight: 6, maxHeight: 8 };
}

/** Whether a check has described the failure, which may end with advice. The output of a command, or a list of daemons, does not. */
function isInOwnWords({ steps }: ScenarioReport, { step, violations = [] }: Failure): boolean {
  const failed = steps.findLast(({ path, passed }) => path === step && !passed);
  return !failed?.commands.length && violations.length <= 1;
}

function comparison(
  failure: Failure,
  markedLine: string,
  mayAdvise: boolean,
  style: Style,
): Part[] {
  const { expected, actual, nearest = actual, comparable, exit } = failure;
  if (comparable && expected?.includes('\n') && actual?.includes('\n')) {
    const lines = lineDiff(expected, actual).flatMap(({ side, text }) => {
      if (side === 'both') return [];
      const line = sanitizeLine(text);
      return side === 'expected' ? style.green(`- ${line}`) : style.red(`+ ${line}`);
    });
    const legend = `${style.green('- expected')}  ${style.red('+ last saw')}`;
    return [
      textPart('differs', [legend, ...lines], { minHeight: 3, usualHeight: 5, maxHeight: 10 }),
    ];
  }
  // The `actual` of a defect is only the name of a host.
  if (exit === 3 && expected === undefined) return [];
  const bare = (text: string) => text.replace(/[\s{}:"']/g, '');
  const isMarked = !comparable && expected && bare(markedLine).includes(bare(expected));
  const seen = isOfPluginInvariant(failure) ? [] : linesOf(nearest);
  return [
    textPart('expected', isMarked ? [] : linesOf(expected).map(style.green), {
      minHeight: 1,
      usualHeight: 2,
      maxHeight: 3,
    }),
    mayAdvise && fits(seen, MAX_SENTENCE_HEIGHT)
      ? wholePart('last saw', seen.map(style.red))
      : outputPart(seen, style),
  ];
}

function outputPart(seen: readonly string[], style: Style): Part {
  return {
    label: 'last saw',
    lines: (height) => tellingLines(seen, height).map(style.red),
    minHeight: 2,
    usualHeight: seen.length > 1 ? 4 : 2,
    maxHeight: seen.length > 1 ? 6 : 3,
  };
}

function linesOf(text: string | undefined): string[] {
  if (text === undefined) return [];
  return text === '' ? ['(nothing)'] : text.trimEnd().split('\n').map(sanitizeLine);
}

/** Of a long output, the first line, which has the exit code, and the error or the last line. */
function tellingLines(lines: readonly string[], height: number): string[] {
  const [first = '', ...rest] = lines;
  if (fits(lines, height)) return [...lines];
  const error = errorInOutput(rest.join('\n'), 0);
  const last = rest.findLast((line) => line.trim() !== '');
  const isLog = first.startsWith('exit ') && last !== undefined;
  if (error) return firstLines([first, error.message], height);
  return firstLines(isLog ? [first, `… ${last}`] : lines, height);
}
