/** Splits a command line that no shell will run, such as the command of a container, into its words. */

import { expandPlaceholders } from '../../plugin/values/placeholders.ts';

/** Blanks, a quoted string, an escaped character, a placeholder, or any other character. */
const TOKEN = /(\s+|\\\n)|'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)|(\$\{\{[^\s}]*\}\})|(.)/gs;
/** What a shell would interpret, and a quote or backslash that is never closed. */
const SHELL_SYNTAX = /[$`;&|<>'"\\]/;
const EXPANSION = /(?<!\\)(?:\\\\)*(\$(?!\{\{)|`)/;
const ESCAPE_IN_DOUBLE_QUOTES = /\\(["\\$`])/g;

export type SplitCommand = { readonly words: string[] } | { readonly shellSyntax: string };

/** Quotes and backslashes work as in `sh`. A placeholder stays in its word, although it may contain blanks. */
export function splitCommand(line: string): SplitCommand {
  const compacted = expandPlaceholders(
    line,
    (name, field) => `\${{${field === undefined ? name : `${name}.${field}`}}}`,
  );

  const words: string[] = [];
  let isInWord = false;
  for (const [, blanks, single, double, escaped, placeholder, other] of compacted.matchAll(TOKEN)) {
    const shellSyntax = other?.match(SHELL_SYNTAX)?.[0] ?? double?.match(EXPANSION)?.[1];
    if (shellSyntax !== undefined) return { shellSyntax };

    const text =
      single ?? double?.replace(ESCAPE_IN_DOUBLE_QUOTES, '$1') ?? escaped ?? placeholder ?? other;
    if (text !== undefined) words.push((isInWord ? words.pop() : '') + text);
    isInWord = blanks === undefined;
  }
  return { words };
}
