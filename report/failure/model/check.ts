/** Builds the `expected` and `saw` sections of a failure report from the failed check's own evidence. */

import {
  english,
  identityOf,
  messageAt,
  msg,
  type Text,
} from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { Failure, OtherFailure } from '../../../core/result/failure.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { entryTitle } from '../../../core/scenario/step-title.ts';
import { errorInOutput } from '../../diagnosis/errors/error-text.ts';
import { isDefect } from '../../diagnosis/failure-kinds.ts';
import { eventsOfCheck } from '../../diagnosis/failure-queries.ts';
import { isOfPluginInvariant } from '../../outcome.ts';
import { lineDiff } from '../../text/line-diff.ts';
import { formatTimestamp } from '../../text/units.ts';
import { formatHistory } from '../history.ts';
import type { FailureReport, ReportFact } from './fact.ts';
import { eventFact } from './wording.ts';

const DIFF_MARKS = { both: '  ', expected: '- ', actual: '+ ' } as const;
const DIFF_LEGEND = '- expected  + last saw';
/** How many operations of a history the short report shows. The last is the violation; those before it explain it. */
const LAST_OPERATIONS = 4;
/** A result may be followed by a count, a duration and a prompt. */
const LAST_LINES = 4;

export function checkFacts(
  failure: Failure,
  steps: readonly StepResult[],
): Pick<FailureReport, 'expected' | 'saw'> {
  const { expected, actual, comparable, otherFailures = [] } = failure;
  const furtherFacts = compact([
    ...eventsOfCheck(failure).map((link) => eventFact(link)),
    attemptsFact(failure),
    historyFact(failure),
    ...otherFailures.flatMap((other) => [
      otherFact(other),
      ...(other.checkEvents ?? []).map((link) => eventFact(link)),
    ]),
  ]);

  if (comparable && expected?.includes('\n') && actual?.includes('\n'))
    return { expected: [], saw: [diffFact(expected, actual), ...furtherFacts] };

  return {
    expected: compact([expectedFact(failure)]),
    saw: compact([actualFact(failure, steps), ...furtherFacts]),
  };
}

/** The field that reports show as the actual result. */
export function seenField({ matched, nearest }: Pick<Failure, 'matched' | 'nearest'>) {
  if (matched !== undefined) return 'matched';
  return nearest === undefined ? 'actual' : 'nearest';
}

function orNothing(text: Text | undefined): Text | undefined {
  return text === '' ? msg`[report-nothing] (nothing)` : text;
}

function expectedFact(failure: Failure): ReportFact | undefined {
  const text = orNothing(messageAt(failure, 'expected'));
  if (!text) return undefined;

  // An expected exit status of 0 is obvious, and the message has the actual status.
  const isObvious = identityOf(text) === 'exit(0)';
  return { kind: 'expected', isDetail: isObvious, text };
}

function actualFact(failure: Failure, steps: readonly StepResult[]): ReportFact | undefined {
  const text = orNothing(messageAt(failure, seenField(failure)));
  const isOnlyHostName = isDefect(failure) && failure.expected === undefined;
  if (text === undefined || isOnlyHostName) return undefined;

  const command = steps.findLast(({ path }) => path === failure.step)?.commands.at(-1);
  const isRunning = command !== undefined && command.exit === undefined;
  const gist = gistOfOutput(english(text), isRunning);
  // The message of an invariant already has what it saw.
  return { kind: 'actual', isDetail: isOfPluginInvariant(failure), text, gist };
}

/**
 * Shortens command output to its first line, which has the exit status, plus the error or else the last lines. A command
 * that is still running has not failed, so its output is not searched for an error.
 */
function gistOfOutput(output: string, isRunning: boolean): string | undefined {
  const [first = '', ...rest] = output.trimEnd().split('\n');
  const error = !isRunning && errorInOutput(rest.join('\n'), 0);
  if (error) return `${first}\n${error.message}`;
  const isCommandOutput = isRunning || first.startsWith('exit ');
  const end = rest.filter((line) => line.trim() !== '').slice(isRunning ? -1 : -LAST_LINES);
  return isCommandOutput && end.length > 0 ? `${first}\n… ${end.join('\n')}` : undefined;
}

function diffFact(expected: string, actual: string): ReportFact {
  const diff = lineDiff(expected, actual);
  const format = (lines: typeof diff) =>
    [DIFF_LEGEND, ...lines.map(({ side, text }) => DIFF_MARKS[side] + text)].join('\n');
  const gist = format(diff.filter(({ side }) => side !== 'both'));
  return { kind: 'diff', text: format(diff), gist };
}

function historyFact({ history }: Failure): ReportFact | undefined {
  if (!history) return undefined;
  const [heading, ...rows] = formatHistory(history);
  const gist = [heading, ...rows.slice(-LAST_OPERATIONS)].join('\n');
  return { kind: 'history', text: [heading, ...rows].join('\n'), gist };
}

function attemptsFact({ attempts, atMs, looks }: Failure): ReportFact | undefined {
  const commonFields = { kind: 'attempts', isDetail: true } as const;
  if ((looks?.times ?? attempts) < 2) return undefined;
  if (!looks)
    return {
      ...commonFields,
      text: msg`[report-attempts] checked ${attempts} times, last at ${formatTimestamp(atMs)} s`,
    };

  const [first, last] = [looks.firstMs, looks.lastMs].map(formatTimestamp);
  const result = looks.same
    ? msg`[report-same-result] always with the same result`
    : msg`[report-varying-results] with varying results`;
  const text =
    looks.how === 'typed'
      ? msg`[report-typed] typed ${looks.times} times from ${first} s to ${last} s, ${result}`
      : msg`[report-checked] checked ${looks.times} times from ${first} s to ${last} s, ${result}`;
  return { ...commonFields, text };
}

function otherFact(other: OtherFailure): ReportFact {
  const title = entryTitle({ ...other, subject: undefined });
  const seen = messageAt(other, 'actual') || messageAt(other, 'message');
  const text = msg`[report-also-fails] also fails: ${title}; last saw ${seen}`;
  const place = { file: other.at.file, line: other.at.line };
  return {
    kind: 'other-failure',
    text,
    gist: text.english.split('\n')[0],
    place,
  };
}
