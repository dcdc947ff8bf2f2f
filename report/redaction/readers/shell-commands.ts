/** Groups shell tokens into commands, and decodes their words. Unlike the simulated shell, it accepts any text. */

import { joinRawBytes } from '../../../core/stdlib/formats/raw-bytes.ts';
import { readEscape } from '../../../core/stdlib/formats/shell-escapes.ts';
import { type ShellWordPart, shellParts, shellTokens } from '../shell-words.ts';
import type { TextEdit } from '../text-edits.ts';
import type { MappedText } from './mapped-text.ts';

export interface LocatedPart {
  readonly kind: ShellWordPart['kind'];
  readonly written: MappedText;
}

export interface DecodedWord {
  readonly written: MappedText;
  /** Without quotes and escapes. Expansions stay as they are written. */
  readonly value: MappedText;
  readonly parts: readonly LocatedPart[];
}

export interface ParsedCommand {
  readonly words: DecodedWord[];
  /** Here-documents and here-strings. */
  readonly inputs: DecodedWord[];
  /** The targets of the other redirections. */
  readonly files: DecodedWord[];
  /** The command that this one reads from through a pipe. */
  readonly piped: ParsedCommand | undefined;
}

/** What a backslash escapes, by the open quote ('' outside quotes). Inside single quotes, it escapes nothing. */
const ESCAPED: Readonly<Record<string, RegExp>> = { '': /\\./gs, '"': /\\[$`"\\\n]/g };
const ESCAPED_IN_HEREDOC = /\\[$`\\\n]/g;
const REDIRECTION = /^[\d&]*[<>]/;
const UNESCAPED_VARIABLE = /(?<!\\)\$\w+/dg;
const RAW_BYTE = /\p{Cs}/gu;
const FINAL_RAW_BYTE = /\p{Cs}$/u;
const SEPARATOR = /^[;&|()\n]$/;

export function splitScript(script: MappedText): {
  commands: ParsedCommand[];
  comments: MappedText[];
} {
  const commands = [createCommand(undefined)];
  const comments: MappedText[] = [];
  // The here-documents whose bodies are still to come, in order. A quoted delimiter (`<<'EOF'`) makes a body literal.
  const heredocs: { command: ParsedCommand; isLiteral: boolean }[] = [];
  let end = 0;
  let previous = '';

  for (const token of shellTokens(script.text)) {
    // The tokens cover everything but the comments.
    const start = script.text.indexOf(token.raw, end);
    if (start > end) comments.push(script.slice(end, start));
    end = start + token.raw.length;
    if (token.kind === 'blank') continue;

    const written = script.slice(start, end);
    const command = commands.at(-1)!;

    if (token.kind === 'heredoc') {
      const heredoc = heredocs.shift();
      heredoc?.command.inputs.push(readHeredoc(written, heredoc.isLiteral));
    } else if (token.kind === 'word') {
      const word = readWord(written, token.parts);
      if (previous === '<<' || previous === '<<-')
        heredocs.push({ command, isLiteral: word.value.text !== token.raw });
      else if (previous === '<<<') command.inputs.push(word);
      else if (REDIRECTION.test(previous)) command.files.push(word);
      else command.words.push(word);
    } else if (endsCommand(token.raw, previous, command))
      commands.push(createCommand(token.raw === '|' ? command : undefined));
    previous = token.raw;
  }

  if (end < script.text.length) comments.push(script.slice(end));
  return { commands, comments };
}

function createCommand(piped: ParsedCommand | undefined): ParsedCommand {
  return { words: [], inputs: [], files: [], piped };
}

/** A pipe continues on the next line, and the items of an array stay with `NAME=`. */
function endsCommand(operator: string, previous: string, { words }: ParsedCommand): boolean {
  if (operator === '\n' && words.length === 0 && previous === '|') return false;
  return SEPARATOR.test(operator) && !(operator === '(' && previous.endsWith('='));
}

export function locateParts(written: MappedText, parts: readonly ShellWordPart[]): LocatedPart[] {
  let end = 0;
  return parts.map(({ kind, raw }) => {
    end += raw.length;
    return { kind, written: written.slice(end - raw.length, end) };
  });
}

/** Removes the quotes and escapes from text in which blanks do not end a word. */
export function decodeWord(written: MappedText): MappedText {
  return readWord(written, shellParts(written.text)).value;
}

/** Decodes the escapes of `printf` and `echo -e`. */
export function decodeEscapes(written: MappedText): MappedText {
  return written.edited(ansiEscapeEdits(written.text));
}

function readWord(written: MappedText, parts: readonly ShellWordPart[]): DecodedWord {
  const edits: TextEdit[] = [];
  let offset = 0;
  let openQuote = '';
  for (const { kind, raw } of parts) {
    if (kind === 'quote') {
      edits.push({ start: offset, end: offset + raw.length, text: '' });
      openQuote = openQuote === '' ? raw : '';
    } else if (kind === 'text') {
      const partEdits =
        openQuote === "$'" ? ansiEscapeEdits(raw) : backslashEdits(raw, ESCAPED[openQuote]);
      for (const edit of partEdits)
        edits.push({ ...edit, start: offset + edit.start, end: offset + edit.end });
    }
    offset += raw.length;
  }

  return { written, value: written.edited(edits), parts: locateParts(written, parts) };
}

function readHeredoc(body: MappedText, isLiteral: boolean): DecodedWord {
  if (isLiteral) return { written: body, value: body, parts: [] };
  const parts = body
    .matches(UNESCAPED_VARIABLE)
    .map((written) => ({ kind: 'variable' as const, written }));
  return {
    written: body,
    value: body.edited(backslashEdits(body.text, ESCAPED_IN_HEREDOC)),
    parts,
  };
}

function backslashEdits(text: string, escaped: RegExp | undefined): TextEdit[] {
  return [...(escaped ? text.matchAll(escaped) : [])].map(({ 0: [, char = ''], index }) => ({
    start: index,
    end: index + 1 + char.length,
    text: char === '\n' ? '' : char,
  }));
}

function ansiEscapeEdits(text: string): TextEdit[] {
  const edits: TextEdit[] = [];
  for (let start = text.indexOf('\\'); start >= 0; start = text.indexOf('\\', edits.at(-1)!.end)) {
    const decoded = readEscape(text, start + 1, 'quote');
    const previous = edits.at(-1);
    const continuesCharacter = previous?.end === start && FINAL_RAW_BYTE.test(previous.text);
    if (continuesCharacter)
      edits[edits.length - 1] = {
        ...previous,
        end: decoded.end,
        text: joinRawBytes(previous.text + decoded.text),
      };
    else edits.push({ start, ...decoded });
  }

  // A terminal shows a byte that is not UTF-8 as U+FFFD.
  return edits.map((edit) => ({ ...edit, text: edit.text.replace(RAW_BYTE, '\ufffd') }));
}
