/** Lets the watch type the command of a `run` again, after the step has passed. */

import { english, msg, type Text } from '../../base/errors/message.ts';
import { type CommandOptions, type TypedCommand, untilExitOrPrompt } from '../actions/commands.ts';
import { compareResult, type ResultMismatch } from '../assertions/compare-result.ts';
import type { RepeatableCommand, ResultChange } from '../outcome.ts';
import type { RunningStep } from './step-context.ts';

const MAX_SHOWN_LINES = 4;

interface TypedLine {
  readonly text: string;
  readonly options: CommandOptions;
}

/** Undefined if the step accepts any result. */
export function repeatableCommand(
  running: RunningStep<'run'>,
  line: TypedLine,
  passed: readonly TypedCommand[],
  mismatchedUs: number | undefined,
): RepeatableCommand | undefined {
  const { exit, stdout, stderr, output } = running.step.result;
  const checksOutput = (stdout ?? stderr ?? output) !== undefined;
  if (exit === 'any' && !checksOutput) return undefined;

  return {
    repeats: passed.map((original) => (patienceUs) => repeat(running, line, original, patienceUs)),
    statesResult: checksOutput || exit !== undefined,
    mismatchedUs,
  };
}

async function repeat(
  { context, step, scope }: RunningStep<'run'>,
  { text, options }: TypedLine,
  { host, id }: TypedCommand,
  patienceUs: number,
): Promise<ResultChange | undefined> {
  const { commands, timeline } = context;
  // As in a parallel branch, since a later step or another query may be using the terminal.
  const command = commands.typeFor({ ...scope, branches: [scope.path] }, host, text, {
    ...options,
    repeats: id,
  });
  await untilExitOrPrompt(timeline, command, timeline.now + patienceUs);
  if (command.exit === undefined)
    return { saw: msg`[repeat-not-finished] on ${host}, it did not finish`, isError: true };

  // The step has already judged how long the command takes, and bound its captures.
  const { took: _, ...expected } = step.result;
  const mismatch = compareResult(command, expected, { text: scope.names.text, bindCaptures() {} });
  if (!mismatch) return undefined;

  const expectsSuccess = expected.exit === undefined || String(expected.exit) === '0';
  return { saw: describe(mismatch, host), isError: expectsSuccess && command.exit !== 0 };
}

/** Shortens a long output by whole lines, since half of a secret would escape masking. */
function describe({ expected, actual, nearest, matched }: ResultMismatch, host: string): Text {
  const lines = english(matched ?? nearest ?? actual).split('\n');
  const shown = lines.length > MAX_SHOWN_LINES ? [...lines.slice(0, MAX_SHOWN_LINES), '…'] : lines;
  const seen = shown.join(' | ') || '""';
  return msg`[repeat-expected] on ${host}, expected ${expected}, but got: ${seen}`;
}
