/** The interface of a colon command such as `:kill`: its name, usage and parser. */

import type { Facts, Text } from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { ErrorCode } from '../../../core/base/errors/table.ts';
import type { PluginNames } from '../../../core/plugin/loading/plugin-names.ts';
import { problem } from '../../../core/plugin/values/problem.ts';
import type {
  InteractiveRequest,
  PauseState,
} from '../../../core/runner/modes/interactive-client.ts';
import { syntheticSpan } from '../../../core/scenario/load/plain.ts';
import type { TypedStepData } from './plain-step.ts';
import { InputError, TYPED_FILE_NAME } from './plain-step.ts';

export interface ColonContext {
  readonly hosts: readonly string[];
  readonly place: PauseState;
  readonly words: PluginNames;
  readonly steps: readonly TypedStepData[];
  readonly inFile: boolean;
  readonly isExercise?: boolean;
}

export type ShellAction =
  | { readonly kind: 'step'; readonly step: TypedStepData }
  | {
      readonly kind: 'request';
      readonly request: Exclude<InteractiveRequest, { kind: 'step' | 'leave' }>;
    }
  | { readonly kind: 'host'; readonly host: string }
  | { readonly kind: 'terminal'; readonly name: string }
  | { readonly kind: 'save'; readonly path: string; readonly overwrite: boolean }
  | { readonly kind: 'edit'; readonly editor: string; readonly path: string }
  /** An interactive login such as `ssh m2`. The command in `line` runs first, to check that the login works. */
  | { readonly kind: 'login'; readonly host: string; readonly line: string }
  | { readonly kind: 'undo' | 'help' | 'hint' | 'quit' | 'time' | 'steps' }
  | { readonly kind: 'exit' | 'clear' | 'history' | 'task' | 'check' };

export interface ColonCommand {
  readonly name: string;
  readonly usage: string;
  readonly about: Text;
  /** Only available while a scenario file is running. */
  readonly inFile?: boolean;
  /** The error message to show if the command is typed without arguments. */
  readonly needs?: Text;
  /** @throws QuorateError, InputError */
  read(argument: string, context: ColonContext): ShellAction;
}

export function throwUsage({ name, usage }: ColonCommand, why: Text): never {
  throw new QuorateError('shell/usage', { word: name, why, usage });
}

/** The error for a command that is not available in the current state. */
export function commandUnavailableError(word: string, why: Text): QuorateError {
  return new QuorateError('shell/not-now', { word, why });
}

/** The error for an unknown word in a typed line. */
export function unknownWordError(
  code: ErrorCode,
  facts: Facts,
  hint: Text | undefined,
): InputError {
  return new InputError([problem(code, facts, syntheticSpan(TYPED_FILE_NAME), hint)]);
}
