/** The `-XX` flags of OpenJDK, as tools/record/record-java-flags.ts has recorded them. */

import groups from './flags.json' with { type: 'json' };

export interface JavaFlag {
  /** The recorded releases that start with it. */
  readonly releases: readonly number[];
  /** `switch`, `integer`, `fraction` or `text`. Undefined if releases differ, or only ignore the flag. */
  readonly type?: string | undefined;
  /** `diagnostic` or `experimental`, if an earlier option must unlock it. */
  readonly lock?: string | undefined;
}

/** Undefined if no recorded release has the flag. */
export function findJavaFlag(name: string): JavaFlag | undefined {
  return groups.find(({ names }) => ` ${names} `.includes(` ${name} `));
}
