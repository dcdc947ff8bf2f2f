/** cut: selects fields or characters of each line. */

import { command } from '../lib/command.ts';
import { strerror, UsageError } from '../lib/errors.ts';
import { linesOf, orStdin, readText } from '../lib/files.ts';

export const cut = command({
  name: 'cut',
  summary: 'Prints parts of lines',
  usage: 'cut (-f LIST [-d CHAR] [-s] | -c LIST) [FILE]...',
  options: {
    flags: 's',
    values: 'fdcb',
    long: { fields: 'f', delimiter: 'd', characters: 'c', bytes: 'b' },
  },
  async main(sys, options) {
    const delimiter = options.value('d') ?? '\t';
    const fields = options.value('f');
    const list = fields ?? options.value('c') ?? options.value('b');
    if (list === undefined) {
      throw new UsageError('you must specify a list of bytes, characters, or fields');
    }
    if ([...delimiter].length > 1) throw new UsageError('the delimiter must be a single character');
    const isChosen = readList(list);
    let code = 0;
    for (const path of orStdin(options.operands)) {
      const text = await readText(sys, path).catch((error: unknown) => {
        code = sys.fail(1, `cut: ${path}: ${strerror(error)}`);
        return '';
      });
      for (const line of linesOf(text)) {
        if (fields !== undefined && !line.includes(delimiter)) {
          if (!options.has('s')) sys.print(line);
          continue;
        }
        const joint = fields === undefined ? '' : delimiter;
        const parts = fields === undefined ? [...line] : line.split(delimiter);
        sys.print(parts.filter((_, at) => isChosen(at + 1)).join(joint));
      }
    }
    return code;
  },
});

/** `1,3-5,7-` */
function readList(text: string): (position: number) => boolean {
  const ranges = text.split(',').map((range) => {
    const [, from = '', dash, to = ''] = /^(\d*)(-?)(\d*)$/.exec(range) ?? [];
    if (from === '' && to === '') throw new UsageError(`invalid field value ‘${range}’`);
    const first = Number(from || 1);
    if (first === 0) throw new UsageError('fields are numbered from 1');
    const last = dash ? Number(to || Infinity) : first;
    return [first, last] as const;
  });
  return (position) => ranges.some(([first, last]) => position >= first && position <= last);
}
