/** Formats an excerpt of a file with line numbers and a marker below the location. */

import { SECRET_MASK } from '../../core/base/util/secret-names.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { Style } from './style.ts';
import { displayWidth, padStart, truncate } from './width.ts';

const CONTEXT_LINES = 2;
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
  const { style, remark, linesBefore = CONTEXT_LINES } = options;
  // A carriage return would move the cursor of a terminal back over the line.
  const lines = text.split('\n').map((line) => line.split('\r')[0]!);
  if (at.line < 1 || at.line > lines.length) return [];

  const numberWidth = String(at.line).length;
  const room = (options.columns ?? Number.POSITIVE_INFINITY) - numberWidth - MARGIN_WIDTH;

  const numberedRow = (line: number, content: string) => {
    const mark = line === at.line ? style.red('>') : ' ';
    const number = style.dim(`${padStart(String(line), numberWidth)} |`);
    return `${mark} ${number} ${truncate(content, room)}`.trimEnd();
  };

  const rows: string[] = [];
  for (let line = Math.max(1, at.line - linesBefore); line < at.line; line++)
    rows.push(numberedRow(line, shortenMasks(expandTabs(lines[line - 1]!))));

  const {
    line,
    before: markerOffset,
    length,
  } = markedLine(expandTabs(lines[at.line - 1]!), at, room);
  const caret = '^'.repeat(Math.max(1, Math.min(length, room - markerOffset)));
  const markerRow = (indent: number, content: string) =>
    `  ${style.dim(`${' '.repeat(numberWidth)} |`)} ${' '.repeat(indent)}${style.red(content)}`;
  rows.push(numberedRow(at.line, line));
  if (remark === undefined) return [...rows, markerRow(markerOffset, caret)];

  // Shorten the marker to make room for the remark, because a wrapped marker would point at other text.
  const caretRoom = room - markerOffset - displayWidth(remark) - 1;
  if (caretRoom < 1) return [...rows, markerRow(markerOffset, caret), markerRow(0, remark)];
  return [...rows, markerRow(markerOffset, `${caret.slice(0, caretRoom)} ${remark}`)];
}

/** The line with the position and width of its marker. Its start is cut if the marker would be out of view. */
function markedLine(source: string, { column, length }: Span, room: number) {
  const fullLine = shortenMasks(source);
  const start = shortenMasks(source.slice(0, column - 1)).length;
  const end = shortenMasks(source.slice(0, column - 1 + length)).length;
  const isHidden = displayWidth(fullLine.slice(0, start)) >= room - MIN_MARKED;
  const skipped = isHidden ? Math.max(0, start - MIN_MARKED) : 0;
  const head = (skipped > 0 ? '…' : '') + fullLine.slice(skipped, start);
  return {
    line: head + fullLine.slice(start),
    before: displayWidth(head),
    length: displayWidth(fullLine.slice(start, end)),
  };
}

/** Collapses each run of mask characters, which would otherwise reveal the length of the secret. */
function shortenMasks(text: string): string {
  return text.replace(/…+/g, SECRET_MASK);
}

function expandTabs(line: string): string {
  return line.replace(/\r$/, '').replaceAll('\t', '  ');
}
