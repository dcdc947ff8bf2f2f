/** What a shell knows about a command beyond its arguments and environment. Children inherit it. It is not traced. */

export interface LaunchContext {
  /** The variables that the scenario has set, as opposed to those with which the host starts every shell. */
  readonly variables: ReadonlySet<string>;
  /** Whether the step has a `dir`. */
  readonly hasDirectory: boolean;
  /** Whether a condition, a pipe or a substitution uses the result. */
  readonly isTested: boolean;
}

export const PLAIN_LAUNCH: LaunchContext = {
  variables: new Set(),
  hasDirectory: false,
  isTested: false,
};
