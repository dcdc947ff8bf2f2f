/**
 * The data embedded in a page: a cluster's files, its runs, and the URL for live updates.
 * `quorate ui`, `--reporter html` and exported sites write it; the page reads it when it starts.
 */

import type { Translatable } from '../../core/base/errors/message.ts';
import type { RunChart } from '../../core/result/chart.ts';
import type { DecidingSettings } from '../../core/scenario/deciding-settings.ts';
import type { Trouble } from '../../core/scenario/exercise.ts';
import type { ScenarioReport } from '../reporter.ts';

/** The ids of the elements that the page uses. */
export const PAGE_ELEMENT_IDS = {
  /** `<script type="application/json">` that contains the `PageData`. */
  data: 'quorate',
  /** `<script type="text/plain">` with the bundled simulator. If it is absent, the page loads `engine.js`. */
  engine: 'engine',
  /** An empty element for the app. */
  app: 'app',
  /** The static report, shown when JavaScript is disabled. The app removes this element. */
  still: 'still',
} as const;

export interface PageData extends Translatable {
  readonly mode: 'ui' | 'report' | 'site';
  readonly title: string;
  /** File contents by path: scenarios, clusters, and the files that they refer to. */
  readonly files: Readonly<Record<string, string>>;
  /** The source files of the user's plugins by path, with secrets masked. They are shown, not run. */
  readonly pluginSources?: Readonly<Record<string, string>> | undefined;
  /** True if `files` lack the values that the simulation ignores. A replay that prints those files will differ. */
  readonly isReduced?: boolean | undefined;
  /** The base folder of relative paths. Set only if a file refers to it by an absolute path. */
  readonly folder?: string | undefined;
  /** The `--param` values that the runs used. */
  readonly params?: Readonly<Record<string, string>>;
  /** The settings that the report's runs used or, if the page is not a report, the project's settings. */
  readonly settings?: DecidingSettings | undefined;
  /** True if the runs are one shard, which leaves a part of the verdict to `merge-reports`. */
  readonly isShard?: boolean | undefined;
  /** The scenario to open first. If undefined, the page opens the overview. */
  readonly open?: (ScenarioLocation & Pick<CourseLesson, 'lessonStart'>) | undefined;
  /** Completed runs, failures first. Empty for `ui` and `site`. */
  readonly runs: readonly EmbeddedRun[];
  /** The number of runs omitted to limit the size of the report. */
  readonly omittedRuns?: number;
  /** Keeps the static content as the front page, instead of the list of scenarios. */
  readonly hasFrontPage?: boolean;
  /** The source of live updates. Set only by `quorate ui`. */
  readonly live?: LiveSource | undefined;
  /** If set, the page opens with this course instead of the list of scenarios. */
  readonly course?: Course | undefined;
  /** Known errors, used for hints when a command fails. Omitted on a homework site, as they give away the fixes. */
  readonly troubles?: readonly Trouble[];
  /** The grading results. Set only by `quorate grade`. */
  readonly grades?: Grades;
  /** Other pages of a site, such as its tutorial. */
  readonly links?: readonly PageLink[];
}

export interface ScenarioLocation {
  readonly file: string;
  /** The zero-based index among the scenarios that this file's matrix expands to. */
  readonly index: number;
}

export interface EmbeddedRun extends ScenarioLocation {
  readonly seed: number;
  /** If `chart` is undefined, `steps` is empty too. The page recomputes both by repeating the run. */
  readonly result: ScenarioReport;
  readonly chart: RunChart | undefined;
}

export interface TitleText {
  readonly title: string;
  readonly about: string | undefined;
}

/** A title in both languages. `zh` falls back to English where a translation is missing. */
export interface LocalizedTitle {
  readonly en: TitleText;
  readonly zh: TitleText;
}

export interface Course extends LocalizedTitle {
  readonly chapters: readonly Chapter[];
}

export interface Chapter extends LocalizedTitle {
  /** In the order of `LESSON_LEVELS`. */
  readonly lessons: readonly CourseLesson[];
}

/** The groups within a chapter: introductory lessons, then exercises by difficulty. */
export const LESSON_LEVELS = ['lessons', 'easy', 'medium', 'hard'] as const;

export interface CourseLesson extends LocalizedTitle {
  readonly file: string;
  readonly kind: 'scenario' | 'cluster' | 'exercise';
  /** For a scenario with `lesson`: the path of the first step that the student performs. */
  readonly lessonStart?: string | undefined;
  readonly level: (typeof LESSON_LEVELS)[number];
  /** The error message of an exercise. */
  readonly message: string | undefined;
  /** Maps step names to their Chinese translations. */
  readonly steps: Readonly<Record<string, string>>;
}

/** The answers to an exercise, or to the exercises of a course. */
export interface Grades {
  /** Undefined for a course. */
  readonly exercise: ScenarioLocation | undefined;
  /** Only for a course: a header row, then one row per student. */
  readonly totals?: readonly (readonly string[])[];
  /** A header row, then one row per answer, as in the CSV file. */
  readonly table: readonly (readonly string[])[];
  readonly answers: readonly GradedAnswer[];
}

export interface GradedAnswer extends Translatable {
  /** The path of the answer's file, relative to the folder of answers. */
  readonly name: string;
  /** Undefined if the answer matches no exercise of the course. */
  readonly exercise: ScenarioLocation | undefined;
  readonly solved: boolean;
  /** The points earned for each final check (`eventually`). */
  readonly points: readonly number[];
  readonly note: string;
  /** Why a teacher should review this answer: it failed in the simulation, but may work on real hosts. */
  readonly review: string;
  readonly seed: number;
  /** The answer as scenario steps. Empty if it is invalid or does not terminate. */
  readonly steps: readonly object[];
}

export interface LiveSource {
  /** The URL for `EventSource`. After each change, the server sends a `LiveUpdate` as JSON. */
  readonly changes: string;
}

export interface LiveUpdate {
  /** All files, as in `PageData`. */
  readonly files: Readonly<Record<string, string>>;
  readonly settings: DecidingSettings;
  /** Why files could not be read: one sentence each. */
  readonly problems: readonly string[];
  readonly course?: Course | undefined;
}

export interface PageLink {
  readonly title: string;
  readonly href: string;
  /** The language of the linked page: `en`, `zh`. */
  readonly language: string;
}
