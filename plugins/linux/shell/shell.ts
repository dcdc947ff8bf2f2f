/** The state of a shell process: variables, options, jobs and traps. `newShell` creates one. */

import type { Child, System } from '../../../core/plugin/index.ts';
import {
  inLaunchContext,
  launchContextOf,
  reportRejection,
} from '../../../core/plugin/internal.ts';
import type { Command, List, Script } from './ast.ts';
import { Bindings } from './bindings.ts';
import { DynamicVariables } from './dynamic-variables.ts';
import type { Expander } from './expander.ts';
import { type JobListing, Jobs } from './jobs.ts';
import { ShellSignals } from './signals.ts';
import { inheritedStreams, type Streams, writeTo } from './streams.ts';
import { type VariableOwner, Variables } from './variables.ts';

/** The options that the interpreter asks for. options.ts has all of them. */
export type ShellOption =
  | 'braceexpand'
  | 'nounset'
  | 'pipefail'
  | 'xtrace'
  | 'errtrace'
  | 'noglob'
  | 'noclobber'
  // Those of `shopt`.
  | 'nullglob'
  | 'extglob'
  | 'nocasematch'
  | 'inherit_errexit';

/** `EXIT`, `ERR`, or a signal without `SIG`. */
export type TrapName = string;

export interface ShellFunction {
  readonly body: Command;
  /** The file that defines it. */
  readonly source: string;
  readonly isReadonly?: boolean;
}

/** A running script, function or sourced file. */
export interface Frame {
  readonly kind: 'script' | 'function' | 'source';
  /** As in `FUNCNAME`. */
  readonly name: string;
  readonly source: string;
  /** The line that has called it. */
  readonly line: number;
}

/** The interpreter, as the commands that it runs see it. An interface avoids an import cycle. */
export interface Runner extends VariableOwner {
  /** Whether a failing command would make the shell exit at this point (`set -e`). */
  readonly endsOnFailure: boolean;
  /** Whether the exit status of the current command decides what happens next. */
  readonly isInCondition: boolean;
  readonly isStartingJob: boolean;
  /** @throws ExitShell, LoopJump, ReturnFromSource, Interrupted */
  runScript(script: Script, streams: Streams): Promise<number>;
  runList(list: List, streams: Streams): Promise<number>;
  runCommand(command: Command, streams: Streams): Promise<number>;

  /** Runs a condition, whose failure does not trigger `set -e`. */
  runCondition(run: () => Promise<number>): Promise<number>;

  /** Waits for the foreground children of `command`. @returns the exit code of the last one */
  waitFor(children: readonly Child[], streams: Streams, command?: Command): Promise<number>;

  /** @param variables pass a copy when bash would expand in a subshell, so that assignments do not leak */
  /** `streams` are those of a command substitution. */
  expander(streams: Streams, variables?: Variables): Expander;

  runTrap(name: TrapName, streams: Streams): Promise<void>;
}

/** What the overlapping commands of a terminal use together, with no view of their own. */
interface CommonState {
  /** The process that outlives the commands, and so holds their open files. */
  readonly owner: System;
  readonly jobs: Jobs;
  /** The lines that were typed, for `history`. */
  readonly history: string[];
  readonly dynamicVariables: DynamicVariables;
  /** For each variable whose new value is being computed: the pid of the shell that does so. */
  readonly updaters: Map<string, number>;
}

