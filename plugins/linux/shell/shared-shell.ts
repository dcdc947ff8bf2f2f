/**
 * The shell of a terminal, as its overlapping commands share it. A command that is typed while the shell is busy
 * gets a process of its own, for its streams and Ctrl-C, but works on the same state.
 */

import {
  changeLaunchContext,
  type LaunchContext,
  launchContextOf,
} from '../../../core/plugin/internal.ts';
import { type BranchAssignments, BranchCommand, type BranchPlace } from './overwrites.ts';
import type { Shell } from './shell.ts';
import { Variables } from './variables.ts';

/** What stays with a command while it runs. Later commands start from its changes. */
type Settings = Pick<Variables, 'exportsAll'> &
  Pick<LaunchContext, 'umask' | 'limits'> &
  Pick<
    Shell,
    | 'positional'
    | 'lastBackgroundPid'
    | 'exitsOnError'
    | 'options'
    | 'traps'
    | 'status'
    | 'directoryStack'
  >;

export class SharedShell {
  private directory: string;
  private settings: Settings;
  /** The running commands that have not chosen a directory themselves. */
  private readonly followers = new Set<Shell>();
  private readonly assignments: BranchAssignments = new Map();

  constructor(private readonly original: Shell) {
    this.directory = original.sys.cwd;
    this.settings = settingsOf(original);
  }

  /** Makes the shell of another process part of this one. */
  admit(shell: Shell): void {
    const { original } = this;
    shell.common = original.common;
    shell.streams = original.streams;
    shell.useVariables(new Variables(original.variables.bindings.share()));
    shell.functions = original.functions.share();
    shell.aliases = original.aliases.share();
    shell.shellPid = original.shellPid;
  }

  /**
   * @param ownDirectory the directory of this command alone, which `cd` does not carry over to other commands
   * @returns the function that ends the command; with `keepsSettings`, later commands start from its settings
   */
  beginCommand(shell: Shell, ownDirectory?: string): (keepsSettings: boolean) => void {
    for (const table of [shell.variables.bindings, shell.functions, shell.aliases])
      table.beginCommand();

    const before = this.settings;
    const { exportsAll, umask, limits, ...fields } = before;
    changeLaunchContext(shell.sys, { umask, limits });
    Object.assign(shell, fields);
    shell.variables.exportsAll = exportsAll;

    const leaveDirectory =
      ownDirectory === undefined ? this.followDirectory(shell) : enterAlone(shell, ownDirectory);

    return (keepsSettings) => {
      leaveDirectory();
      shell.sys.cwd = this.directory;
      const changes = keepsSettings ? changesBetween(before, settingsOf(shell)) : {};
      this.settings = { ...this.settings, ...changes, status: shell.status };
    };
  }

  /** Observes a command of a parallel branch. @returns the function to call when it has ended */
  observeBranch({ sys, variables }: Shell, place: BranchPlace): () => void {
    const command = new BranchCommand(sys, variables, place, this.assignments);
    variables.observer = command;
    return () => {
      command.hasEnded = true;
      variables.observer = undefined;
    };
  }

  private followDirectory(shell: Shell): () => void {
    shell.sys.cwd = this.directory;
    this.followers.add(shell);
    shell.onDirectoryChanged = () => {
      this.directory = shell.sys.cwd;
      this.followers.delete(shell);
      for (const { sys } of this.followers) sys.cwd = this.directory;
    };
    return () => {
      this.followers.delete(shell);
      shell.onDirectoryChanged = undefined;
    };
  }
}

function enterAlone({ sys, variables }: Shell, directory: string): () => void {
  const restore = variables.bindings.hide('PWD');
  sys.cwd = directory;
  variables.set('PWD', directory);
  return restore;
}

function settingsOf(shell: Shell): Settings {
  const { positional, lastBackgroundPid, exitsOnError, options, traps, status, directoryStack } =
    shell;
  const { exportsAll } = shell.variables;
  const { umask, limits } = launchContextOf(shell.sys);

  return {
    positional,
    lastBackgroundPid,
    exitsOnError,
    options,
    traps,
    status,
    directoryStack,
    exportsAll,
    umask,
    limits,
  };
}

function changesBetween(before: Settings, after: Settings): Partial<Settings> {
  const entries = Object.entries(after);
  return Object.fromEntries(
    entries.filter(([key, value]) => before[key as keyof Settings] !== value),
  );
}
