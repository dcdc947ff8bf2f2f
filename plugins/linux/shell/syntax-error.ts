/** A syntax error of the shell, with bash's message. */
export class ShellSyntaxError extends Error {
  /** @param excerpt the source line that bash prints below the message; omitted at the end of the text */
  constructor(
    message: string,
    readonly line: number,
    readonly excerpt?: string,
  ) {
    super(message);
  }

  /** Whether more text could complete the command: an open quote, an `if` without `fi`. */
  get incomplete(): boolean {
    return this.excerpt === undefined;
  }
}
