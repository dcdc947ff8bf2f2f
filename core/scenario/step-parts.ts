/** Types that the steps of several verbs share: common fields, expected results, time limits and checks. */

import type { Translatable } from '../base/errors/message.ts';
import type { Matcher } from '../plugin/matchers/matcher.ts';
import type { Selector } from '../plugin/matchers/selector.ts';
import type { Span } from '../plugin/values/source.ts';
import type { Micros } from './cluster-model.ts';

export interface Titled {
  readonly title: string;
  /**
   * The title as written, if `title` shows a host name in place of a loop variable. Saved real outcomes are identified
   * by the written title.
   */
  readonly writtenTitle?: string;
}

export interface StepBase extends Translatable, Titled {
  readonly at: Span;
  /** The line number at which the step begins. This can differ from `at`, which locates the step's verb. */
  readonly firstLine?: number;
  /** The verb and its argument on one line, for reports: `run: zkServer.sh status`. */
  readonly title: string;
  /** What follows the verb in the title. Absent if the title does not start with the verb, as for a round of a loop. */
  readonly subject?: string | undefined;
  /** For a round of `repeat`, or a batch: its number, from 1. */
  readonly round?: number;
  readonly name: string | undefined;
  readonly note: string | undefined;
  readonly differs: string | undefined;
  /** The ids of the claims or requirements that the step demonstrates. */
  readonly shows: readonly string[];
  readonly as: string | undefined;
  /** The reason why the step is skipped. */
  readonly skip: string | undefined;
  /** The earliest time at which the step may start, relative to the start of the timeline. */
  readonly notBefore: Micros | undefined;
  /** The duration that the seed has picked from the range in `wait` or in a fault's `for`. */
  readonly drawnUs?: Micros;
  /** `if possible`: the step is skipped if its fault has no effect, or its event does not occur. */
  readonly orSkip?: boolean;
  /** Set if the step begins a section of a lesson. */
  readonly lesson?: LessonSectionText;
}

export interface LessonSectionText {
  /** The section's text, as paragraphs separated by blank lines. */
  readonly text: string;
  /** The Chinese translations of the step's `name` and of `text`. */
  readonly zh: { readonly name: string | undefined; readonly text: string | undefined };
  /** Checks that mark the section as done. May be empty. */
  readonly done: readonly Check[];
}

export interface Binding {
  readonly name: string;
  readonly value: { readonly selector: Selector } | { readonly text: string };
  readonly at: Span;
}

/** Bound name -> the values of `${{ name }}` and `${{ name.id }}`, and its hosts if it is a selector. */
export type NameValues = Readonly<
  Record<string, { readonly text: string; readonly id: string; readonly hosts?: readonly string[] }>
>;

/** The time limit of a step, from its keys `within`, `every` and `since`. */
export interface TimeLimit {
  readonly min: Micros;
  readonly max: Micros;
  readonly every: Micros;
  readonly since: string | undefined;
  readonly at: Span;
}

export interface ExpectedResult extends RunExpectation {
  /** The expected exit code. If undefined, a `run` command that exits must return 0. */
  readonly exit: ExitMatcher | undefined;
  readonly at: Span | undefined;
}

export interface RunExpectation {
  readonly stdout?: Matcher;
  readonly stderr?: Matcher;
  /** Matches stdout and stderr combined, in the order in which they were written. */
  readonly output?: Matcher;
  /** Matches the command's duration, in microseconds. */
  readonly took?: Matcher;
}

/** `before: { call: fsync, nth: 2 }` or `after: { event: zookeeper/proposed, nth: 1 }`. */
export interface FaultTrigger {
  readonly when: 'before' | 'after';
  readonly subject: { readonly call: string } | { readonly event: string };
  readonly nth: number;
  /** A pattern for the file of a real process's call. */
  readonly path?: string;
  /** True if the subject is a remote call, for which the fault itself waits. */
  readonly isAtCall?: boolean;
  /** Matchers for the fields of the event. */
  readonly fields?: Readonly<Record<string, Matcher>>;
}

export type ExitMatcher = 'any' | 'nonzero' | readonly number[];

/**
 * `{ znode: /a, is: alice }`: an expectation, or a combination of checks. For `event`,
 * `options.fields` contains the event data: field name -> matcher.
 */
export type Check =
  | {
      readonly kind: 'check';
      readonly expectation: string;
      readonly options: Readonly<Record<string, unknown>>;
      /** The options that the file does not set, and that have their default. */
      readonly defaulted?: readonly string[];
      readonly title: string;
      readonly writtenTitle?: string;
      readonly at: Span;
    }
  | {
      readonly kind: 'not' | 'any' | 'all';
      readonly checks: readonly Check[];
      readonly title: string;
      readonly writtenTitle?: string;
      readonly at: Span;
    };

export type Leaf = Extract<Check, { kind: 'check' }>;

export function leaves(checks: readonly Check[]): Leaf[] {
  return checks.flatMap((check) => (check.kind === 'check' ? check : leaves(check.checks)));
}

/** `whenever: { when: …, then: …, within: 15s }`. */
export interface Whenever {
  readonly when: readonly Check[];
  /** The checks under `then`. An object with a member of that name would be mistaken for a promise. */
  readonly answer: readonly Check[];
  readonly within: Pick<TimeLimit, 'min' | 'max'>;
  readonly title: string;
  readonly at: Span;
}
