/** column: arranges lines in columns, or aligns their fields, as util-linux does. */

import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { forEachPath, linesOf, orStdin, readToEnd } from '../lib/files.ts';
import { escapeInBracket } from '../lib/glob.ts';

const DEFAULT_WIDTH = '80';
const TAB_WIDTH = 8;

/** Latin, Greek and Cyrillic. */
const NARROW = /[ -~\u00a0-\u02ff\u0370-\u0482]/;
/** Chinese, Japanese and Korean. */
const WIDE = /[\u3000-\u3029\u3041-\u3096\u30a0-\u30ff\u4e00-\u9fff\uac00-\ud7a3\uff01-\uff60]/;

export const column = command({
  name: 'column',
  summary: 'Arranges lines in columns, or aligns their fields as a table',
  usage: 'column [-x] [-c WIDTH] [-t [-s SEPARATORS] [-o SEPARATOR]] [FILE]...',
  options: {
    flags: 'tx',
    values: 'cso',
    long: {
      table: 't',
      fillrows: 'x',
      'output-width': 'c',
      separator: 's',
      'output-separator': 'o',
    },
  },
  async main(sys, options) {
    if (options.has('t') && options.has('x', 'c')) throw new NotModelled('option -t with -x or -c');
    const width = options.value('c') ?? sys.env.get('COLUMNS') ?? DEFAULT_WIDTH;
    if (!options.has('t') && !/^[1-9]\d*$/.test(width)) throw new NotModelled(`the width ${width}`);

    const lines: string[] = [];
    const failure = (path: string) => `column: ${path}`;
    const code = await forEachPath(sys, orStdin(options.operands), failure, async (path) => {
      for (const line of linesOf(new TextDecoder().decode(await readToEnd(sys, path)))) {
        if (line.trim() !== '') lines.push(line);
      }
    });

    if (!options.has('t')) {
      for (const row of fill(lines, Number(width), options.has('x'))) sys.print(row);
      return code;
    }

    const rows = lines.map((line) => splitCells(line, options.value('s')));
    for (const cells of align(rows)) sys.print(cells.join(options.value('o') ?? '  '));
    // Once it has printed a table, the real one forgets a missing file.
    return rows.length > 0 ? 0 : code;
  },
});

/** All columns have one width, a multiple of the tab width. They are filled downwards, unless `isByRow`. */
function fill(lines: readonly string[], totalWidth: number, isByRow: boolean): string[] {
  const tabsIn = (width: number) => Math.floor(width / TAB_WIDTH);
  const tabsPerColumn = 1 + lines.reduce((most, line) => Math.max(most, tabsIn(widthOf(line))), 0);
  const columnCount = Math.max(1, Math.floor(tabsIn(totalWidth) / tabsPerColumn));

  const rows = Array.from({ length: Math.ceil(lines.length / columnCount) }, (): string[] => []);
  for (const [at, line] of lines.entries())
    rows[isByRow ? Math.floor(at / columnCount) : at % rows.length]!.push(line);

  const padded = (cell: string) => cell + '\t'.repeat(tabsPerColumn - tabsIn(widthOf(cell)));
  return rows.map((cells) => cells.slice(0, -1).map(padded).join('') + cells.at(-1));
}

function splitCells(line: string, separators: string | undefined): string[] {
  if (separators === undefined) return line.split(/[ \t]/).filter(Boolean);
  return line.split(new RegExp(`[${[...separators].map(escapeInBracket).join('')}]`, 'u'));
}

/** Gives every row all columns, and pads all but the last. */
function align(rows: readonly string[][]): string[][] {
  const widths: number[] = [];
  for (const cells of rows) {
    for (const [at, cell] of cells.entries()) widths[at] = Math.max(widths[at] ?? 0, widthOf(cell));
  }

  return rows.map((cells) =>
    widths.map((width, at) => {
      const cell = cells[at] ?? '';
      return at === widths.length - 1 ? cell : cell + ' '.repeat(width - widthOf(cell));
    }),
  );
}

function widthOf(cell: string): number {
  let width = 0;
  for (const char of cell) {
    if (NARROW.test(char)) width += 1;
    else if (WIDE.test(char)) width += 2;
    else if (char > ' ') throw new NotModelled(`the width of ‘${char}’`);
  }
  return width;
}
