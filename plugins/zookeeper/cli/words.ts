/**
 * Splits a line of zkCli.sh into words. Quotes group a word only at its start, and one without a
 * partner is dropped. There is no other syntax. A line of blanks is one word, and no command.
 */

export function wordsOf(line: string): string[] {
  if (/^\s+$/.test(line)) return [line.slice(-1)];
  const found = line.matchAll(/(["'])(?<quoted>.*?)\1|(?![\s"'])\S+/g);
  return [...found].map((match) => match.groups?.quoted ?? match[0]);
}
