/** Detects multi-line commands: a trailing backslash or pipe, or an open quote, here-document or loop. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { ShellInput, ShellIO } from './shell-io.ts';

/** @param forProgram returns true if the input goes to a running program, which takes it line by line */
export async function readCommand(
  io: ShellIO,
  prompt: string,
  forProgram: () => boolean,
): Promise<ShellInput> {
  const typed = await io.read(prompt);
  if ('key' in typed || typed.line.trimStart().startsWith(':') || forProgram()) return typed;

  let { line } = typed;
  while (isUnfinished(line)) {
    const more = await io.read('> ');
    if ('key' in more) {
      if (more.key === '^C') return more;
      throw new QuorateError('shell/unfinished');
    }
    line += `\n${more.line}`;
  }

  return { line };
}

const QUOTED = String.raw`\\.|'[^']*'|"(?:[^"\\]|\\.)*"`;
/**
 * In order: skipped text (blanks, a comment, an escaped newline); the start of a here-document, whose delimiter is
 * captured; a word or a redirection; a separator. `((…))` is one word, so that a shift in it starts no here-document.
 */
const TOKEN = [
  String.raw`[^\S\n]+|#[^\n]*|\\\n`,
  String.raw`<<-?[ \t]*(?:'(?<single>[^']+)'|"(?<double>[^"]+)"|\\?(?<plain>[\w.-]+))`,
  String.raw`(?<word>\(\([^\n]*?\)\)|<<<|[<>]&?|(?:[^\s;&|()<>'"\\]|${QUOTED})+)`,
  String.raw`(?<separator>&&|[\n;&|()])`,
].join('|');
/** The change in nesting depth for each shell keyword: +1 if it opens a block, -1 if it closes one. */
const DEPTH_CHANGE_BY_KEYWORD = new Map([
  ...['if', 'for', 'while', 'until', 'case', '{'].map((word) => [word, 1] as const),
  ...['fi', 'done', 'esac', '}'].map((word) => [word, -1] as const),
]);
const BEFORE_COMMAND = ['if', 'then', 'elif', 'else', 'while', 'until', 'do', '{', '!', 'time'];

export function isUnfinished(text: string): boolean {
  const tokens = new RegExp(TOKEN, 'sy');

  // The delimiters of the here-documents that are still open.
  const openDelimiters: string[] = [];
  let blockDepth = 0;
  // Whether the next word starts a command. Keywords count only there, so `echo if` opens no block.
  let isAtCommandStart = true;
  // True after `&&` or `|`. That covers `||`, which is read as two `|`.
  let needsCommand = false;

  while (tokens.lastIndex < text.length) {
    const match = tokens.exec(text);
    // The command is unfinished if tokenizing fails, which only an unclosed quote or a trailing backslash causes.
    if (!match) return true;

    const { single, double, plain, word, separator } = match.groups!;
    const delimiter = single ?? double ?? plain;
    if (delimiter !== undefined) openDelimiters.push(delimiter);
    else if (word !== undefined) {
      if (isAtCommandStart) blockDepth += DEPTH_CHANGE_BY_KEYWORD.get(word) ?? 0;
      isAtCommandStart &&= BEFORE_COMMAND.includes(word);
      needsCommand = false;
    } else if (separator !== undefined) {
      isAtCommandStart = true;
      if (separator !== '\n') needsCommand = separator === '|' || separator === '&&';
      else tokens.lastIndex = skipHereDocuments(text, tokens.lastIndex, openDelimiters);
    }
  }

  return blockDepth > 0 || needsCommand || openDelimiters.length > 0;
}

/** Returns the offset after the here-documents, and removes the terminated ones from `ends`. */
function skipHereDocuments(text: string, from: number, ends: string[]): number {
  let at = from;
  while (ends.length > 0 && at < text.length) {
    const newline = text.indexOf('\n', at);
    const end = newline < 0 ? text.length : newline;
    if (text.slice(at, end).replace(/^\t+/, '') === ends[0]) ends.shift();
    at = end + 1;
  }
  return at;
}
