/** Lays out the labelled rows of a failure, and shortens them until they fit a screen. */

import { stripVTControlCharacters } from 'node:util';
import { fitLines } from '../text/fit.ts';
import type { Style } from '../text/style.ts';
import { pluralize } from '../text/units.ts';
import { padEnd, truncate } from '../text/width.ts';

export const INDENT = '   ';
export const LABEL_WIDTH = 10;
/** A short report has the same content in every terminal, so it is always measured at this width. */
export const SCREEN_COLUMNS = 80;
export const ROOM = SCREEN_COLUMNS - INDENT.length - LABEL_WIDTH;

/** A label and the lines printed beside it. A row without lines is omitted. */
export type LabelledRow = readonly [label: string, lines: readonly string[]];

/** A row that can take less room. */
export interface Part {
  readonly label: string;
  /** The lines for a height. They should not be higher, but may be if nothing can be left out. */
  lines(height: number): readonly string[];
  /** The rows that it gets even on a full screen. */
  readonly minHeight: number;
  /** The rows that it needs to make its point. */
  readonly usualHeight: number;
  readonly maxHeight: number;
}

/** A part that shows as many of its first lines as fit. */
export function textPart(
  label: string,
  lines: readonly string[],
  heights: Omit<Part, 'label' | 'lines'>,
): Part {
  return { label, lines: (height) => firstLines(lines, height), ...heights };
}

/** A part that is never shortened, since half of an advice is of no use. */
export function wholePart(label: string, lines: readonly string[]): Part {
  const height = heightOf(lines);
  return { label, lines: () => lines, minHeight: height, usualHeight: height, maxHeight: height };
}

export function labelled(rows: readonly LabelledRow[], style: Style): string[] {
  return rows.flatMap(([label, lines]) =>
    lines.map((line, at) => {
      const head = style.dim(padEnd(at === 0 ? label : '', LABEL_WIDTH));
      return `${INDENT}${label === '' ? '' : head}${line}`.trimEnd();
    }),
  );
}

/** The rows of the screen that these lines take beside a label. */
export function heightOf(lines: readonly string[]): number {
  const margin = ' '.repeat(INDENT.length + LABEL_WIDTH);
  return fitLines(
    lines.map((line) => margin + line),
    SCREEN_COLUMNS,
  ).length;
}

/** Does not lay out a text that is plainly too long, since an output can have any size. */
export function fits(lines: readonly string[], height: number): boolean {
  const isShort = (line: string) => stripVTControlCharacters(line).length <= 2 * height * ROOM;
  return lines.length <= height && lines.every(isShort) && heightOf(lines) <= height;
}

/** Shares `height` rows among parts, the most important first. The last parts may get none. */
export function fitParts(ranked: readonly Part[], height: number): Map<Part, readonly string[]> {
  const shown = new Map<Part, readonly string[]>();
  for (const size of ['minHeight', 'usualHeight', 'maxHeight'] as const) {
    for (const part of ranked) {
      const others = [...shown].flatMap(([other, lines]) => (other === part ? [] : lines));
      const rows = Math.max(part.minHeight, Math.min(part[size], height - heightOf(others)));
      const lines = rows > 0 ? part.lines(rows) : [];
      if (size === 'minHeight' || fits(lines, rows)) shown.set(part, lines);
    }
  }
  return shown;
}

/** Cuts a line to a height, if possible after an item of a list. The `end`, such as a file and line, is kept. */
export function clip(line: string, height: number, end = ''): string {
  if (fits([line + end], height)) return line + end;
  let kept = truncate(stripVTControlCharacters(line), height * ROOM);
  while (heightOf([`${kept} …${end}`]) > height && kept.includes(' '))
    kept = kept.slice(0, kept.lastIndexOf(' ')).trimEnd();
  const comma = kept.lastIndexOf(', ');
  return `${comma > kept.length - ROOM / 2 && comma > 0 ? kept.slice(0, comma + 1) : kept} …${end}`;
}

/** The first lines that fit a height, and the number of the others. */
export function firstLines(lines: readonly string[], height: number): string[] {
  if (height === 0) return [];
  if (fits(lines, height)) return [...lines];
  const [first = '', ...more] = lines;
  if (more.length === 0 || height === 1) return [clip(first, height)];
  const kept = [clip(first, height - 1)];
  for (const line of more) {
    if (!fits([...kept, line], height - 1)) break;
    kept.push(line);
  }
  const left = lines.length - kept.length;
  const room = height - heightOf(kept);
  return [...kept, left === 1 ? clip(lines.at(-1)!, room) : `… ${pluralize(left, 'more line')}`];
}
