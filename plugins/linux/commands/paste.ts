/** paste: joins the lines of files side by side. With -s, it joins all lines of each file. */

import { expandEscapes } from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { strerror } from '../lib/errors.ts';
import { linesOf, orStdin, readText } from '../lib/files.ts';

export const paste = command({
  name: 'paste',
  summary: 'Joins lines of files',
  usage: 'paste [-s] [-d CHARS] [FILE]...',
  options: {
    flags: 's',
    values: 'd',
    long: { serial: 's', delimiters: 'd' },
  },
  async main(sys, options) {
    const delimiters = parseDelimiters(options.value('d') ?? '\t');
    const paths = orStdin(options.operands);

    /** The unread lines by path. Repeated operands share an entry, so `paste - -` alternates lines of stdin. */
    const files = new Map<string, string[]>();
    let code = 0;
    for (const path of paths) {
      if (files.has(path) && path === '-') continue;
      try {
        files.set(path, linesOf(await readText(sys, path)));
      } catch (error) {
        code = sys.fail(1, `paste: ${path}: ${strerror(error)}`);
        if (!options.has('s')) return code;
      }
    }

    const rows = options.has('s') ? serialRows(paths, files) : parallelRows(paths, files);
    for (const cells of rows) sys.print(joinCells(cells, delimiters));
    return code;
  },
});

/** `\0` stands for an empty delimiter. */
function parseDelimiters(list: string): string[] {
  const { text } = expandEscapes(list.replaceAll('\\0', '\0'), 'printf');
  if (text === '') return [''];
  return [...text].map((char) => (char === '\0' ? '' : char));
}

/** One row for each file that could be read. */
function* serialRows(
  paths: readonly string[],
  files: ReadonlyMap<string, string[]>,
): Iterable<string[]> {
  for (const path of paths) {
    const lines = files.get(path);
    if (lines) yield lines.splice(0);
  }
}

/** Each row has the next line of every file. */
function* parallelRows(
  paths: readonly string[],
  files: ReadonlyMap<string, string[]>,
): Iterable<string[]> {
  const columns = paths.map((path) => (path === '-' ? files.get(path)! : [...files.get(path)!]));
  while (columns.some((column) => column.length > 0)) {
    yield columns.map((column) => column.shift() ?? '');
  }
}

/** Cycles through the delimiters. */
function joinCells(
  [first = '', ...rest]: readonly string[],
  delimiters: readonly string[],
): string {
  let line = first;
  for (const [at, cell] of rest.entries()) line += delimiters[at % delimiters.length] + cell;
  return line;
}
