/** `Shell::Formatter::Console`: prints rows in columns, which have fixed widths in a terminal. */

import type { System } from '../../../core/plugin/index.ts';

/** The terminal width of the recorded real shell session. Fixed, since simulated programs cannot query it. */
const TERMINAL_WIDTH = 120;

export class Console {
  /** The terminal width; 0 if the output is a file or a pipe. */
  private readonly width: number;
  private rows = 0;

  constructor(private readonly sys: System) {
    this.width = sys.stdin.interactive ? TERMINAL_WIDTH : 0;
  }

  line(text = ''): void {
    this.sys.stdout.write(`${text}\n`);
  }

  write(text: string): void {
    this.sys.stdout.write(text);
  }

  header(...cells: readonly string[]): void {
    this.print(cells, false);
    this.rows = 0;
  }

  row(...cells: readonly string[]): void {
    this.print(cells, true);
    this.rows += 1;
  }

  /** Prints one row for each text, and the footer. */
  list(texts: readonly string[]): void {
    for (const text of texts) this.row(text);
    this.footer(texts.length);
  }

  /** `3 row(s)` */
  footer(rows = this.rows): void {
    this.line(`${rows} row(s)`);
  }

  private print(cells: readonly string[], isInset: boolean): void {
    const [first = '', second, ...others] = cells;
    if (others.length > 0) return this.line(` ${cells.join(' ')}`);
    if (second === undefined) {
      for (const part of cut(first, this.width)) this.line(part);
      return;
    }

    const left = Math.floor(this.width / 4);
    const texts = cut(first, left);
    const cellTexts = cut(second, this.width === 0 ? 0 : this.width - left - 2);
    for (let at = 0; at < Math.max(texts.length, cellTexts.length); at++) {
      const start = (texts[at] ?? '').padEnd(left);
      const end = cellTexts[at] ?? '';
      // Trims trailing spaces, which would wrap in a narrower terminal.
      this.line(isInset ? ` ${start} ${end}`.trimEnd() : `${start}  ${end}`.trimEnd());
    }
  }
}

function cut(text: string, width: number): readonly string[] {
  if (width === 0) return [text];
  const parts: string[] = [];
  for (let at = 0; at < text.length; at += width) parts.push(text.slice(at, at + width));
  return parts;
}
