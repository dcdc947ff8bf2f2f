/** Guesses which programs a shell command line runs, using a regular expression rather than a parser. */

/** A word where a shell expects a command, after any keywords and assignments. */
const COMMAND =
  /(?:^|[;&|(`\n]|\b(?:then|do|nohup|exec|time|xargs)\s)\s*(?:(?:if|then|elif|else|!|\w+=[^\s;&|(`]*)\s+)*([\w./~$-]+)(?![\w./~$=-])/g;

/** Returns the words in command position, including any path prefix. */
export function commandWords(text: string): string[] {
  const unquoted = text.replace(/'[^']*'|"[^"$`]*"|\d?>&\d/g, "''");
  return [...unquoted.matchAll(COMMAND)].map(([, word = '']) => word);
}
