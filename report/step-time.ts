/** Chooses the timestamp shown next to a step, for both the terminal and the browser page. */

import type { CommandResult, StepResult } from '../core/result/step.ts';

/** When the command was typed. A step that only awaits the output of a named terminal has the time of its end. */
export function commandTimeMs(command: CommandResult, step: StepResult): number {
  const isTyped = command.output.some(({ stream }) => stream === 'typed');
  return isTyped || command.terminal === undefined ? command.startMs : step.endMs;
}

/** The time of the step's first command, or else the time at which it was done. */
export function stepTimeMs(step: StepResult): number {
  const [command] = step.commands;
  return command ? commandTimeMs(command, step) : step.endMs;
}
