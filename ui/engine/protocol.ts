/**
 * The interface between the page and the engine, which runs in a Web Worker, or in Node for tests.
 * It uses only plain data and promises, so that calls can cross to the worker.
 */

import type { Text, Translatable } from '../../core/base/errors/message.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import type { CallLog } from '../../core/result/call-log.ts';
import type {
  ChainLink,
  ChartEvent,
  EventQuery,
  ProcessEvent,
  RunChart,
} from '../../core/result/chart.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { StepResult } from '../../core/result/step.ts';
import type { KeepWaiting } from '../../core/runner/replay/replay.ts';
import type { ExerciseTexts, Trouble } from '../../core/scenario/exercise.ts';
import type { EventRef } from '../../core/simulator/kernel/trace.ts';
import type { Solutions } from '../../features/interactive/exercise/solutions.ts';
import type { Language } from '../../features/interactive/exercise/texts.ts';
import type { LessonLine } from '../../features/interactive/lesson/lines.ts';
import type { ShellLocation } from '../../features/interactive/shell/location.ts';
import type { SecondRun } from '../../report/failure/second-run/plan.ts';
import type { PageData, ScenarioLocation } from '../../report/web/embedded.ts';

export type { ChainLink, ChartEvent, EventQuery } from '../../core/result/chart.ts';
export type { Solutions } from '../../features/interactive/exercise/solutions.ts';
export type { Language } from '../../features/interactive/exercise/texts.ts';
export type { LessonLine } from '../../features/interactive/lesson/lines.ts';

export interface Engine {
  /**
   * Replaces the open files, given as path -> text. `names` are the files to load now; by default all, which can
   * take seconds.
   */
  open(
    files: Readonly<Record<string, string>>,
    options?: OpenOptions,
    names?: readonly string[],
  ): Promise<LoadResult>;
  /** Loads more of the open files, by default all. */
  read(names?: readonly string[]): Promise<LoadResult>;
  /** Runs a scenario to its end. The engine keeps the trace of each run until `forget`. */
  run(request: RunRequest, progress?: (progress: RunProgress) => void): Promise<RunOutput>;
  /** Undefined if more time is unlikely to help the step that has failed. */
  planSecondRun(scenario: number, result: ScenarioResult): Promise<SecondRun | undefined>;
  /** Stops the run in progress. */
  stop(): Promise<void>;
  /**
   * Returns a sample of a host's events in a time range. Like `causes`, rejects if the run has more than a
   * million events.
   */
  events(run: number, query: EventQuery): Promise<readonly ChartEvent[]>;
  /** The causes of an event, nearest first. */
  causes(run: number, event: EventRef): Promise<readonly ChainLink[]>;
  /** The calls of a run. A run of more than a million events has them without its events. */
  calls(run: number): Promise<RunCalls>;
  forget(run: number): Promise<void>;
  /**
   * Starts a run that pauses for the user: after its stage, at its end, or before a step. It then
   * accepts the same lines as `quorate shell`.
   */
  openLab(request: LabRequest, tell: (news: LabEvent) => void): Promise<Lab>;
  /** Returns a copy of a finished or interactive run at one moment. It is computed on first use. */
  replay(request: ReplayRequest): Promise<Replay>;
  /** Grades the steps in `earlier` as an answer to an exercise. A later call cancels this one. */
  grade(request: LabRequest): Promise<Verdict>;
}

export interface OpenOptions extends Pick<PageData, 'folder' | 'params' | 'settings'> {
  readonly reported?: ReportedSelection | undefined;
}

/** The runs of a report. Which of them are judged together depends on what the command line has selected. */
export interface ReportedSelection {
  readonly isShard: boolean;
  /** `line` is set for `file.yaml:42`. */
  readonly runs: readonly (ScenarioLocation & {
    readonly seed: number;
    readonly line: number | undefined;
  })[];
}

export interface LoadResult {
  readonly scenarios: readonly ScenarioInfo[];
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
}

