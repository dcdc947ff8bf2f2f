/**
 * The reporter interface: callbacks that are invoked as a run progresses. Reporters read only the
 * result (`ScenarioResult`) and write only to their own output. To add a built-in one, see
 * `registry.ts`; to write your own, see `index.ts`.
 */

import type { Problem } from '../core/plugin/values/source.ts';
import type { RunChart } from '../core/result/chart.ts';
import type { CaveatResult } from '../core/result/result.ts';
import type { StepResult } from '../core/result/step.ts';
import type {
  DeterminismReport,
  ScenarioRef,
  ScenarioReport,
} from '../core/runner/scenario-report.ts';
import type { DecidingSettings } from '../core/scenario/deciding-settings.ts';
import type { UptimeSetting } from '../core/scenario/uptime.ts';
import type { RedactedSources } from './redaction/sources.ts';

export interface HostRoles {
  readonly name: string;
  readonly roles: readonly string[];
}

/** Describes one CLI invocation: its settings and the selected scenarios. */
export interface RunInfo {
  readonly mode: 'run' | 'validate';
  readonly version: string;
  readonly seed: number;
  /** With `--seeds`: each scenario runs once per seed, and its runs are reported together. */
  readonly seeds?: readonly number[] | undefined;
  readonly executor: 'threads' | 'inline' | 'real';
  /** The selected runs: each scenario once per seed. */
  readonly scenarios: readonly ScenarioRef[];
  /** With `--shard`: the shard that this invocation runs. */
  readonly shard?: Shard | undefined;
  /** With `--shard`: a hash of all runs and everything they load, the same in each shard of one sweep. */
  readonly sweepId?: string | undefined;
  /** With `--seed` or `--seeds`: `FILE: NAME` of each scenario -> a hash of everything it loads. */
  readonly fingerprints?: Readonly<Record<string, string>> | undefined;
  /** With `run`: the hosts of a scenario, with the roles that its cluster gives them. */
  readonly hostsOf?: (scenario: ScenarioRef) => readonly HostRoles[] | undefined;
  /** With `--why`. */
  readonly findsCauses?: boolean;
  /** Notes about the selection, as sentences. */
  readonly notes?: readonly string[];
  /** With `run`: whether `notes` or the project's ignored keys already say what a caveat says. */
  readonly isNoted?: (caveat: CaveatResult) => boolean;
  /** Like `isNoted`, but counts only what they say about this scenario. */
  readonly isNotedFor?: (caveat: CaveatResult, scenario: ScenarioRef) => boolean;
  /** With `validate`: whether a warning is about a property in the project's `ignored-keys.txt`. */
  readonly isAccepted?: (warning: Problem) => boolean;
  /** With `run`: the text of every file that was read, by its name, with secrets masked. */
  readonly sources?: ReadonlyMap<string, string>;
  /** With `--software`: product -> version. */
  readonly software?: Readonly<Record<string, string>> | undefined;
  /** From `--uptime` or the configuration file. */
  readonly uptime?: UptimeSetting | undefined;
  /** With `run`: all settings that can change a verdict or a trace. */
  readonly settings?: DecidingSettings;
  /** With `run`: the plugins of all clusters. */
  readonly plugins?: readonly string[];
  /** The user's own plugins: file name -> absolute path. */
  readonly ownPlugins?: ReadonlyMap<string, string>;
  /** Number of cluster files that `validate` checked. */
  readonly clusters?: number;
  /** Number of separate step files that `validate` checked. */
  readonly stepsFiles?: number;
}

/** A subset of the runs, for one of several machines. `--shard 2/8` is the second of eight subsets. */
export interface Shard {
  /** Starts at 1. */
  readonly index: number;
  readonly count: number;
}

export type { DeterminismReport, ScenarioRef, ScenarioReport };

/** The result of the whole run. */
export interface RunSummary {
  readonly passed: boolean;
  readonly exitCode: number;
  readonly interrupted: 'SIGHUP' | 'SIGINT' | 'SIGTERM' | undefined;
  readonly wallTimeMs: number;
  readonly scenarios: readonly ScenarioReport[];
  /** Selected scenarios that did not start, because of `--bail` or an interruption. */
  readonly notRun: readonly ScenarioRef[];
  readonly problems: readonly Problem[];
  /** Warnings about input that is valid but probably a mistake. They do not affect the exit code. */
  readonly warnings: readonly Problem[];
  /** Errors without a location in a file. */
  readonly errors: readonly ReportedError[];
}

/** A `QuorateError` as plain data, for display. */
export interface ReportedError {
  readonly code: string;
  readonly message: string;
  readonly hint: string;
  readonly detail: string | undefined;
}

type MaybePromise = void | Promise<void>;

/** Scenarios are reported in the order of selection, one after another. */
export interface Reporter {
  /** Requests a chart of each run, passed to {@link onScenarioEnd}. Charts cost time and memory. */
  readonly wantsCharts?: boolean;
  /** Called with the problems found in the files. Files without problems still run. */
  onProblems?(problems: readonly Problem[]): MaybePromise;
  onRunStart?(run: RunInfo): MaybePromise;
  onScenarioStart?(scenario: ScenarioRef): MaybePromise;
  /** Called when a step has ended. */
  onStep?(step: StepResult, scenario: ScenarioRef): void;
  /** Called occasionally during a run, with virtual milliseconds and the step's title. */
  onProgress?(timeMs: number, title: string, scenario: ScenarioRef): void;
  /** Called with a failed run before it is repeated for `failure.later` or `--why`. {@link onScenarioEnd} follows. */
  onScenarioRepeat?(scenario: ScenarioReport): MaybePromise;
  onScenarioEnd?(scenario: ScenarioReport, chart?: RunChart): MaybePromise;
  onRunEnd?(summary: RunSummary): MaybePromise;
}

/**
 * `xunit` omits `file` on a case and `skipped` on the root, because Jenkins' xUnit plugin rejects any attribute that
 * its `junit-10.xsd` lacks.
 */
export type JunitFormat = 'full' | 'xunit';

/** The output of a reporter and its settings. */
export interface ReporterOptions {
  readonly write: (text: string) => void;
  readonly colour: boolean;
  /** Width of the terminal; undefined if the output is not a terminal. */
  readonly columns: number | undefined;
  /** Print the transcript of every run. By default, only failed runs and a lone scenario get one. */
  readonly verbose: boolean;
  /** Default: `full`. */
  readonly junitFormat?: JunitFormat;
  /** True if the transcript was already displayed live during the run. */
  readonly watched?: boolean;
  /** Returns the text of a file that a span refers to, or undefined. */
  readonly readFile: (file: string) => string | undefined;
  /** With `run`: returns the files stripped of values that the simulation ignores, for a shareable report. */
  readonly reduceSources?: (() => Promise<RedactedSources>) | undefined;
}

/** Creates a reporter. The default export of a module given to `--reporter`. */
export type ReporterFactory = (options: ReporterOptions) => Reporter | Promise<Reporter>;