export class Shell {
  readonly runner: Runner;
  readonly signals: ShellSignals;
  /** The descriptors outside of any command. `exec` changes them. */
  streams: Streams;
  variables = new Variables();
  /** The commands of `> >(…)`. */
  readonly outputReaders: { readonly close: () => void; readonly exited: Promise<unknown> }[] = [];
  /** Whether this is a subshell whose input has been redirected. */
  hasRedirectedInput = false;
  /** Whether its variables may hold pieces of the output of `ps`. */
  hasSeenProcessRow = false;
  /** `PIPESTATUS` */
  pipeStatus: readonly number[] = [];
  /** Innermost first. */
  frames: readonly Frame[] = [];
  /** `LINENO` */
  line = 0;
  /** `$_` */
  lastArgument = '';
  /** For `BASH_COMMAND`: the latest command outside of a trap. */
  currentCommand: Command | undefined;
  /** The directories of `pushd`, newest first. */
  directoryStack: readonly string[] = [];
  /** Whether this is a subshell inside a condition of its parent. */
  isCondition = false;
  /** Whether the shell runs the text of `-c`, which exits with another code after a failed expansion. */
  runsCommandString = false;
  /** Whether a real host would run `sh` here. See bashisms.ts. */
  isSh = false;
  /** The variables of bash, such as `HOSTNAME`, that a script of `sh` has set itself. */
  assignedBashVariables: string[] = [];
  /** `bash -n` */
  onlyParses = false;
  /** Where `getopts` is within a group of options such as `-ab`. It holds as long as `OPTIND` is not assigned. */
  optionCursor: { readonly variable: object | undefined; readonly letter: number } | undefined;
  positional: readonly string[] = [];
  /** Set by `exec`: the next program takes the place of the shell. */
  isReplaced = false;
  /** For a subshell that consists of one command: that command. */
  onlyCommand: Command | undefined;
  /** The last command of a subshell or of `-c`, if bash would `exec` it. */
  finalCommand: Command | undefined;
  /** Where each command was last found, and with which PATH. bash would not search again. */
  readonly hashedCommands = new Map<string, { path: string; search: string | undefined }>();
  /** `$0`, also the prefix of error messages. */
  name = 'bash';
  status = 0;
  shellPid: number;
  lastBackgroundPid: number | undefined;
  common: CommonState;
  functions = new Bindings<ShellFunction>();
  aliases = new Bindings<string>();
  /** The aliases that are being expanded, which do not expand again. */
  readonly activeAliases = new Set<string>();
  /** For each running function, innermost last: its local variables, each with the function that ends it. */
  readonly calls: Map<string, () => void>[] = [];
  /** Whether the current command belongs to a parallel branch, so that others may overlap with it. */
  isInBranch = false;
  /** Whether the step of the current command has a `dir`. */
  hasStepDirectory = false;
  onDirectoryChanged: (() => void) | undefined;
  /** Whether error messages include the line number. False in an interactive shell. */
  tellsLines = true;
  /** An interactive shell prints job notices and survives Ctrl-C. */
  interactive = false;
  /** Number of loops around the current command. */
  loopDepth = 0;
  /** `set -e`. Does not apply to conditions, or to any but the last command of an `&&` or `||` list. */
  exitsOnError = false;
  /** The other options of `set` and `shopt` that differ from their default. */
  options: ReadonlySet<ShellOption> = new Set();
  /** The commands that `trap` has registered. */
  traps: ReadonlyMap<TrapName, string> = new Map();
  /** The signals that were ignored when bash started, for which `trap` does nothing. */
  untrappable: readonly string[];
  /** Set in the trap of `EXIT`, where a plain `exit` keeps this status. */
  statusBeforeExit: number | undefined;
  /** The traps that a subshell lists, but does not run, until it sets one itself. */
  parentTraps: readonly (readonly [TrapName, string])[] | undefined;
  /** The jobs that a pipeline or command substitution lists. */
  parentJobs: readonly JobListing[] = [];
  /** Exit code of the last `$(…)` of the current command. */
  substitutionStatus: number | undefined;

  constructor(
    readonly sys: System,
    runnerOf: (shell: Shell) => Runner,
  ) {
    this.signals = new ShellSignals(this);
    this.runner = runnerOf(this);
    this.streams = inheritedStreams(sys);
    this.shellPid = sys.pid;
    this.untrappable = launchContextOf(sys).ignoredSignals;
    this.common = {
      owner: sys,
      jobs: new Jobs(sys),
      history: [],
      dynamicVariables: new DynamicVariables(sys),
      updaters: new Map(),
    };
    this.useVariables(this.variables);
  }

  useVariables(variables: Variables): void {
    this.variables = variables;
    variables.dynamic = this.common.dynamicVariables;
    variables.shell = this.runner;
  }

  get jobs(): Jobs {
    return this.common.jobs;
  }

  get history(): string[] {
    return this.common.history;
  }

  /** What a report must know about a failure at this point. */
  failureContext({ stdout, stderr }: Streams): {
    areErrorsSilenced: boolean;
    isInBackground: boolean;
  } {
    const { areErrorsSilenced, isInBackground } = launchContextOf(this.sys);
    return {
      areErrorsSilenced: areErrorsSilenced || (stderr.to === 'null' && stdout.to !== 'null'),
      isInBackground: isInBackground || this.runner.isStartingJob,
    };
  }

  /** Prints an error of the shell itself: `bash: …`, `x.sh: line 3: …`. */
  complain(streams: Streams, message: string, line: number): void {
    const name = this.interactive
      ? 'bash'
      : (this.frames.find(({ kind }) => kind === 'source')?.source ?? this.name);
    const place = this.tellsLines && !this.interactive ? `line ${line}: ` : '';
    writeTo(this.sys, streams.stderr, `${name}: ${place}${message}\n`);

    const command = this.currentCommand?.text ?? name;
    inLaunchContext(this.sys, this.failureContext(streams), () =>
      reportRejection(this.sys, command, `${name}: ${place}${message}`),
    );
  }
}
