/** Compares the output of a command with the expectation of a step. */

import { concat, msg, type Text, term } from '../../base/errors/message.ts';
import { matcherToMessage, matchValue, testMatcher } from '../../plugin/matchers/match.ts';
import { matchedLines } from '../../plugin/matchers/matched-lines.ts';
import type { Matcher } from '../../plugin/matchers/matcher.ts';
import { MAX_SHOWN_LINES, NearestLine, requiredParts } from '../../plugin/matchers/nearest-line.ts';
import { trimmedLines } from '../../plugin/matchers/pattern.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import type { Span } from '../../plugin/values/source.ts';
import { expectsRefusalIn } from '../../scenario/expected-refusal.ts';
import { NOT_MODELLED_FAILURE } from '../../scenario/fails.ts';
import type { ExitMatcher, ExpectedResult } from '../../scenario/step-parts.ts';
import { formatPlainSeconds } from '../../simulator/kernel/time.ts';
import { type TypedCommand, visibleOutput } from '../actions/commands.ts';
import { StepFailure } from '../failure-draft.ts';
import type { Window } from '../temporal/within.ts';
import { CommandResults, type HostResult, type OneHostListener } from '../view/command-results.ts';
import type { BoundNames, StepHandle } from '../view/names.ts';
import type { Attempts } from './attempts.ts';
import { describeMiss, type Miss } from './missed-window.ts';

export interface ResultMismatch {
  /** The location of the expectation; default: the step. */
  readonly at?: Span | undefined;
  readonly message: Text;
  readonly expected: Text;
  readonly actual: Text;
  readonly nearest?: Text;
  readonly matched?: Text;
  readonly hint?: Text;
}

/**
 * Returns how the command's result differs from `result`, if at all. `exit` is the default expected exit code.
 *
 * Only the first difference is returned, and the exit code comes first. If there is none, the matchers' captures are
 * bound in `names`.
 */
export function compareResult(
  command: TypedCommand,
  result: ExpectedResult,
  names: Pick<BoundNames, 'text' | 'bindCaptures'>,
  exit: ExitMatcher = [0],
): ResultMismatch | undefined {
  const exitMismatch = compareExit(command, result, exit) ?? silenceMismatch(command, result);
  if (exitMismatch) return exitMismatch;

  const took = command.endedAt - command.startedAt;
  const captured: Record<string, string> = {};
  for (const what of ['stdout', 'stderr', 'output', 'took'] as const) {
    const matcher = result[what];
    if (!matcher) continue;

    const stream = what === 'stdout' || what === 'stderr' ? what : undefined;
    const seen = what === 'took' ? took : visibleOutput(command, stream);
    const captures = matchValue(matcher, seen, names.text);
    if (captures) Object.assign(captured, captures);
    else {
      return {
        at: result.at,
        message:
          what === 'took'
            ? describeDuration(took, matcher)
            : msg`[not-expected] ${what} does not match`,
        expected: matcherToMessage(matcher),
        actual: what === 'took' ? formatPlainSeconds(took) : String(seen).trimEnd(),
        ...nearestLine(matcher, String(seen), names),
        ...forbiddenLines(matcher, String(seen), names),
      };
    }
  }
  if (failedOnlyAsUnmodelled(command, result)) return refusalMismatch(command);

  names.bindCaptures(captured);
  return undefined;
}

function describeDuration(tookUs: number, matcher: Matcher): Text {
  const took = formatPlainSeconds(tookUs);
  return matcher.kind === 'quantity' && tookUs > matcher.max
    ? msg`[took-too-long] the command took ${took}; the limit is ${formatPlainSeconds(matcher.max)}`
    : msg`[took-otherwise] the command took ${took}; expected ${matcherToMessage(matcher)}`;
}

/** Picks out the lines that a negative matcher has found, unless they are the whole output. */
function forbiddenLines(
  matcher: Matcher,
  text: string,
  names: Pick<BoundNames, 'text'>,
): Pick<ResultMismatch, 'matched'> {
  const { length } = trimmedLines(text);
  const matches = matchedLines(matcher, text, (part, seen) => testMatcher(part, seen, names.text));
  if (matches.length === 0 || matches.length >= length) return {};
  return {
    matched: msg`[output-contains] the output (${length} lines) contains: ${matches.join('\n')}`,
  };
}

/** For output that is too long to show: the line most like the first required text that is missing. */
function nearestLine(
  matcher: Matcher,
  text: string,
  names: Pick<BoundNames, 'text'>,
): Pick<ResultMismatch, 'nearest'> {
  const lines = trimmedLines(text);
  const missing = requiredParts(matcher).find(
    (part) => !matchValue({ kind: 'contains', parts: [part] }, text, names.text),
  );
  if (missing === undefined || lines.length <= MAX_SHOWN_LINES) return {};

  const nearest = new NearestLine(expandPlaceholders(missing, names.text));
  for (const line of lines) nearest.add(line);

  return {
    nearest:
      nearest.description ??
      msg`[no-near-line] the output (${lines.length} lines) does not contain ${JSON.stringify(missing)}`,
  };
}

/** A host without power gives no answer, so it satisfies neither `exit: nonzero` nor a matcher of its output. */
function silenceMismatch(
  command: TypedCommand,
  result: ExpectedResult,
): ResultMismatch | undefined {
  if (!command.lostPower) return undefined;
  const readsOutput = result.stdout ?? result.stderr ?? result.output;
  const isSilent = readsOutput !== undefined && visibleOutput(command) === '';
  return result.exit === 'nonzero' || isSilent ? noPowerMismatch(command) : undefined;
}

