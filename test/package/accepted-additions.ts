/** Additions that can break a program, but cannot be avoided. The paths are those that `surface.long.test.ts` prints. */

type PathsByReason = Readonly<Record<string, readonly string[]>>;

/** By the release that they follow. */
export const ACCEPTED_ADDITIONS: Readonly<Record<string, PathsByReason>> = {};
