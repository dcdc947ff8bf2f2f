/**
 * Splits a line of zkCli.sh into words. A quote groups words only at the start of a word, and an
 * unmatched quote is dropped. A line of blanks is one word, which is not a valid command.
 */

export function splitCliLine(line: string): string[] {
  if (/^\s+$/.test(line)) return [line.slice(-1)];
  const found = line.matchAll(/(["'])(?<quoted>.*?)\1|(?![\s"'])\S+/g);
  return [...found].map((match) => match.groups?.quoted ?? match[0]);
}
