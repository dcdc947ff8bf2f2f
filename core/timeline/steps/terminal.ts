/** Implements `run`, `type` and `expect` in a named terminal. With `within`, waits for further output to match. */

import { msg } from '../../base/errors/message.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import type { CommandResult } from '../../result/step.ts';
import { commandResult, type TypedCommand } from '../actions/commands.ts';
import type { NamedTerminal } from '../actions/terminals.ts';
import {
  commandHandle,
  compareResult,
  mismatchFailure,
  missedWindowFailure,
  type ResultMismatch,
} from '../assertions/compare-result.ts';
import { observeGaps } from '../assertions/gaps.ts';
import { StepFailure } from '../failure-draft.ts';
import type { StepOutcome } from '../outcome.ts';
import { sourceOf } from '../random-labels.ts';
import { samplesWhileRunning } from '../temporal/attempts.ts';
import type { Sample } from '../temporal/signal.ts';
import { type Window, windowFrom, within } from '../temporal/within.ts';
import type { BoundNames } from '../view/names.ts';
import { untilSettled } from './hanging.ts';
import { Retries } from './retries.ts';
import { fillCommand } from './run.ts';
import type { RunningStep } from './step-context.ts';
import { heldAt, windowOf } from './within.ts';

export async function runInTerminal(running: RunningStep<'run'>): Promise<StepOutcome> {
  const { context, step } = running;
  const terminal = openTerminal(running, step.terminal!);
  const { waiting } = terminal;
  if (waiting !== undefined) {
    const message = msg`[waits-keyboard-terminal] \`${waiting}\` is waiting for input in the terminal \`${terminal.name}\``;
    throw new StepFailure(msg`[so-command-would] ${message}, so the command would go to it`, {
      kind: 'terminal',
      hint: msg`[write-type-type] Use \`type:\` to send a line to \`${waiting}\`, or end it first.`,
    });
  }

  const { text, options } = fillCommand(running);
  const typeCommand = () => context.commands.type(terminal.host, text, terminal.name, options);
  return typeAndCompare(running, terminal, typeCommand);
}

export async function runType(running: RunningStep<'type'>): Promise<StepOutcome> {
  const { context, step, scope } = running;
  const terminal = openTerminal(running, step.terminal);
  const { host, name, waiting } = terminal;
  const { commands } = context;

  const { input } = step;
  if (waiting === undefined && 'key' in input && input.key === '^C') {
    const message = msg`[nothing-runs-terminal] nothing runs in the terminal \`${name}\` that Ctrl-C could end`;
    throw new StepFailure(message, { kind: 'terminal' });
  }

  return typeAndCompare(running, terminal, () => {
    const line = 'line' in input ? expandPlaceholders(input.line, scope.names.text) : undefined;
    // At the prompt of a shell, Ctrl-D is equivalent to `exit`.
    if (waiting === undefined) return commands.type(host, line ?? 'exit', name);
    return commands.input(host, name, line === undefined ? input : { line });
  });
}

export async function runExpectScreen(running: RunningStep<'expect'>): Promise<StepOutcome> {
  const { context, step } = running;
  const { terminal: name, result } = step.screen!;
  const terminal = context.terminals.open.get(name);
  const command = terminal?.since;
  if (!command)
    throw new StepFailure(
      msg`[nothing-been-typed] nothing has been typed in the terminal \`${name}\` yet`,
    );

  const window = windowOf(running);
  const compare = (state: TypedCommand, names: BoundNames) =>
    compareResult(state, result, names, 'any');

  let time: number;
  try {
    time = await untilPrinted(
      running,
      command,
      compare,
      window,
      earlierSamples(running, command, compare, window),
    );
  } catch (error) {
    throw withCommands(error, [commandResult(command, 0)]);
  }

  return finish(running, terminal, command, commandResult(command, 0), time);
}

type Compare = (command: TypedCommand, names: BoundNames) => ResultMismatch | undefined;

