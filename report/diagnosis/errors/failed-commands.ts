/** Finds the failures of the user's commands that no step expected and no script handled. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { SECRET_MASK } from '../../../core/base/util/secret-names.ts';
import { testMatcher } from '../../../core/plugin/matchers/match.ts';
import type { UnexpectedFailure } from '../../../core/result/failure-facts.ts';
import type { CommandResult, StepResult } from '../../../core/result/step.ts';
import type { Step } from '../../../core/scenario/model.ts';
import type { ExpectedResult } from '../../../core/scenario/step-parts.ts';
import type { CommandFailure } from '../../../core/simulator/host/records/failed-commands.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import { printedBy } from '../causes/symptoms.ts';
import type { FailureContext } from '../context.ts';
import { ownerOf } from '../now/endings.ts';
import { ABOUT_SECRETS } from '../timeline/step-input.ts';
import { errorInOutput, shortened } from './error-text.ts';

const MAX_FAILURES = 20;
const MAX_ERROR_LENGTH = 400;
/** The lines of `set -x`. */
const SHELL_TRACE = /^\++ .*/gm;

interface OwnedFailure extends CommandFailure {
  readonly host: string;
  readonly path: string;
  readonly step: Step;
  readonly error: string | undefined;
}

/**
 * Oldest first. One error can be recorded several times as it travels outwards, as by a remote command and then by its
 * `ssh`. The first record says where it arose, and the last whether the script handled it.
 */
export function unexpectedFailures(context: FailureContext): UnexpectedFailure[] {
  const results = new Map(context.timelineRun.steps.map((result) => [result.path, result]));
  const failures = ownedFailures(context).filter(
    (failure) => !isExpected(failure, results.get(failure.path)),
  );
  const unhandled = groupBy(failures, ({ path, error, command }) => `${path} ${error ?? command}`)
    .filter((alike) => !alike.at(-1)!.isHandled)
    .flatMap((alike) => alike.filter(({ command }) => command === alike[0]!.command));

  const recorded = groupBy(
    unhandled,
    ({ step: { at }, command }) => `${at.file}:${at.line} ${command}`,
  )
    .slice(0, MAX_FAILURES)
    .map((alike) => {
      const { time, path, step, command, exitCode, error, isInBackground } = alike[0]!;
      return {
        timeMs: time / 1_000,
        hosts: unique(alike.map(({ host }) => host)),
        step: path,
        place: { file: step.at.file, line: step.at.line },
        command,
        ...(exitCode !== null && { exitCode }),
        ...(error !== undefined && { error }),
        isInBackground,
        count: alike.length,
      };
    });

  const hasFailedStep = recorded.some(({ step }) => step === context.draft.step);
  return hasFailedStep
    ? recorded
    : [...recorded, ...errorsOfFailedStep(results.get(context.draft.step ?? ''))];
}

/** A command can print an error and exit with 0, as `hdfs fsck` does. A check of its stdout would not show why it failed. */
function errorsOfFailedStep(result: StepResult | undefined): UnexpectedFailure[] {
  const command = result?.commands.at(-1);
  if (!result || result.setup || command?.exit !== 0) return [];

  const { path: step, file, line } = result;
  const { host, text, endMs: timeMs, output } = command;
  const hasStdout = output.some(({ stream }) => stream === 'stdout');
  const error = errorInOutput(printedBy(command), 0)?.message;
  if (hasStdout || error === undefined) return [];

  return [
    {
      timeMs,
      hosts: [host],
      step,
      place: { file, line },
      command: text,
      exitCode: 0,
      error,
      isInBackground: false,
      count: 1,
    },
  ];
}

function ownedFailures({
  hostRecords: { usage, traceIndex, end },
}: FailureContext): OwnedFailure[] {
  const { cluster, stepAt } = traceIndex.sources;

  const owned = [...usage.audits].flatMap(([lane, { failures }]) =>
    failures.flatMap((failure) => {
      const { pid, time, exitCode, isInBackground } = failure;
      const start = traceIndex.startOf(lane, pid);
      // A tool in the foreground may read its operations from later steps.
      const readsInput = exitCode === null && !isInBackground;
      const path = start && time <= end && ownerOf(start, time, traceIndex, readsInput).path;
      if (!path) return [];

      const error = errorOfRecord(failure, start.data.program === 'bash');
      const host = hostOfLane(cluster.hosts, lane)!.name;
      return { ...failure, host, path, step: stepAt(path)!, error };
    }),
  );
  return owned.sort((a, b) => a.time - b.time);
}

/** A tool begins with its error, and may go on with its usage. A script's last error is the one that has ended it. */
function errorOfRecord(
  { exitCode, output }: CommandFailure,
  isOfShell: boolean,
): string | undefined {
  if (exitCode === null) return shortened(output.trim().split('\n')[0]!);

  const error = errorInOutput(output.replace(SHELL_TRACE, ''), 0, MAX_ERROR_LENGTH);
  if (!error) return undefined;
  if (error.message.includes('Exception')) return error.message;

  const line = isOfShell ? error.message : shortened(error.text.split('\n')[0]!, MAX_ERROR_LENGTH);
  // A script's own message may quote any variable, and was perhaps meant for a log. `sudo` and `ssh` pass it on.
  return ABOUT_SECRETS.test(line) ? SECRET_MASK : line;
}

/** Whether the step has retried the command, allows its status, or expects its error. */
function isExpected(failure: OwnedFailure, result: StepResult | undefined): boolean {
  const { step, time, exitCode, output, isInBackground } = failure;
  const commands = result?.commands ?? [];
  const isEarlierAttempt = commands.every(
    ({ attempts, startMs }) => attempts > 0 && time < Math.round(startMs * 1_000),
  );
  if (result?.setup || (commands.length > 0 && isEarlierAttempt)) return true;
  if (!result?.passed || isInBackground) return false;

  // A transcript holds all of its output.
  if (step.verb !== 'run' && step.verb !== 'type') return true;
  if (commands.some(({ exit }) => exit && (exitCode === null || exit === exitCode))) return true;
  return commands.some((command) => reliesOn(output.trim(), command, step.result));
}

/** Whether an expectation that the command has met would not have been met without this text. */
function reliesOn(text: string, { output }: CommandResult, expected: ExpectedResult): boolean {
  return (['stdout', 'stderr', 'output'] as const).some((name) => {
    const matcher = expected[name];
    const printed = output
      .filter(({ stream }) => (name === 'output' ? stream !== 'typed' : stream === name))
      .map((part) => part.text)
      .join('');
    // The values of placeholders are no longer known, and count as empty.
    const matches = (seen: string) => matcher && testMatcher(matcher, seen, () => '');
    return printed.includes(text) && matches(printed) && !matches(printed.replaceAll(text, ''));
  });
}