export function noPowerMismatch(command: TypedCommand): ResultMismatch {
  return {
    message: msg`[no-power-no-result] ${command.host} is powered off, so the command's result is unknown`,
    expected: msg`[answer-of-host] a response from ${command.host}`,
    actual: withOutput(msg`[no-answer] no answer`, command),
    hint: msg`[expect-power-event] Run the command on a host that is powered on, or write \`exit: any\` if it may be interrupted.`,
  };
}

/** Whether the step expects a failure, but the command only failed because it is not modelled. */
function failedOnlyAsUnmodelled(command: TypedCommand, result: ExpectedResult): boolean {
  const expectsFailure = result.exit !== undefined && result.exit !== 'any' && command.exit !== 0;
  return expectsFailure && command.refused.size > 0 && !expectsRefusalIn(result);
}

function refusalMismatch(command: TypedCommand): ResultMismatch {
  return {
    message: msg`[not-modelled-so] ${[...command.refused].join(', ')} is not modelled, so the exit status proves nothing`,
    expected: msg`[failure-real-software] a failure that the real software would also produce`,
    actual: withOutput(msg`[exit] exit ${command.exit}`, command),
    hint: msg`[use-command-modelled] Use a command that is modelled, or expect \`not modelled\` in its output.`,
  };
}

function compareExit(
  command: TypedCommand,
  result: ExpectedResult,
  defaultExit: ExitMatcher,
): ResultMismatch | undefined {
  const exit = result.exit ?? defaultExit;
  // The shell stops at the first line that fails, so that is the last one typed.
  const lastTyped = command.text.includes('\n')
    ? command.output.findLast(({ stream }) => stream === 'typed')
    : undefined;
  const [commandLine = ''] = (lastTyped ?? command).text.split('\n');
  const about = commandLine === '' ? msg`[failure-program] the program` : commandLine;
  const expected = msg`[exit] exit ${typeof exit === 'string' ? exit : exit.join(' or ')}`;

  if (command.exit !== undefined) {
    if (exitHolds(exit, command.exit)) return undefined;
    const actual = withOutput(msg`[exit] exit ${command.exit}`, command);
    return { message: msg`[ended] ${about} exited with status ${command.exit}`, expected, actual };
  }
  if (result.exit === undefined || result.exit === 'any') return undefined;

  const message = msg`[failure-not-ended] ${about} has not finished`;
  const waits = msg`[waits-for-keyboard] ${command.waits?.program ?? 'it'} is waiting for input`;
  return { at: result.at, message, expected, actual: withOutput(waits, command) };
}

function withOutput(firstLine: Text, command: TypedCommand): Text {
  return concat`${firstLine}${`\n${visibleOutput(command)}`.trimEnd()}`;
}

function exitHolds(exit: ExitMatcher, code: number): boolean {
  if (exit === 'any') return true;
  return exit === 'nonzero' ? code !== 0 : exit.includes(code);
}

export function mismatchFailure(
  command: TypedCommand,
  attempts: number,
  { message, at, ...texts }: ResultMismatch,
  looks?: Attempts,
): StepFailure {
  return new StepFailure(message, {
    ...texts,
    comparable: true,
    attempts,
    looks: looks?.summary,
    about: command.ended,
    // Tag a command that hit an unmodelled feature, so that its failure cannot satisfy the scenario's `fails`.
    ...(command.refused.size > 0 && { by: NOT_MODELLED_FAILURE }),
    ...(at && { at }),
  });
}

/** Builds the failure for a command whose result was as expected, but not inside its window. */
export function missedWindowFailure(
  command: TypedCommand,
  attempts: number,
  miss: Miss,
  window: Window,
): StepFailure {
  const after = (time: number) => formatPlainSeconds(time - window.start);
  const seen = { actual: visibleOutput(command), about: command.ended };

  if (miss.kind === 'early') {
    const message = msg`[so-after-sooner] it matched after ${after(miss.at)}, sooner than ${after(window.earliest)}`;
    return new StepFailure(message, seen);
  }
  const beganTooLate = command.startedAt > window.deadline;
  if (miss.kind === 'unobserved' && (miss.before <= window.deadline || beganTooLate)) {
    const hint = msg`[move-command-earlier] A command is observed only while its step runs. Move the step earlier, put it in \`parallel\`, or use a check.`;
    return new StepFailure(describeMiss(miss, window), { ...seen, hint });
  }

  return mismatchFailure(command, attempts, {
    message: msg`[came-too-late] it came too late`,
    expected: msg`[within] within ${after(window.deadline)}`,
    actual: term('later'),
  });
}

/** @param all the commands of all hosts of the step, of which `last` has finished last */
export function commandHandle(
  last: TypedCommand,
  all: readonly TypedCommand[] = [last],
  onOneHostRead?: OneHostListener,
): StepHandle {
  return {
    endedAt: last.endedAt,
    typedAt: Math.min(...all.map(({ startedAt }) => startedAt)),
    command: new CommandResults(all.map(hostResult), hostResult(last), onOneHostRead),
  };
}

function hostResult(command: TypedCommand): HostResult {
  return {
    host: command.host,
    stdout: visibleOutput(command, 'stdout'),
    stderr: visibleOutput(command, 'stderr'),
    output: visibleOutput(command),
    exit: command.exit ?? -1,
  };
}
