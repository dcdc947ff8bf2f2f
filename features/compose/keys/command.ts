/** `entrypoint`, `command` and the commands of hooks. */

import type { ComposeField } from '../fields/field.ts';

/**
 * One piece of a command: blanks, a shell operator, an escape, a part in single quotes, a substitution, or any other
 * character. A part that is not closed extends to the end, so that nothing is searched twice.
 */
const PIECE =
  /(?<blanks>[ \t\r\n]+)|(?<operator>[;&|<>])|\\(?<escaped>.)|'(?<literal>[^']*)'?|`[^`]*`?|\$\([^)]*\)?|./sy;
const PIECE_IN_DOUBLE_QUOTES = /\\(?<escaped>.)|[^"\\]+|./sy;
/** Unlike a shell, Compose knows these. Any other escaped character stands for itself. */
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t' };

/** Returns a list as it is. As Compose does, splits a string at unquoted blanks, up to its first shell operator. */
export function argvOf({ last }: ComposeField): string[] {
  const { text } = last;
  return text === undefined ? last.texts : splitCommand(text).words;
}

export function isCommandCut(service: ComposeField): boolean {
  return ['entrypoint', 'command'].some(
    (key) => splitCommand(service.get(key).last.text ?? '').afterOperator.trim() !== '',
  );
}

export function splitCommand(command: string): { words: string[]; afterOperator: string } {
  const words: string[] = [];
  let word: string | undefined;
  let isInDoubleQuotes = false;
  let at = 0;

  while (at < command.length) {
    const pattern: RegExp = isInDoubleQuotes ? PIECE_IN_DOUBLE_QUOTES : PIECE;
    pattern.lastIndex = at;
    const { 0: piece, groups } = pattern.exec(command)!;
    const { blanks, operator, escaped, literal } = groups!;
    at += piece.length;

    // The number in `2>` belongs to the operator.
    if (operator === '>' && /^\d+$/.test(word ?? '')) word = undefined;
    if (operator) break;

    if (blanks) {
      if (word !== undefined) words.push(word);
      word = undefined;
      continue;
    }

    word ??= '';
    if (piece === '"') isInDoubleQuotes = !isInDoubleQuotes;
    else word += escaped ? (ESCAPES[escaped] ?? escaped) : (literal ?? piece);
  }

  if (word !== undefined) words.push(word);
  return { words, afterOperator: command.slice(at) };
}

export function hookCommands(hooks: ComposeField): string[] {
  return hooks.items.map((hook) => hook.get('command').last.texts.join(' '));
}
