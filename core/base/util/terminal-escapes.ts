/** What a terminal shows of a real program's output. */

import { stripVTControlCharacters } from 'node:util';

/** Removes colours and other escape sequences, and the carriage returns of line ends. */
export function asShownOnTerminal(output: string): string {
  const plain = output.includes('\u001b') ? stripVTControlCharacters(output) : output;
  return plain.replaceAll('\r\n', '\n');
}