export interface ScenarioInfo {
  /** Identifies the scenario in requests. */
  readonly index: number;
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** The seeds with which it runs, unless the user chooses another. At least one. */
  readonly seeds: readonly number[];
  /** The matrix values of this scenario; empty if it has no matrix. */
  readonly cell: Readonly<Record<string, string>>;
  readonly hosts: readonly string[];
  /** The daemons with web pages. */
  readonly sites: readonly WebSite[];
  /** A cluster file has no timeline, so it opens as an interactive session. */
  readonly isCluster: boolean;
  readonly exercise: ExerciseInfo | undefined;
  /** The path of a lesson's first step. A session that pauses before this step is shown as a lesson. */
  readonly lessonStart?: string | undefined;
}

export interface WebSite {
  readonly host: string;
  readonly role: string;
  /** The address of its start page. */
  readonly url: string;
  /** Whether the role has a leader state, such as `active`. */
  readonly isMaster: boolean;
}

export interface LessonTexts extends ExerciseTexts {
  /** The titles of the goals, which do not reveal the solution. */
  readonly goals: readonly string[];
}

export interface ExerciseInfo extends Readonly<Record<Language, LessonTexts>> {
  /** The points of each goal. A goal with 0 points is a condition that must stay true. */
  readonly points: readonly number[];
  readonly allowsFaults: boolean;
}

export interface RunRequest {
  readonly scenario: number;
  readonly seed?: number;
  /** Default: true. False spares the replays and the other runs that the verdict may need. */
  readonly needsVerdict?: boolean | undefined;
  /** A lesson of a course shows its steps, and is judged by them alone. */
  readonly isLesson?: boolean | undefined;
  /** Gives a failed step more time, to find out when it would have passed. */
  readonly longerWait?: KeepWaiting | undefined;
}

export interface RunProgress {
  readonly timeMs: number;
  /** The title of the running step. */
  readonly step: Text;
  /** The fraction of all steps that has finished, from 0 to 1. */
  readonly share: number;
}

export interface RunOutput {
  readonly run: number;
  readonly result: ScenarioResult;
  readonly chart: RunChart;
  /** The text that `quorate run` prints, without colours. */
  readonly text: string;
}

export interface RunCalls {
  readonly log: CallLog;
  readonly events: readonly ProcessEvent[];
}

export interface LabRequest {
  readonly scenario: number;
  readonly seed?: number | undefined;
  /** Where to pause. Default: at the end of a scenario, or when a cluster has started. */
  readonly at?: { readonly stepPath: string } | undefined;
  /** The steps of an earlier session, from its `typed` event. They are replayed first. */
  readonly earlier?: readonly object[] | undefined;
  /** The terminal state of the earlier session, also from its `typed` event. */
  readonly desk?: TerminalsState | undefined;
  /** The language of an exercise, such as `zh-CN`. */
  readonly locale?: string;
  /** Known error messages with their fixes, used for hints after a failed command. Not used in an exercise. */
  readonly troubles?: readonly Trouble[] | undefined;
}

/** The session state that cannot be derived from the steps. Each terminal is named after its host. */
export interface TerminalsState {
  /** Terminal -> its stack of shells, with the current one last. `exit` pops one. */
  readonly seats: Readonly<Record<string, readonly ShellLocation[]>>;
  /** The terminal at which each step was typed. */
  readonly typedAt: readonly string[];
  /** The terminal that sent the last line. */
  readonly at: string;
}

export interface SectionState extends Readonly<Record<Language, SectionText>> {
  readonly lines: readonly (LessonLine & { readonly isDone: boolean })[];
  readonly isDone: boolean;
  /** The checks that complete the section. Set only in the first section that is not done. */
  readonly tasks: readonly Task[];
}

export interface SectionText {
  readonly name: string | undefined;
  readonly text: string;
}

