/**
 * Predicts that a command will wait for keyboard input, so that it can start in its own terminal.
 * Without the prediction, the shell finds out by running the command, and must then replay the whole run.
 */

import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { TypedStepData } from '../shell/plain-step.ts';

/** Matches commands that change the shell's environment. After one, a new terminal may resolve programs differently. */
const CHANGES_THE_SHELL = /PATH|_HOME=|profile|bashrc|alias|export|unset|source|\(\)|function/;

export function willPrompt(
  { run, terminal }: TypedStepData,
  earlier: readonly TypedStepData[],
  { scenario, registry }: { readonly scenario: ScenarioModel; readonly registry: Registry },
): boolean {
  if (terminal !== undefined || typeof run !== 'string') return false;
  const [name = '', ...args] = run.trim().split(/[ \t]+/);
  const repl = registry.commands.get(name)?.definition.repl;
  if (!repl?.opensWith?.test(args.join(' '))) return false;
  return !CHANGES_THE_SHELL.test(JSON.stringify([scenario.timeline, earlier]));
}
