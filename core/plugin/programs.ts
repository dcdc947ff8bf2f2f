/** The scripts under `programs:` of a cluster. A plugin turns each of them into a role. */

import type { Matcher } from './matcher.ts';

/** State -> the lines of output that belong to it. */
export type LinesOfStates = Readonly<Record<string, readonly Matcher[]>>;

export interface ProgramStart {
  readonly args?: readonly string[] | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
}

export interface ProgramPlan extends ProgramStart {
  /** The name of the role, and of its command. */
  readonly name: string;
  /** An absolute path on the real machine. */
  readonly script: string;
  /** Host -> its own arguments, and variables that override the shared ones. */
  readonly hosts?: Readonly<Record<string, ProgramStart>> | undefined;
  readonly states?: LinesOfStates | undefined;
  readonly exclusive?: LinesOfStates | undefined;
  readonly http?: number | undefined;
}
