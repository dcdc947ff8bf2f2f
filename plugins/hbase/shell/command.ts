/** The interface of a shell command, and of the session in which it runs. */

import type { System } from '../../../core/plugin/index.ts';
import type { Configuration } from '../../hadoop-common/api.ts';
import type { Admin } from '../client/admin.ts';
import type { HBaseConnection } from '../client/connection.ts';
import type { ClusterStatus } from '../protocols/cluster-status.ts';
import type { Console } from './console.ts';
import type { Value } from './ruby/values.ts';

export interface Shell {
  readonly sys: System;
  readonly conf: Configuration;
  readonly console: Console;
  readonly connection: HBaseConnection;
  admin(): Promise<Admin>;
  /** Calls the active master. */
  ask: Admin['ask'];
  /** Submits a procedure to the master, and waits for it to finish. */
  change: Admin['run'];
  clusterStatus(): Promise<ClusterStatus>;
  find(name: string): ShellCommand | undefined;
  /** Runs a command and prints its duration. @throws RubyError in non-interactive mode (`-n`) */
  run(name: string, command: ShellCommand, args: readonly Value[]): Promise<Value>;
}

export interface ShellCommand {
  /** The minimum and maximum number of arguments; by default none. */
  readonly takes?: readonly [min: number, max: number];
  /** `help 'NAME'` prints this text, followed by the examples. */
  readonly about: string;
  readonly examples?: readonly string[];
  readonly run: (shell: Shell, ...args: Value[]) => Promise<Value | void> | Value | void;
}

export type CommandGroup = Readonly<Record<string, ShellCommand>>;

export const ANY_NUMBER = Number.POSITIVE_INFINITY;
