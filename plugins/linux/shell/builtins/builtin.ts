/** What a builtin receives: the shell, its arguments and its streams. */

import type { Shell } from '../shell.ts';
import type { Streams } from '../streams.ts';

export interface BuiltinCall {
  readonly shell: Shell;
  /** The name it was called by: `.` or `source`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly streams: Streams;
  readonly line: number;
  print(text: string): void;
  /** Prints an error with bash's prefix for builtins. */
  complain(message: string): void;
  /** Prints the usage, which bash does without the prefix. */
  usage(text: string): void;
}

/** Returns the exit code. A NotModelled error ends it with exit code 2. */
export type Builtin = (call: BuiltinCall) => number | Promise<number>;

export const NAME = /^[A-Za-z_][A-Za-z0-9_]*$/;

/** Quotes a value in double quotes, as `export -p` and `declare` print it. */
export function doubleQuote(value: string): string {
  return `"${value.replace(/[\\"$`]/g, '\\$&')}"`;
}
