/**
 * `transcript`: types the commands of a pasted session and compares the output, but not exit codes.
 * If a program waits for input, the transcript's text after the program's prompt is sent as that input.
 */

import { msg } from '../../base/errors/message.ts';
import { matchText, trimmedLines } from '../../plugin/matchers/pattern.ts';
import { firstDifference, updateExpectedScreen } from '../../plugin/matchers/screen-text.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import type { CommandResult } from '../../result/step.ts';
import type { PastedCommand, PastedLine } from '../../scenario/verbs/transcript.ts';
import { commandResult, type TypedCommand, visibleOutput } from '../actions/commands.ts';
import { mismatchFailure, noPowerMismatch } from '../assertions/compare-result.ts';
import { observeGaps } from '../assertions/gaps.ts';
import { StepFailure } from '../failure-draft.ts';
import type { StepOutcome } from '../outcome.ts';
import { untilSettled } from './hanging.ts';
import type { RunningStep } from './step-context.ts';

const DIRECTORY_IN_PROMPT = /:(\S*?)[#$] $/;

export async function runTranscript(running: RunningStep<'transcript'>): Promise<StepOutcome> {
  const commands: CommandResult[] = [];
  const run: TranscriptRun = { ...running, commands };
  try {
    for (const pasted of running.step.commands)
      if (pasted.text !== '') await runPasted(pasted, run);
  } catch (error) {
    if (error instanceof StepFailure) error.commands = commands;
    throw error;
  }
  return { commands };
}

interface TranscriptRun extends RunningStep<'transcript'> {
  readonly commands: CommandResult[];
}

interface TypedLine {
  readonly command: TypedCommand;
  readonly at: PastedLine['at'];
}

/**
 * Types one command, and walks through its pasted output. Whenever the program waits, the next pasted line that starts
 * with its prompt splits what is left: the lines before it are the expected output so far, and the rest of that line is
 * typed as input.
 */
async function runPasted(pasted: PastedCommand, run: TranscriptRun): Promise<void> {
  const { commands } = run.context;
  const { host } = pasted;
  const text = expandPlaceholders(pasted.text, run.scope.names.text);
  const commandLine = { command: commands.typeFor(run.scope, host, text), at: pasted.typedUntil };
  const { terminal } = commandLine.command;

  let typed: TypedLine = commandLine;
  let remainingLines = pasted.output;
  for (;;) {
    await settleAndRecord(typed.command, run);
    if (typed === commandLine) checkStepDirectory(pasted, commandLine.command);
    const { waits } = typed.command;
    if (typed.command.exit !== undefined || !waits) break;

    const prompt = waits.prompt.trimEnd();
    const promptIndex =
      prompt === '' ? -1 : remainingLines.findIndex((line) => line.text.startsWith(prompt));
    if (promptIndex < 0) throw inputWaitFailure(typed, waits.program, waits.prompt);

    checkOutput(typed, remainingLines.slice(0, promptIndex), run);
    const { text: line, at } = remainingLines[promptIndex]!;
    const answer = expandPlaceholders(line.slice(prompt.length).trim(), run.scope.names.text);
    typed = { command: commands.input(host, terminal, { line: answer }), at };
    remainingLines = remainingLines.slice(promptIndex + 1);
  }
  checkOutput(typed, remainingLines, run);
}

async function settleAndRecord(command: TypedCommand, run: TranscriptRun): Promise<void> {
  try {
    await untilSettled(run, command);
  } finally {
    run.commands.push(commandResult(command, 0));
  }
  if (command.lostPower && visibleOutput(command) === '')
    throw mismatchFailure(command, 1, noPowerMismatch(command));
}

function checkOutput(
  { command, at }: TypedLine,
  pasted: readonly PastedLine[],
  run: TranscriptRun,
): void {
  const { context, step, scope } = run;
  const expected = pasted.map(({ text }) => text);
  const actualOutput = visibleOutput(command);
  const captures = matchText(expected.join('\n'), actualOutput, scope.names.text);
  if (captures) {
    const output = { kind: 'text', text: expected.join('\n') } as const;
    observeGaps(run, command, { output, exit: undefined, at: undefined });
    return scope.names.bindCaptures(captures);
  }

  if (context.commands.rewrites && step.rewritable) {
    const after = updatedLines(expected, actualOutput, run);
    const { file, line, column } = at;
    context.commands.rewrites.push({ file, line, indent: column - 1, before: expected, after });
    const updatedCaptures = matchText(after.join('\n'), actualOutput, scope.names.text);
    return scope.names.bindCaptures(updatedCaptures ?? {});
  }

  const mismatchIndex = firstDifference(expected, actualOutput, scope.names.text) ?? 0;
  const [title = ''] = command.text.split('\n');
  const location = pasted[Math.min(mismatchIndex, pasted.length - 1)]?.at ?? at;
  const message = msg`[screen-not-pasted] the output of \`${title}\` on ${command.host} does not match the transcript`;

  throw new StepFailure(message, {
    at: location,
    expected: expected.join('\n').trimEnd(),
    actual: actualOutput.trimEnd(),
    comparable: true,
    about: command.ended,
    hint: step.rewritable
      ? msg`[change-block-quorate] Update the block, or run \`quorate run -u\` to replace it with the actual output.`
      : msg`[change-text-below] Update the text. In a \`|\` block, \`quorate run -u\` replaces it with the actual output.`,
  });
}

/** Rewrites the expected lines to match the output. Keeps the blank lines before the next prompt. */
function updatedLines(expected: string[], output: string, { scope }: TranscriptRun): string[] {
  const blankLineCount = expected.length - trimmedLines(expected.join('\n')).length;
  const outputLines = updateExpectedScreen(expected, output, scope.names.text);
  return [...outputLines, ...Array<string>(blankLineCount).fill('')];
}

/** Checks that the pasted prompt shows the shell's current directory, since commands may depend on it. */
function checkStepDirectory(pasted: PastedCommand, { output, host }: TypedCommand): void {
  const part = output.find(({ stream }) => stream === 'typed');
  const prompt = part?.stream === 'typed' ? part.prompt : '';
  const real = DIRECTORY_IN_PROMPT.exec(prompt)?.[1];
  const { directory } = pasted;
  if (real === undefined || directory === '' || isSameDirectory(directory, real)) return;
  const message = msg`[prompt-stands-but] the prompt shows ${directory}, but the shell of ${host} is in ${real}`;
  const hint = msg`[go-first-cd] Change to that directory first, with \`cd ${directory}\`.`;
  throw new StepFailure(message, { at: pasted.at, expected: directory, actual: real, hint });
}

/** Whether a pasted prompt's directory (`~`, a path, or just a base name) matches the shell's actual directory. */
function isSameDirectory(pasted: string, real: string): boolean {
  const absolutePath = real.replace(/^~/, '/root');
  if (pasted.startsWith('~') || pasted.startsWith('/')) {
    return pasted.replace(/^~/, '/root').replace(/(.)\/$/, '$1') === absolutePath;
  }
  return absolutePath.split('/').at(-1) === pasted;
}

function inputWaitFailure(
  { command, at }: TypedLine,
  program: string,
  prompt: string,
): StepFailure {
  const behind = prompt.trim() === '' ? '' : msg`[behind] , behind \`${prompt.trim()}\``;
  const message = msg`[waits-keyboard-nothing] \`${program}\` is waiting for input${behind}, but the transcript provides none`;

  return new StepFailure(message, {
    kind: 'terminal',
    at,
    actual: visibleOutput(command).trimEnd(),
    about: command.ended,
    hint: msg`[paste-what-typed] Include its input in the transcript, up to the point where it exits.`,
  });
}
