/** The interface of a colon command such as `:kill`: its name, usage and parser. */

import { type Facts, msg, type Text } from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { ErrorCode } from '../../../core/base/errors/table.ts';
import type { PluginNames } from '../../../core/plugin/loading/plugin-names.ts';
import { findHostByName } from '../../../core/plugin/values/names.ts';
import { formatList, problem } from '../../../core/plugin/values/problem.ts';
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
  /** Whether the cluster has real members. */
  readonly hasMembers?: boolean;
}

export type MemberAction =
  | {
      readonly kind: 'logs';
      /** Undefined for the current host. */
      readonly host: string | undefined;
      readonly count: number;
      readonly follows: boolean;
    }
  | { readonly kind: 'exec'; readonly host: string; readonly line: string };

/** Carries out the commands that only real members have. */
export interface MemberCommands {
  /** Returns an exit status. @throws QuorateError */
  run(action: MemberAction, currentHost: string): Promise<number>;
  /** Returns whether there was a command to interrupt. */
  interrupt(): boolean;
}

export type ShellAction =
  | MemberAction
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
  /** Only available in a cluster with real members. */
  readonly needsMembers?: boolean;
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

export function isAvailable(
  command: ColonCommand,
  { inFile, hasMembers = false }: Pick<ColonContext, 'inFile' | 'hasMembers'>,
): boolean {
  return (inFile || !command.inFile) && (hasMembers || !command.needsMembers);
}

export function resolveHost(name: string, { hosts }: ColonContext): string {
  const host = findHostByName(name, hosts);
  if (host !== undefined) return host;
  const hint = msg`[hosts] the hosts are ${formatList(hosts)}`;
  throw unknownWordError('language/unknown-host', { text: name }, hint);
}

/** The error for an unknown word in a typed line. */
export function unknownWordError(
  code: ErrorCode,
  facts: Facts,
  hint: Text | undefined,
): InputError {
  return new InputError([problem(code, facts, syntheticSpan(TYPED_FILE_NAME), hint)]);
}
