/**
 * Splits a zkCli.sh line into arguments. A quote takes effect only at the start of an argument, and an
 * unmatched quote is dropped. A whitespace-only line yields one argument, which is not a valid command.
 */

export function splitCliLine(line: string): string[] {
  if (/^\s+$/.test(line)) return [line.slice(-1)];
  const found = line.matchAll(/(["'])(?<quoted>.*?)\1|(?![\s"'])\S+/g);
  return [...found].map((match) => match.groups?.quoted ?? match[0]);
}
