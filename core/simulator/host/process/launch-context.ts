/** What a shell knows about a command beyond its arguments and environment. Children inherit it. It is not traced. */

export interface LaunchContext {
  /** The id of the typed command, or 0. */
  readonly command: number;
  /** Whether Quorate wrote the command, as for a start stage or a systemd unit. */
  readonly isGenerated?: boolean;
  /** The variables that the scenario has set, as opposed to those with which the host starts every shell. */
  readonly variables: ReadonlySet<string>;
  /** Whether the step has a `dir`. */
  readonly hasDirectory: boolean;
  /** The locks that `flock` has taken for the command. */
  readonly fileLocks?: readonly { readonly inode: number; readonly isShared: boolean }[];
}

export const PLAIN_LAUNCH: LaunchContext = {
  command: 0,
  variables: new Set(),
  hasDirectory: false,
};
