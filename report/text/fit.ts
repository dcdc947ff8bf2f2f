/**
 * Wraps lines for a narrow terminal. Prefers to break between columns (two or more spaces), then at a space,
 * then within a word. The replay command and long local addresses are never wrapped, so that they can be copied.
 */

import { stripVTControlCharacters } from 'node:util';
import { splitLines } from './clean.ts';
import { displayWidth, splitGraphemes } from './width.ts';

const MIN_ROOM = 16;
/** A word longer than a line starts on the current line if this many columns are free. */
const MIN_BEGINNING = 6;

/** Wraps lines to `columns`. Leaves them unchanged if `columns` is undefined (the output is not a terminal). */
export function fitLines(lines: readonly string[], columns: number | undefined): string[] {
  if (columns === undefined) return [...lines];
  return lines.flatMap(splitLines).flatMap((line) => {
    if (displayWidth(line) <= columns || NEVER_WRAPPED.test(line)) return [line];
    return new LineWrapper(columns, continuationPrefix(line, columns)).wrap(line);
  });
}

/** Joins lines to a text for a stream, wrapped if that is a terminal. */
export function fittedText(lines: readonly string[], { columns }: { columns?: number }): string {
  return `${fitLines(lines, columns || undefined).join('\n')}\n`;
}

const NEVER_WRAPPED = /\bnpx quorate |\b127\.0\.0\.1:\d+\S{40}/;
/** A margin (`│ `), or a label column (`   expected  `). */
const MARGIN = /^[^│]{0,30}│ /;
const LABEL = /^ {3}[a-z][a-z ]{8} (?=\S)/;

/**
 * Returns the prefix of a line's continuation rows. They repeat its `│` margin, or align with the text after its label,
 * or else are indented two spaces more than the line. The prefix shrinks to leave `MIN_ROOM` columns for text.
 */
function continuationPrefix(line: string, columns: number): string {
  const plain = stripVTControlCharacters(line);
  const margin = MARGIN.exec(plain)?.[0];
  if (margin !== undefined && displayWidth(margin) <= columns - MIN_ROOM) {
    return `${' '.repeat(displayWidth(margin) - 2)}│ `;
  }
  const labelWidth = LABEL.exec(plain)?.[0].length;
  const blanks = /^ */.exec(plain)![0].length;
  return ' '.repeat(Math.max(0, Math.min(labelWidth ?? blanks + 2, columns - MIN_ROOM)));
}

/** A colour sequence, a run of spaces, or a run of other characters. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one
const PIECES = /\u001b\[[\d;]*m| +|[^ \u001b]+/g;
const RESET = '\u001b[0m';

class LineWrapper {
  private readonly lines: string[] = [];
  private line = '';
  /** The display width of `line` so far. */
  private lineWidth = 0;
  /** The spaces and colour sequences since the last word. The spaces are dropped if the line breaks here. */
  private gap: string[] = [];
  /** The colour sequences in effect, which are emitted again after a line break. */
  private activeColours: string[] = [];

  constructor(
    private readonly maxWidth: number,
    private readonly indent: string,
  ) {}

  wrap(line: string): string[] {
    for (const piece of line.matchAll(PIECES)) {
      const [text] = piece;
      if (text.startsWith('\u001b') || text.startsWith(' ')) this.gap.push(text);
      else this.appendWord(text, line.slice(piece.index));
    }
    this.lines.push(this.line + this.gap.filter(isColour).join(''));
    return this.lines;
  }

  /**
   * Appends a word, after a line break if it does not fit. Also breaks before a table cell that fits whole on the
   * next row, but not on this one. `rest` is the input from this word on.
   */
  private appendWord(word: string, rest: string): void {
    const blanks = this.gap.filter((piece) => !isColour(piece)).join('').length;
    const room = this.maxWidth - this.lineWidth - blanks;
    const nextRowRoom = this.maxWidth - displayWidth(this.indent);
    // The width of the cell that starts here, up to the next two spaces.
    const cellWidth = blanks > 1 ? displayWidth(rest.split('  ', 1)[0]!) : 0;
    const isFirstWord = this.lineWidth === 0;
    const isTooLong = displayWidth(word) > nextRowRoom;
    const fits = isTooLong ? room >= MIN_BEGINNING : displayWidth(word) <= room;
    const breaks = !fits || (cellWidth > room && cellWidth <= nextRowRoom);
    if (breaks && !isFirstWord) this.break();
    else this.writeGap(blanks);
    this.write(word);
  }

  private write(word: string): void {
    if (this.lineWidth + displayWidth(word) <= this.maxWidth) {
      this.line += word;
      this.lineWidth += displayWidth(word);
      return;
    }
    for (const letter of splitGraphemes(word)) {
      const letterWidth = displayWidth(letter);
      if (this.lineWidth + letterWidth > this.maxWidth) this.break();
      this.line += letter;
      this.lineWidth += letterWidth;
    }
  }

  private writeGap(blanks: number): void {
    for (const piece of this.gap) if (isColour(piece)) this.trackColour(piece);
    this.line += this.gap.join('');
    this.lineWidth += blanks;
    this.gap = [];
  }

  /** Ends the line. Active colours are reset at its end and restored on the next line. */
  private break(): void {
    const isColoured = this.activeColours.length > 0;
    for (const piece of this.gap.filter(isColour)) this.trackColour(piece);
    this.lines.push(this.line + (isColoured ? RESET : ''));
    this.line = this.indent + this.activeColours.join('');
    this.lineWidth = displayWidth(this.indent);
    this.gap = [];
  }

  private trackColour(colour: string): void {
    if (RESET_SEQUENCES.has(colour)) this.activeColours.pop();
    else this.activeColours.push(colour);
  }
}

function isColour(piece: string): boolean {
  return piece.startsWith('\u001b');
}

/** Sequences that reset a colour or weight. */
const RESET_SEQUENCES: ReadonlySet<string> = new Set(
  [0, 22, 23, 24, 27, 28, 29, 39, 49].map((code) => `\u001b[${code}m`),
);