export interface Verdict extends Translatable {
  readonly solved: boolean;
  /** Whether each goal holds. */
  readonly hold: readonly boolean[];
  readonly points: readonly number[];
  /** Why grading could not finish. */
  readonly problem: string | undefined;
}

export interface ReplayRequest extends LabRequest, Pick<RunRequest, 'longerWait'> {
  /** Where to pause. Default: after the last step of `earlier`. */
  readonly timeMs?: number | undefined;
}

export interface Replay extends Pick<Lab, 'inspect' | 'close'> {
  /** Rejects with the reason if nothing answers. */
  browse(url: string): Promise<WebResponse>;
}

export interface WebResponse {
  /** After all redirects. */
  readonly url: string;
  readonly status: number;
  readonly isHtml: boolean;
  readonly body: string;
  /** The virtual time of the request. */
  readonly timeMs: number;
}

export type LabEvent =
  /** Text for the terminal of a host. */
  | { readonly kind: 'screen'; readonly host: string; readonly text: string }
  /** A message from the shell itself, not from a command. The page translates it. */
  | { readonly kind: 'said'; readonly host: string; readonly line: Text }
  /** The engine is waiting for a line. The prompt is undefined for a host without power. */
  | {
      readonly kind: 'ready';
      readonly timeMs: number;
      readonly prompts: Readonly<Record<string, string | undefined>>;
    }
  | { readonly kind: 'step'; readonly step: StepResult }
  /** The steps that remain after an undo, or after a line was retyped in another terminal. */
  | { readonly kind: 'undone'; readonly steps: readonly StepResult[] }
  /** All steps typed so far, as plain data for the browser's storage. */
  | { readonly kind: 'typed'; readonly steps: readonly object[]; readonly desk: TerminalsState }
  /** The user opened a file with `vi` or `nano`. The engine waits for `closeEditor`. */
  | { readonly kind: 'edit'; readonly file: EditedFile }
  /** Outside of exercises: the tasks, and whether each holds now. */
  | { readonly kind: 'tasks'; readonly tasks: readonly Task[] }
  | { readonly kind: 'lesson'; readonly sections: readonly SectionState[] }
  | { readonly kind: 'ended'; readonly result: ScenarioResult }
  /** An internal error has ended the session. */
  | { readonly kind: 'broken'; readonly message: string };

export interface EditedFile {
  readonly host: string;
  readonly path: string;
  readonly name: string;
  readonly text: string;
}

export interface Task {
  readonly title: string;
  readonly done: boolean;
}

export interface Lab {
  /** A line typed at a host: a command, or `:wait 10s`, `:power-off m1` and so on. */
  type(host: string, line: string): Promise<void>;
  /** Ctrl-C: ends the program that runs in this terminal, or cancels a wait. */
  interrupt(host: string): Promise<void>;
  complete(host: string, line: string): Promise<readonly string[]>;
  /** Closes the editor with the new text, or with undefined to keep the file. */
  closeEditor(text: string | undefined): Promise<void>;
  undo(): Promise<void>;
  /** The typed steps as a scenario file; in an exercise, as an answer. */
  toYaml(name: string): Promise<string>;
  /** The student's fix and the intended fix for an exercise. The page shows both once the exercise is solved. */
  repairs(): Promise<Solutions>;
  chart(): Promise<RunChart>;
  calls(): Promise<RunCalls>;
  causes(event: EventRef): Promise<readonly ChainLink[]>;
  /** Reads a znode and its children, or a file or directory on a host or in HDFS. */
  inspect(place: InspectRequest): Promise<InspectResult>;
  close(): Promise<void>;
}

export interface InspectRequest {
  readonly what: 'znode' | 'file' | 'hdfs' | 'log';
  readonly host: string;
  readonly path: string;
}

export interface InspectResult {
  /** The names of the children. Directories end with `/`. */
  readonly names: readonly string[];
  readonly text: string | undefined;
  /** Name -> value: the Stat of a znode, owner and size of a file. */
  readonly facts: Readonly<Record<string, Text>>;
}
