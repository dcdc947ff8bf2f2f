/** The colon commands that the shell handles without involving the run. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import type { PauseState } from '../../../core/runner/modes/interactive-client.ts';
import type { Style } from '../../../report/text/style.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import type { MemberCommands, ShellAction } from './colon-command.ts';
import { commandUnavailableError } from './colon-command.ts';
import { FAULT_COMMANDS } from './colon-faults.ts';
import { formatHelp } from './format.ts';
import type { TypedStep, TypedStepData } from './plain-step.ts';
import type { ShellIO } from './shell-io.ts';
import type { TroubleHints } from './trouble-hints.ts';

export interface ExerciseHooks {
  task(): readonly string[];
  hint(): readonly string[];
  check(steps: readonly TypedStepData[]): Promise<readonly string[]>;
}

export interface LocalCommandOptions {
  readonly style: Style;
  readonly io: Pick<ShellIO, 'history'>;
  readonly exercise?: ExerciseHooks | undefined;
  /** Provides hints for known error messages. Undefined in an exercise, where they would reveal the answer. */
  readonly hints?: TroubleHints | undefined;
  /** Set if the cluster has real members. Time then passes at the prompt, and no step can be undone. */
  readonly members?: MemberCommands | undefined;
  /** Describes where in the scenario file the run is paused. */
  readonly describe?: (place: PauseState) => readonly Text[];
  /** Writes the steps to a file and returns a confirmation. @throws QuorateError */
  readonly save: (
    path: string,
    overwrite: boolean,
    steps: readonly TypedStep[],
  ) => readonly string[];
}

const NOT_IN_EXERCISES = ['let', 'step', ...FAULT_COMMANDS.map(({ name }) => name)];

/** Runs a shell-local command and returns its output. Returns no lines for other commands. @throws QuorateError */
export function runLocalCommand(
  action: ShellAction,
  place: PauseState,
  steps: readonly TypedStep[],
  { style, describe, save, io, exercise, hints, members }: LocalCommandOptions,
): readonly Text[] {
  switch (action.kind) {
    case 'save':
      return save(action.path, action.overwrite, steps);
    case 'hint':
    case 'task':
    case 'check':
      if (exercise) return action.kind === 'check' ? [] : exercise[action.kind]();
      if (hints && action.kind === 'hint') return hints.explain();
      throw commandUnavailableError(action.kind, msg`[not-exercise] this is not an exercise`);
    case 'history':
      return io.history.map((line, at) => `${String(at + 1).padStart(5)}  ${line}`);
    case 'help': {
      const context = {
        inFile: place.why !== 'end' && !exercise,
        hasMembers: members !== undefined,
      };
      return formatHelp(context, style, exercise ? NOT_IN_EXERCISES : members ? ['undo'] : []);
    }
    case 'time':
      if (members) return [`${formatTimestamp(place.timeMs)} s had passed at the last prompt`];
      return [
        msg`[virtual-time-time] ${formatTimestamp(place.timeMs)} s of virtual time; time stops while you type`,
      ];
    case 'steps':
      return describe?.(place) ?? [];
    default:
      return [];
  }
}
