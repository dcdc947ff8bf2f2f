/** Implements `run`, `type` and `expect` in a named terminal. With `within`, waits for further output to match. */

import { msg } from '../../../errors/message.ts';
import { expandPlaceholders } from '../../../plugin/placeholders.ts';
import type { Step } from '../../model.ts';
import type { CommandResult } from '../../result.ts';
import type { TimeLimit } from '../../step-parts.ts';
import { commandResult, type TypedCommand, untilExitOrPrompt } from '../actions/commands.ts';
import type { NamedTerminal } from '../actions/terminals.ts';
import {
  commandHandle,
  compareResult,
  type Mismatch,
  mismatchFailure,
  tooLateMismatch,
  tooSoonFailure,
} from '../checks/compare-result.ts';
import { StepFailure, type StepOutcome } from '../outcome.ts';
import { fillCommand } from './run.ts';
import type { RunningStep, StepContext } from './step-context.ts';
import { timeLimitStart } from './within.ts';

export async function runInTerminal(running: RunningStep<'run'>): Promise<StepOutcome> {
  const { context, step } = running;
  const terminal = openTerminal(running, step.terminal!);
  const { waiting } = terminal;
  if (waiting !== undefined) {
    const message = msg`[waits-keyboard-terminal] \`${waiting}\` waits for the keyboard in the terminal \`${terminal.name}\``;
    throw new StepFailure(msg`[so-command-would] ${message}, so the command would go to it`, {
      kind: 'terminal',
      hint: msg`[write-type-type] Write \`type:\` to type a line to \`${waiting}\`, or end it first.`,
    });
  }
  const { text, options } = fillCommand(running);
  const type = () => context.commands.type(terminal.host, text, terminal.name, options);
  return typeAndCompare(running, terminal, type);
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
  const { context, step, scope } = running;
  const { terminal: name, result } = step.screen!;
  const terminal = context.terminals.open.get(name);
  const command = terminal?.since;
  if (!command)
    throw new StepFailure(
      msg`[nothing-been-typed] nothing has been typed in the terminal \`${name}\` yet`,
    );
  const check = () => compareResult(command, result, scope.names, 'any');
  const wrong = await waitForMatch(context, command, check, step.within, timeLimitStart(running));
  const commands = [commandResult(command, 0)];
  if (wrong) throw withCommands(wrong(1), commands);
  terminal.settled(command);
  if (step.as !== undefined) scope.names.setHandle(step.as, commandHandle(command));
  return { commands };
}

async function typeAndCompare(
  running: RunningStep<'run' | 'type'>,
  terminal: NamedTerminal,
  type: () => TypedCommand,
): Promise<StepOutcome> {
  const { context, step, scope } = running;
  const { timeline } = context;
  const { within } = step;
  const start = timeLimitStart(running);
  const before = terminal.since;
  for (let attempts = 1; ; attempts++) {
    const command = type();
    await untilExitOrPrompt(timeline, command);
    // Retry a command that has exited. If the program is still running, wait for more output instead.
    const next = nextAttempt(step, command, timeline.now);
    const check = () =>
      compareResult(command, step.result, scope.names, step.verb === 'run' ? [0] : 'any');
    const limit = next === undefined ? within : undefined;
    const wrong = await waitForMatch(context, command, check, limit, start);
    const commands = [commandResult(command, attempts - 1, before)];
    if (!wrong) {
      if (within && command.endedAt - start < within.min && next !== undefined) {
        throw withCommands(tooSoonFailure(command, command.endedAt, start, within), commands);
      }
      if (within && command.endedAt - start > within.max && next !== undefined) {
        throw withCommands(mismatchFailure(command, attempts, tooLateMismatch(within)), commands);
      }
      if (step.as !== undefined) scope.names.setHandle(step.as, commandHandle(command));
      terminal.settled(command);
      return { commands };
    }
    if (next === undefined || next >= start + within!.max) {
      throw withCommands(wrong(attempts), commands);
    }
    await timeline.sleepUntil(next);
  }
}

/** Returns the time at which to retry a command that has exited, or undefined if it is not to be retried. */
function nextAttempt(step: Step<'run' | 'type'>, command: TypedCommand, now: number) {
  if (step.verb !== 'run' || !step.within || command.exit === undefined) return undefined;
  return Math.max(now, command.startedAt + step.within.every);
}

/** Compares the result whenever new output arrives. If it never matches, returns a function that builds the failure. */
async function waitForMatch(
  { timeline }: StepContext,
  command: TypedCommand,
  check: () => Mismatch | undefined,
  within: TimeLimit | undefined,
  start: number,
): Promise<((attempts: number) => StepFailure) | undefined> {
  let mismatch = check();
  if (within && mismatch) {
    const look = () => {
      mismatch = check();
      return mismatch ? undefined : true;
    };
    await timeline.until(look, start + within.max);
  } else if (within && timeline.now > start + within.max) mismatch = tooLateMismatch(within);
  const wrong = mismatch;
  if (wrong) return (attempts) => mismatchFailure(command, attempts, wrong);
  if (within && timeline.now - start < within.min) {
    return () => tooSoonFailure(command, timeline.now, start, within);
  }
  return undefined;
}

function openTerminal({ context, step, scope }: RunningStep<'run' | 'type'>, name: string) {
  return context.terminals.at(name, () => context.world(scope, scope.path).hosts(step.host));
}

function withCommands(failure: StepFailure, commands: readonly CommandResult[]): StepFailure {
  failure.commands = commands;
  return failure;
}
