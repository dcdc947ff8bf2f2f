/** `quorate complete`: prints candidates for the completion scripts, in each shell's format. */

import type { Command } from 'commander';
import { bashInsertion, splitBashLine } from './bash-words.ts';
import { completionCandidates } from './candidates.ts';

/**
 * Prints one candidate per line. Bash passes two arguments: the line up to the cursor, and the current word.
 * Other shells pass the words after `quorate`, and get each candidate followed by a tab and its description.
 */
export async function completionLines(
  program: Command,
  shell: string,
  words: readonly string[],
): Promise<string[]> {
  if (shell !== 'bash') {
    const completions = await completionCandidates(program, words);
    return completions.map(({ value, about }) =>
      about === '' ? value : `${value}\t${oneLine(about)}`,
    );
  }
  const [text = '', current = ''] = words;
  const line = splitBashLine(text);
  const bashCompletions = await completionCandidates(program, line.words.slice(1));
  return bashCompletions.map(({ value }) => bashInsertion(value, current, line));
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}
