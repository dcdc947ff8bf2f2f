/** Builds the `expected` and `saw` sections of a failure report from the failed check's own evidence. */

import {
  english,
  identityOf,
  messageAt,
  msg,
  type Text,
} from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { Violation } from '../../../core/plugin/matchers/world.ts';
import type { Failure, OtherFailure } from '../../../core/result/failure.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { entryTitle } from '../../../core/scenario/step-title.ts';
import { errorInOutput } from '../../diagnosis/error-text.ts';
import { isOfPluginInvariant } from '../../outcome.ts';
import { lineDiff } from '../../text/line-diff.ts';
import { formatTimestamp } from '../../text/units.ts';
import { formatHistory } from '../history.ts';
import type { FailureReport, ReportFact } from './fact.ts';

const DIFF_MARKS = { both: '  ', expected: '- ', actual: '+ ' } as const;
const DIFF_LEGEND = '- expected  + last saw';
/** How many operations of a history the short report shows. The last is the violation; those before it explain it. */
const LAST_OPERATIONS = 4;

export function checkFacts(
  failure: Failure,
  steps: readonly StepResult[],
): Pick<FailureReport, 'expected' | 'saw'> {
  const { expected, actual, comparable, otherFailures = [] } = failure;
  const more = [
    ...compact([attemptsFact(failure), historyFact(failure)]),
    ...otherFailures.map(otherFact),
  ];

  if (comparable && expected?.includes('\n') && actual?.includes('\n'))
    return { expected: [], saw: [diffFact(expected, actual), ...more] };

  const wanted = orNothing(messageAt(failure, 'expected'));
  // An expected exit status of 0 is only a detail: it is obvious, and the message has the actual status.
  const priority = wanted && identityOf(wanted) === 'exit(0)' ? 'detail' : 'essential';

  return {
    expected: wanted ? [{ kind: 'expected', priority, text: wanted }] : [],
    saw: compact([actualFact(failure, steps), ...more]),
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

function actualFact(failure: Failure, steps: readonly StepResult[]): ReportFact | undefined {
  const { expected, exit } = failure;
  const text = orNothing(messageAt(failure, seenField(failure)));
  // For a bug in code (exit code 3), `actual` holds only a host name, so omit it.
  if (text === undefined || (exit === 3 && expected === undefined)) return undefined;

  // The message of an invariant already has what it saw.
  const priority = isOfPluginInvariant(failure)
    ? 'detail'
    : listsBrokenDaemons(failure)
      ? 'low'
      : 'essential';
  const command = steps.findLast(({ path }) => path === failure.step)?.commands.at(-1);
  const isRunning = command !== undefined && command.exit === undefined;
  return { kind: 'actual', priority, text, gist: gistOfOutput(english(text), isRunning) };
}

/** Whether the violations only list several broken daemons, which the `now` section already shows with reasons. */
function listsBrokenDaemons({ violations = [], daemons }: Failure): boolean {
  const isListed = (one: Violation) =>
    one.kind === 'no-leader' ||
    (one.kind === 'daemon' &&
      daemons?.broken.some(({ host, role }) => host === one.host && role === one.role));
  return (
    violations.filter(({ kind }) => kind === 'daemon').length > 1 && violations.every(isListed)
  );
}

/**
 * Shortens command output to its first line, which has the exit status, plus the error or else the last line. A command
 * that is still running has not failed, so its output is not searched for an error.
 */
function gistOfOutput(output: string, isRunning: boolean): string | undefined {
  const [first = '', ...rest] = output.trimEnd().split('\n');
  const error = !isRunning && errorInOutput(rest.join('\n'), 0);
  if (error) return `${first}\n${error.message}`;
  return (isRunning || first.startsWith('exit ')) && rest.length > 0
    ? `${first}\n… ${rest.at(-1)}`
    : undefined;
}

function diffFact(expected: string, actual: string): ReportFact {
  const diff = lineDiff(expected, actual);
  const format = (lines: typeof diff) =>
    [DIFF_LEGEND, ...lines.map(({ side, text }) => DIFF_MARKS[side] + text)].join('\n');
  const gist = format(diff.filter(({ side }) => side !== 'both'));
  return { kind: 'diff', priority: 'essential', text: format(diff), gist };
}

function historyFact({ history }: Failure): ReportFact | undefined {
  if (!history) return undefined;
  const [heading, ...rows] = formatHistory(history);
  const gist = [heading, ...rows.slice(-LAST_OPERATIONS)].join('\n');
  return { kind: 'history', priority: 'essential', text: [heading, ...rows].join('\n'), gist };
}

function attemptsFact({ attempts, atMs, looks }: Failure): ReportFact | undefined {
  const about = { kind: 'attempts', priority: 'detail' } as const;
  if ((looks?.times ?? attempts) < 2) return undefined;
  if (!looks)
    return {
      ...about,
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
  return { ...about, text };
}

function otherFact(other: OtherFailure): ReportFact {
  const title = entryTitle({ ...other, subject: undefined });
  const seen = messageAt(other, 'actual') || messageAt(other, 'message');
  const text = msg`[report-also-fails] also fails: ${title}; last saw ${seen}`;
  const place = { file: other.at.file, line: other.at.line };
  return {
    kind: 'other-failure',
    priority: 'medium',
    text,
    gist: text.english.split('\n')[0],
    place,
  };
}
