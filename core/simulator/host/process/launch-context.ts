/** What a shell knows about a command beyond its arguments and environment. Children inherit it. It is not traced. */

import { DEFAULT_UMASK } from '../disk/access.ts';
import type { GapOwner } from '../records/gaps.ts';
import type { CommandOutput } from './command-output.ts';

export interface LaunchContext {
  /** The id of the typed command, or 0. */
  readonly command: number;
  /** Undefined for a process that the host itself has started. */
  readonly gapOwner?: GapOwner;
  /** Whether Quorate wrote the command, as for a start stage or a systemd unit. */
  readonly isGenerated?: boolean;
  /** Whether Quorate wrote the command, and it sets the cluster up before the timeline. */
  readonly isInBuiltInStage?: boolean;
  /** The variables that the scenario has set, as opposed to those with which the host starts every shell. */
  readonly variables: ReadonlySet<string>;
  /** Whether the step has a `dir`. */
  readonly hasDirectory: boolean;
  /** Whether `!`, `if`, `while`, `until`, `&&` or `||` tests the exit status of the command or of an ancestor. */
  readonly isStatusTested: boolean;
  /** Whether only the errors of the command or of an ancestor go to /dev/null, which shows that they are expected. */
  readonly areErrorsSilenced?: boolean;
  /** Whether the command or an ancestor was started with `&`. */
  readonly isInBackground?: boolean;
  /** The pipe of `<(…)`, if the command or an ancestor writes to one. */
  readonly substitution?: { hasFilters: boolean };
  /** Collects the messages of the nearest command that a shell has started. */
  readonly output?: CommandOutput;
  /** The PATH that sudo has passed on, if it is among the ancestors. */
  readonly sudoPath?: string;
  /** The permission bits that new files and directories do not get. */
  readonly umask: number;
  /** The signals that a parent has set to be ignored, without `SIG`. */
  readonly ignoredSignals: readonly string[];
  /** The limits that `ulimit` has set, by its option letter. They are not enforced. */
  readonly limits: Readonly<Record<string, ResourceLimit>>;
}

/** In the units of `ulimit`. Infinite if there is no limit. */
export interface ResourceLimit {
  readonly soft: number;
  readonly hard: number;
}

export const PLAIN_LAUNCH: LaunchContext = {
  command: 0,
  variables: new Set(),
  hasDirectory: false,
  isStatusTested: false,
  umask: DEFAULT_UMASK,
  ignoredSignals: [],
  limits: {},
};
