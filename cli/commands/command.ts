/**
 * The interface of a subcommand: a function that registers it with the program. To add one, create a
 * folder here and list it in `index.ts`. Its `command.ts` declares the flags, and imports `action.ts`
 * lazily to keep start-up fast.
 */

import { type Command, Option } from 'commander';

/** The configuration file in effect. */
export interface AppliedConfig {
  readonly file: string;
  /** Option (or `paths`) -> location of its value, as `quorate.config.yaml:3`. */
  readonly places: ReadonlyMap<string, string>;
}

/** Takes the arguments, the flags, the command and any {@link AppliedConfig}. Returns the exit code. */
type Action = (...parameters: never[]) => Promise<number>;

/** Creates an action handler for Commander, which imports the action only when it runs. */
export type LazyAction = (load: () => Promise<Action>) => () => Promise<void>;

export type AddCommand = (program: Command, lazy: LazyAction) => Command;

export interface SharedFlags {
  readonly color?: boolean;
}

export function addSharedFlags(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--config <file>',
        'the configuration file (default: the nearest one in this or a parent directory)',
      ).env('QUORATE_CONFIG'),
    )
    .option('--no-config', 'do not read a configuration file')
    .option('--color', 'always use colours')
    .option('--no-color', 'never use colours');
}
