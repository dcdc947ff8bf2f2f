/** The result of a step and of its commands, as plain data. */

import type { Translatable } from '../base/errors/message.ts';
import type { HitCall } from '../simulator/host/records/hit-call.ts';
import type { CauseLink } from './failure-facts.ts';

export interface StepResult extends Translatable {
  /** `1`, `2.3`: the position in the timeline. */
  readonly path: string;
  /** The nesting depth: 0 for a top-level step. */
  readonly depth: number;
  readonly verb: string;
  readonly title: string;
  /** What follows the verb in the title. Absent if the title does not start with the verb, as for a round of a loop. */
  readonly subject?: string | undefined;
  readonly name: string | undefined;
  readonly note: string | undefined;
  /** True for a setup step that leads to the `start` stage. Reports only summarize such steps. */
  readonly setup: boolean;
  /** Typed interactively while the run was paused, and not part of a file. */
  readonly byHand: boolean;
  readonly file: string;
  readonly line: number;
  /** Virtual milliseconds since the start of the run. */
  readonly startMs: number;
  readonly endMs: number;
  readonly passed: boolean;
  readonly skipped: string | undefined;
  /** For a step with `within` and `since`: how long after `since` it was satisfied. That may be before the step began. */
  readonly heldAfterMs?: number;
  /** For an `expect` with `for` that passed: how long its check stayed true. */
  readonly heldForMs?: number;
  /** For a range in `wait` or in a fault's `for`: the duration that the seed picked. */
  readonly drawnMs?: number;
  /** Commands and their output, in order; only for `run`. */
  readonly commands: readonly CommandResult[];
  /** The hosts on which the files were written; only for `write`. */
  readonly hosts?: readonly string[];
  /** The hosts that a `fault` hit. For a fault of links, the side with fewer servers. */
  readonly hit?: readonly string[];
  /** The call that triggered a `fault`. It is added when the run ends. */
  readonly hitCall?: HitCall;
  /** The time-outs that had to expire before it passed. Only with the collector `timeouts`. */
  readonly timeOuts?: readonly CauseLink[];
  /** The daemons after the step, as `m1 NameNode active`. Only with the collector `states`. */
  readonly states?: readonly string[];
  /** With `states`: a daemon runs as a new process after the step. */
  readonly restartsDaemon?: boolean;
}

export interface CommandResult {
  readonly host: string;
  /** The name of the terminal; undefined for the default terminal of the host. */
  readonly terminal: string | undefined;
  /** The shell prompt shown before the command, such as `root@m1:~# `. */
  readonly prompt: string;
  readonly text: string;
  /** The screen contents in order: typed commands and the output of both streams. */
  readonly output: readonly ScreenPart[];
  /** Undefined while the program is still running. */
  readonly exit: number | undefined;
  /** The names of the not-modelled `caveats` that made the command fail. Absent if none. */
  readonly notModelled?: readonly string[];
  readonly startMs: number;
  readonly endMs: number;
  /** The number of earlier attempts, if `within` made the step retry the command. */
  readonly attempts: number;
}

export type ScreenPart =
  | { readonly stream: 'stdout' | 'stderr'; readonly text: string }
  | { readonly stream: 'typed'; readonly prompt: string; readonly text: string };
