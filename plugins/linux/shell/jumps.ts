/** Jumps out of a command text. They unwind the interpreter and are not errors. */

export abstract class Jump extends Error {
  /** @param code the exit code of a command text that ends with this jump */
  constructor(readonly code = 0) {
    super();
  }
}

/** `exit`: the shell ends. */
export class ExitShell extends Jump {}

/** Ctrl-C, or a failed expansion in an interactive shell: skips the rest of the text. */
export class Interrupted extends Jump {}

/** `return` in a function or a sourced file. */
export class ReturnFromSource extends Jump {}

/** `break` and `continue`. */
export class LoopJump extends Jump {
  constructor(
    readonly kind: 'break' | 'continue',
    readonly levels: number,
  ) {
    super();
  }
}
