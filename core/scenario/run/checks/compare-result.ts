/** Compares the output of a command with the expectation of a step. */

import { concat, msg, type Text, term } from '../../../errors/message.ts';
import { formatSeconds } from '../../../kernel/time.ts';
import { NOT_MODELLED } from '../../../machine/caveat.ts';
import { matcherToMessage, matchValue } from '../../../plugin/match.ts';
import type { Matcher } from '../../../plugin/matcher.ts';
import type { Span } from '../../../plugin/source.ts';
import { NOT_MODELLED_FAILURE } from '../../fails.ts';
import type { ExitMatcher, ExpectedResult, TimeLimit } from '../../step-parts.ts';
import { type TypedCommand, visibleOutput } from '../actions/commands.ts';
import { StepFailure } from '../outcome.ts';
import type { BoundNames, StepHandle } from '../view/names.ts';
import type { Attempts } from './attempts.ts';

export interface Mismatch {
  /** The location of the expectation; default: the step. */
  readonly at?: Span | undefined;
  readonly message: Text;
  readonly expected: Text;
  readonly actual: Text;
  readonly hint?: Text;
}

/** Returns how the command's result differs from `result`, if at all. `exit` is the default expected exit code. */
export function compareResult(
  command: TypedCommand,
  result: ExpectedResult,
  names: BoundNames,
  exit: ExitMatcher = [0],
): Mismatch | undefined {
  const wrong = compareExit(command, result, exit);
  if (wrong) return wrong;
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
        message: msg`[not-expected] ${what} is not as expected`,
        expected: matcherToMessage(matcher),
        actual: what === 'took' ? formatSeconds(took) : String(seen).trimEnd(),
      };
    }
  }
  if (failedOnlyAsUnmodelled(command, result)) return refusalMismatch(command);
  names.bindCaptures(captured);
  return undefined;
}

/** Whether the step expects a failure, but the command only failed because it is not modelled. */
function failedOnlyAsUnmodelled(command: TypedCommand, result: ExpectedResult): boolean {
  const expectsFailure = result.exit !== undefined && result.exit !== 'any' && command.exit !== 0;
  const texts = [result.stdout, result.stderr, result.output];
  return expectsFailure && command.refused.size > 0 && !texts.some(expectsRefusal);
}

function expectsRefusal(matcher: Matcher | undefined): boolean {
  const hasWords = (text: string) => text.includes(NOT_MODELLED);
  switch (matcher?.kind) {
    case 'text':
      return hasWords(matcher.text);
    case 'contains':
      return matcher.parts.some(hasWords);
    case 'matches':
      return hasWords(matcher.pattern);
    case 'lines':
      return [...(matcher.all ?? []), ...matcher.some].some(hasWords);
    case 'every':
      return matcher.matchers.some(expectsRefusal);
    default:
      return false;
  }
}

function refusalMismatch(command: TypedCommand): Mismatch {
  return {
    message: msg`[not-modelled-so] ${[...command.refused].join(', ')} is not modelled, so the exit code proves nothing`,
    expected: msg`[failure-real-software] a failure that the real software has too`,
    actual: withOutput(msg`[exit] exit ${command.exit}`, command),
    hint: msg`[use-command-modelled] Use a command that is modelled, or expect the words \`not modelled\` in its output.`,
  };
}

function compareExit(
  command: TypedCommand,
  result: ExpectedResult,
  otherwise: ExitMatcher,
): Mismatch | undefined {
  const exit = result.exit ?? otherwise;
  const [first = ''] = command.text.split('\n');
  const about = first === '' ? msg`[failure-program] the program` : first;
  const expected = msg`[exit] exit ${typeof exit === 'string' ? exit : exit.join(' or ')}`;
  if (command.exit !== undefined) {
    if (exitHolds(exit, command.exit)) return undefined;
    const actual = withOutput(msg`[exit] exit ${command.exit}`, command);
    return { message: msg`[ended] ${about} ended with ${command.exit}`, expected, actual };
  }
  if (result.exit === undefined || result.exit === 'any') return undefined;
  const message = msg`[failure-not-ended] ${about} has not ended`;
  const waits = msg`[waits-for-keyboard] ${command.waits?.program ?? 'it'} waits for the keyboard`;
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
  { message, at, ...texts }: Mismatch,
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

/** Builds the failure for a check that held at `time`, before the lower bound of `within`. */
export function tooSoonFailure(
  command: TypedCommand,
  time: number,
  start: number,
  within: TimeLimit,
): StepFailure {
  const after = formatSeconds(time - start);
  const message = msg`[so-after-sooner] it matched after ${after}, sooner than ${formatSeconds(within.min)}`;
  return new StepFailure(message, { actual: visibleOutput(command), about: command.ended });
}

export function tooLateMismatch(within: TimeLimit): Mismatch {
  const max = formatSeconds(within.max);
  return {
    message: msg`[came-too-late] it came too late`,
    expected: msg`[within] within ${max}`,
    actual: term('later'),
  };
}

export function commandHandle(command: TypedCommand): StepHandle {
  return {
    endedAt: command.endedAt,
    command: {
      stdout: visibleOutput(command, 'stdout'),
      stderr: visibleOutput(command, 'stderr'),
      output: visibleOutput(command),
      exit: command.exit ?? -1,
    },
  };
}
