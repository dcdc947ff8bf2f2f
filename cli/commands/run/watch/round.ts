/** What `--watch` and the child process that runs its rounds say to each other. */

import type { Verdicts, WatchState } from './affected.ts';

export interface WatchList {
  /** Absolute paths of all files that affect the run. */
  readonly files: readonly string[];
  /** Those of them that are plugins or programs. */
  readonly code: readonly string[];
  /** Plugin folders, in which any code change counts. */
  readonly codeDirectories: readonly string[];
  /** Whether the process of the round would see an edit of that code, and keep nothing of the old version. */
  readonly isCodeReloadable: boolean;
  /** A new file with one of these names, in one of these folders, would become part of a cluster. */
  readonly conf: { readonly directories: readonly string[]; readonly names: readonly string[] };
  /** Volumes and images, in which any change counts. */
  readonly inputDirectories: readonly string[];
  /** The files that a real program may write by itself. */
  readonly writableFiles: readonly string[];
  /** Set if a file has an error. What that file refers to is then missing from the lists. */
  readonly isIncomplete: boolean;
}

export type RoundRequest =
  | { readonly kind: 'run'; readonly args: readonly string[]; readonly state: WatchState }
  | { readonly kind: 'stop' };

/** A process that cannot run another round exits instead of sending `ended`. */
export type RoundMessage =
  | { readonly kind: 'files'; readonly list: WatchList }
  | { readonly kind: 'verdicts'; readonly verdicts: Verdicts }
  | { readonly kind: 'ended' };

/** The environment variable that makes `quorate` wait for rounds. */
export const CHILD_VARIABLE = 'QUORATE_WATCHED_ROUND';
