/** The reason of a file system error, as a phrase for use in a sentence. */

/** Returns `no such file or directory` for `ENOENT: no such file or directory, open 'x'`. */
export function describeFileError(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return message.replace(/^[A-Z]+: /, '').replace(/, \w+( '.*)?$/, '');
}
