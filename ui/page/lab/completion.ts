/** Tab completion of the last word of a line. */

export interface Completion {
  /** The common prefix of all candidates, without the part that is already typed. */
  readonly rest: string;
  readonly choices: readonly string[];
}

/** Completes the last word of `typed` from the candidates in `found`. A complete candidate ends with a space. */
export function completeWord(typed: string, found: readonly string[]): Completion {
  // Paths and options can also begin in the middle of a word: `--conf=/etc`.
  const words = [/\S*$/, /[^\s=:'"]*$/].map((pattern) => pattern.exec(typed)![0]);
  for (const word of words) {
    const fitting = found.filter((candidate) => candidate.startsWith(word));
    if (fitting.length === 0) continue;
    const common = fitting.reduce(commonStart);
    return {
      rest: common.slice(word.length),
      choices: fitting.map((candidate) => candidate.trim()),
    };
  }
  return { rest: '', choices: [] };
}

function commonStart(a: string, b: string): string {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return a.slice(0, length);
}
