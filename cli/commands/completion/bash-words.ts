/**
 * Splits a command line into words as bash does, and converts candidates to the text that bash
 * inserts. Bash splits words at `=` and `:`, and treats an open quote as part of the word.
 */

const SPECIAL_IN_DOUBLE_QUOTES = /["$`\\]/g;

const SPECIAL_OUTSIDE_QUOTES = /[\s"'$`\\!&|;()<>*?[\]{}#~]/g;

export interface BashLine {
  /** The words without quotes. The last one is being typed. */
  readonly words: readonly string[];
  /** The quote that is still open at the end, if any. */
  readonly quote: string;
}

export function splitBashLine(line: string): BashLine {
  const words: string[] = [];
  let word: string | undefined;
  let quote = '';
  for (let at = 0; at < line.length; at++) {
    const char = line[at]!;
    const isQuoted = quote !== '';
    const escapesNext = char === '\\' && quote !== "'" && at + 1 < line.length;

    if (char === quote) quote = '';
    else if (!isQuoted && (char === "'" || char === '"')) {
      quote = char;
      word ??= '';
    } else if (escapesNext) {
      at++;
      word = (word ?? '') + line[at]!;
    } else if (!isQuoted && /\s/.test(char)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else word = (word ?? '') + char;
  }

  return { words: [...words, word ?? ''], quote };
}

/** Returns the text for bash to insert. It replaces `current`, the last word as bash split it. */
export function bashInsertion(value: string, current: string, { words, quote }: BashLine): string {
  const lastWord = words.at(-1) ?? '';
  const unquoted = splitBashLine(current).words.at(-1) ?? '';
  // Bash passes a lone `=` or `:` as a separate word.
  const prefix = unquoted === '=' || unquoted === ':' ? '' : unquoted;
  const remainder = value.slice(lastWord.length - prefix.length);
  if (quote === "'") return remainder;
  if (quote === '"') return remainder.replace(SPECIAL_IN_DOUBLE_QUOTES, '\\$&');
  return remainder.replace(SPECIAL_OUTSIDE_QUOTES, '\\$&');
}
