/** Formats an excerpt of a file with line numbers and a marker below the location. */

import { SECRET_MASK } from '../../core/base/util/secret-names.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { Style } from './style.ts';
import { displayWidth, padStart, truncate } from './width.ts';

const CONTEXT = 2;
/** The columns that a row reserves besides its line number and text. */
const MARGIN_WIDTH = 6;
/** When a long line is cut, at least this many columns of the marked text, and of the text before it, stay visible. */
const MIN_MARKED = 8;

export interface ExcerptOptions {
  readonly style: Style;
  readonly columns: number | undefined;
  readonly linesBefore?: number;
  /** Text after the marker. */
  readonly remark?: string | undefined;
}

/** Returns unindented lines, or none if the location is not in the text. `SecretMask.reader` supplies a text without secrets. */
export function formatExcerpt(text: string, at: Span, options: ExcerptOptions): string[] {
  const { style, remark, linesBefore = CONTEXT } = options;
  // A carriage return would move the cursor of a terminal back over the line.
  const lines = text.split('\n').map((line) => line.split('\r')[0]!);
  if (at.line < 1 || at.line > lines.length) return [];

  const numbers = String(at.line).length;
  const room = (options.columns ?? Number.POSITIVE_INFINITY) - numbers - MARGIN_WIDTH;

  const numbered = (line: number, content: string) => {
    const mark = line === at.line ? style.red('>') : ' ';
    const number = style.dim(`${padStart(String(line), numbers)} |`);
    return `${mark} ${number} ${truncate(content, room)}`.trimEnd();
  };

  const shown: string[] = [];
  for (let line = Math.max(1, at.line - linesBefore); line < at.line; line++)
    shown.push(numbered(line, shortenMasks(expandTabs(lines[line - 1]!))));

  const { line, before, length } = markedLine(expandTabs(lines[at.line - 1]!), at, room);
  const caret = '^'.repeat(Math.max(1, Math.min(length, room - before)));
  const below = (indent: number, content: string) =>
    `  ${style.dim(`${' '.repeat(numbers)} |`)} ${' '.repeat(indent)}${style.red(content)}`;
  shown.push(numbered(at.line, line));
  if (remark === undefined) return [...shown, below(before, caret)];

  // Shorten the marker to make room for the remark, because a wrapped marker would point at other text.
  const caretRoom = room - before - displayWidth(remark) - 1;
  if (caretRoom < 1) return [...shown, below(before, caret), below(0, remark)];
  return [...shown, below(before, `${caret.slice(0, caretRoom)} ${remark}`)];
}

/** The line with the position and width of its marker. Its start is cut if the marker would be out of view. */
function markedLine(source: string, { column, length }: Span, room: number) {
  const whole = shortenMasks(source);
  const start = shortenMasks(source.slice(0, column - 1)).length;
  const end = shortenMasks(source.slice(0, column - 1 + length)).length;
  const isHidden = displayWidth(whole.slice(0, start)) >= room - MIN_MARKED;
  const skipped = isHidden ? Math.max(0, start - MIN_MARKED) : 0;
  const head = (skipped > 0 ? '…' : '') + whole.slice(skipped, start);
  return {
    line: head + whole.slice(start),
    before: displayWidth(head),
    length: displayWidth(whole.slice(start, end)),
  };
}

/** Collapses each run of mask characters, which would otherwise reveal the length of the secret. */
function shortenMasks(text: string): string {
  return text.replace(/…+/g, SECRET_MASK);
}

function expandTabs(line: string): string {
  return line.replace(/\r$/, '').replaceAll('\t', '  ');
}
