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
    const list = (options.value('d') ?? '\t').replaceAll('\\0', '\0');
    const joints = [...expandEscapes(list, 'printf').text];

    const join = (cells: readonly string[]) => {
      const text = cells.map((cell, at) => {
        const joint = joints.length > 0 ? joints[(at - 1) % joints.length]! : '';
        return at === 0 ? cell : `${joint === '\0' ? '' : joint}${cell}`;
      });
      sys.print(text.join(''));
    };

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

    if (options.has('s')) {
      for (const path of paths) if (files.has(path)) join(files.get(path)!.splice(0));
      return code;
    }

    const columns = paths.map((path) => (path === '-' ? files.get(path)! : [...files.get(path)!]));
    while (columns.some((column) => column.length > 0)) {
      join(columns.map((column) => column.shift() ?? ''));
    }
    return code;
  },
});