async function typeAndCompare(
  running: RunningStep<'run' | 'type'>,
  terminal: NamedTerminal,
  typeCommand: () => TypedCommand,
): Promise<StepOutcome> {
  const { context, step, scope } = running;
  const window = windowOf(running);
  const retries = new Retries(context.timeline, window, step.within?.every ?? 0);
  const compare: Compare = (command, names) =>
    compareResult(command, step.result, names, step.verb === 'run' ? [0] : 'any');
  const previousCommand = terminal.since;

  const attempts: TypedCommand[] = [];
  for (;;) {
    const command = typeCommand();
    attempts.push(command);
    const retryCount = retries.count;

    let time: number | undefined;
    const result = () => commandResult(command, retryCount, previousCommand);
    try {
      await untilSettled(running, command, window);
      // Retry a command that has exited. If the program is still running, wait for more output instead.
      if (step.verb === 'type' || command.exit === undefined) {
        const samples = window ? samplesWhileRunning(command.startedAt, window) : [];
        time = await untilPrinted(running, command, compare, window, samples);
      } else if (!retries.isDone(command, compare(command, scope.names))) {
        await context.timeline.sleepUntil(retries.dueAt);
        continue;
      }
    } catch (error) {
      throw withCommands(error, [result()]);
    }

    for (const attempt of attempts) observeGaps(running, attempt, step.result);
    return finish(running, terminal, command, result(), time ?? command.endedAt);
  }
}

/** Returns whether the output matched between the opening of the window and the start of the step. */
function earlierSamples(
  { scope, step }: RunningStep<'expect'>,
  command: TypedCommand,
  compare: Compare,
  window: Window | undefined,
): Sample[] {
  if (!window || step.within?.since === undefined) return [];
  const { history } = command;
  const startIndex = history.findLastIndex(({ time }) => time <= window.start);
  return history.slice(Math.max(0, startIndex)).map(({ time, ...state }) => ({
    time,
    truth: !compare({ ...command, ...state }, scope.names),
  }));
}

/** Compares the result whenever new output arrives, and returns when it matched. @throws StepFailure */
async function untilPrinted(
  { context: { timeline }, scope }: RunningStep,
  command: TypedCommand,
  compare: Compare,
  limit: Window | undefined,
  earlier: readonly Sample[],
): Promise<number> {
  const window = limit ?? windowFrom(timeline.now);
  const samples = [...earlier];

  let mismatch: ResultMismatch | undefined;
  const decide = () => {
    mismatch = compare(command, scope.names);
    if (samples.at(-1)?.truth !== !mismatch) samples.push({ time: timeline.now, truth: !mismatch });
    const decision = within({ samples, until: timeline.now }, window);
    return decision.kind === 'undecided' ? undefined : decision;
  };

  const decision = (await timeline.until(decide, window.deadline)) ?? decide()!;
  if (decision.kind === 'held') return decision.at;
  if (mismatch && decision.kind !== 'early') throw mismatchFailure(command, 1, mismatch);
  throw missedWindowFailure(command, 1, decision, window);
}

function finish(
  running: RunningStep<'run' | 'type' | 'expect'>,
  terminal: NamedTerminal,
  command: TypedCommand,
  result: CommandResult,
  matchedAt: number,
): StepOutcome {
  const { context, step, scope } = running;
  const { lane } = context.timeline;
  // The step ends with the output that it waited for, which can come long after the prompt.
  const endedAt = Math.max(command.endedAt, lane.now - lane.lookahead);
  if (step.as !== undefined) scope.names.setHandle(step.as, { ...commandHandle(command), endedAt });
  terminal.settled(command);
  return { commands: [result], ...heldAt(running, matchedAt) };
}

function openTerminal({ context, step, scope }: RunningStep<'run' | 'type'>, name: string) {
  const hosts = () =>
    context.stepView(scope, context.randomLabels.of(step, scope.path)).hosts(step.host);
  // A terminal that was opened on the leader stays on that host.
  const staysOnHost = step.host?.kind === 'role' && step.host.quantifier === 'one';
  return context.terminals.at(name, staysOnHost ? undefined : sourceOf(step, scope.path), hosts);
}

function withCommands(error: unknown, commands: readonly CommandResult[]): unknown {
  if (error instanceof StepFailure) error.commands = commands;
  return error;
}
