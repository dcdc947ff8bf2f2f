/** What `configure` steps have changed about the way a host starts one of the cluster's `programs`. */

export type StartChange = {
  /** Replaces the declared arguments. */
  readonly args?: readonly string[];
  /** Overrides the declared and the inherited variables. Null removes one. */
  readonly env: Readonly<Record<string, string | null>>;
};

export function mergeStartChanges(
  earlier: StartChange | undefined,
  later: StartChange,
): StartChange {
  return { ...earlier, ...later, env: { ...earlier?.env, ...later.env } };
}

export function withoutRemovedVariables(
  env: Readonly<Record<string, string | null | undefined>>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(env).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  );
}
