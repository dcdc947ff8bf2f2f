/** Entry of the error table. */

export interface ErrorEntry {
  /** One sentence. `{name}` is replaced by the parameter. */
  readonly message: string;
  /** How to fix the error. */
  readonly hint: string;
  /** The exit code for a bug in Quorate or a plugin, or an exceeded limit. Default: 2, for invalid input. */
  readonly exit?: 3;
}
