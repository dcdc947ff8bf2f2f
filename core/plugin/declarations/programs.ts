/** The scripts and commands under `programs:` of a cluster. A plugin turns each of them into a role. */

import type { StartChange } from '../../simulator/host/process/start-changes.ts';
import type { Matcher } from '../matchers/matcher.ts';
import type { Span } from '../values/source.ts';
import type { ClientDefaults } from '../workload/definition.ts';
import type { OperationKind } from '../workload/operations.ts';
import type { ImagePlan } from './containers.ts';
import type { Standing } from './role.ts';

/** Maps each state to patterns for the output lines that show the program has entered it. */
export type StatePatterns = Readonly<Record<string, readonly Matcher[]>>;

export interface ProgramStart {
  readonly args?: readonly string[] | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
}

export interface ProgramPlan extends ProgramStart {
  /** The name of the role, and of its command. */
  readonly name: string;
  /** The script's absolute path on the user's machine, not on a simulated host. */
  readonly script?: string | undefined;
  /** Set instead of `script` for a real process. */
  readonly command?: CommandPlan | undefined;
  /** Per-host arguments and environment variables. These variables override the shared variables. */
  readonly hosts?: Readonly<Record<string, ProgramStart>> | undefined;
  readonly states?: StatePatterns | undefined;
  readonly exclusive?: StatePatterns | undefined;
  readonly standing?: Readonly<Record<string, Standing>> | undefined;
  /** The stage after which its members become ready, if that is not `running`. */
  readonly formedBy?: string | undefined;
  readonly readyWithinUs?: number | undefined;
  readonly http?: number | undefined;
  readonly workload?: WorkloadPlan | undefined;
}

/** Returns the arguments and variables of a program on a host, after the changes that steps have made there. */
export function startSettings(
  program: ProgramPlan,
  host: string,
  change: StartChange | undefined,
): Required<StartChange> {
  const here = program.hosts?.[host];
  return {
    args: change?.args ?? here?.args ?? program.args ?? [],
    env: { ...program.env, ...here?.env, ...change?.env },
  };
}

/** `line` and the content of `files` may have placeholders, as may the program's `args` and `env`. */
export interface CommandPlan {
  /** A command line for `sh`. With `image`, it is only what the user has written, and may be empty. */
  readonly line: string;
  readonly image?: ImagePlan | undefined;
  /** The absolute path of the directory whose file has the command. */
  readonly cwd: string;
  /** The content of files, by their path in the scratch directory. */
  readonly files: Readonly<Record<string, string>>;
  /** With `once`, a file that exists is left as it is. */
  readonly writeFiles?: 'each-start' | 'once' | undefined;
  /** Which processes get SIGTERM. */
  readonly stop?: 'all-processes' | 'main-process' | undefined;
  readonly poll?: PollPlan | undefined;
  /** The command line that prints the program's version, and the oldest version that works. */
  readonly version?: { readonly command: string; readonly atLeast: string | undefined };
  readonly at: Span;
}

/** Asks a real process for its state. It has either `command` or `url`, which may have placeholders. */
export interface PollPlan {
  readonly command?: string | undefined;
  readonly url?: string | undefined;
  /** In microseconds. */
  readonly every: number;
  /** In microseconds. */
  readonly timeout: number;
}

/** The state of a polled process whose last poll showed none of its declared states. */
export const UNKNOWN_STATE = 'unknown';

/** Whether Docker's rules decide when its members are ready. A cluster file's own `states` take their place. */
export function hasHealth({ command, states }: ProgramPlan): boolean {
  return command?.image !== undefined && (command.image.compose !== undefined || !states);
}

export interface WorkloadPlan extends ClientDefaults {
  /** The name of a built-in model, or the absolute path of a script. */
  readonly model: string;
  readonly operations: readonly OperationPlan[];
  /** The name of the program on the client's host that gets the `http` operations. */
  readonly adapter?: string | undefined;
  /** True if `keys` is the user's choice, and not the default. */
  readonly setsKeys?: boolean;
  /** The lowest value to write. If it is set, reads may return other data too. */
  readonly firstValue?: number | undefined;
  /** Whether a request that times out is a harm. */
  readonly mustAnswer?: boolean | undefined;
  readonly login?: LoginPlan | undefined;
}

/** An HTTP request or a command, with placeholders. */
export interface RequestPlan {
  readonly http?: string | undefined;
  readonly body?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly run?: string | undefined;
}

export interface LoginPlan extends RequestPlan {
  /** The JSON field that holds the token. */
  readonly output?: string | undefined;
}

/** The program whose workload is `node/clients`. The user's own comes before those of a Compose project's known stores. */
export function mainWorkloadOwner(programs: readonly ProgramPlan[] = []): ProgramPlan | undefined {
  const owners = programs.filter(({ workload }) => workload);
  return owners.find((program) => !hasKnownWorkload(program)) ?? owners[0];
}

export function hasKnownWorkload({ command }: ProgramPlan): boolean {
  return command?.image?.compose?.hasKnownWorkload === true;
}

/** The name of a known store's workload within the plugin `node`. */
export function knownWorkloadName(program: string): string {
  return `${program.toLowerCase()}-clients`;
}

type Outcome = 'ok' | 'empty' | 'mismatch' | 'failed' | 'unknown';

/** One operation of a workload: `http` or `run`. Placeholders are allowed in both, and in `body` and `headers`. */
export interface OperationPlan
  extends OperationKind,
    RequestPlan,
    Readonly<Partial<Record<Outcome, readonly AnswerPattern[] | undefined>>> {
  readonly output?: string | undefined;
}

export interface AnswerPattern {
  readonly code?: Matcher | undefined;
  readonly text?: readonly Matcher[] | undefined;
}
