/** cut: selects fields or characters of each line. */

import { command } from '../lib/command.ts';
import { reasonOf } from '../lib/failure.ts';
import { linesOf, readText } from '../lib/files.ts';
import { parseOptions, UsageError } from '../lib/options.ts';

export const cut = command({
  name: 'cut',
  summary: 'Prints parts of lines',
  usage: 'cut (-f LIST [-d CHAR] [-s] | -c LIST) [FILE]...',
  async main(sys, args) {
    const options = parseOptions(args, {
      flags: 's',
      values: 'fdcb',
      long: { fields: 'f', delimiter: 'd', characters: 'c', bytes: 'b' },
    });
    const delimiter = options.value('d') ?? '\t';
    const fields = options.value('f');
    const list = fields ?? options.value('c') ?? options.value('b');
    if (list === undefined) {
      throw new UsageError('you must specify a list of bytes, characters, or fields');
    }
    if ([...delimiter].length > 1) throw new UsageError('the delimiter must be a single character');
    const isChosen = readList(list);
    let code = 0;
    for (const path of options.operands.length > 0 ? options.operands : ['-']) {
      const text = await readText(sys, path).catch((error: unknown) => {
        code = sys.fail(1, `cut: ${path}: ${reasonOf(error)}`);
        return '';
      });
      for (const line of linesOf(text)) {
        if (fields !== undefined && !line.includes(delimiter)) {
          if (!options.has('s')) sys.stdout.write(`${line}\n`);
          continue;
        }
        const joint = fields === undefined ? '' : delimiter;
        const parts = fields === undefined ? [...line] : line.split(delimiter);
        sys.stdout.write(`${parts.filter((_, at) => isChosen(at + 1)).join(joint)}\n`);
      }
    }
    return code;
  },
});

/** `1,3-5,7-` */
function readList(text: string): (position: number) => boolean {
  const ranges = text.split(',').map((range) => {
    const found = /^(\d*)(-?)(\d*)$/.exec(range);
    if (!found || (found[1] === '' && found[3] === '')) {
      throw new UsageError(`invalid field value ‘${range}’`);
    }
    const first = found[1] === '' ? 1 : Number(found[1]);
    if (first === 0) throw new UsageError('fields are numbered from 1');
    const last = found[2] === '' ? first : found[3] === '' ? Infinity : Number(found[3]);
    return [first, last] as const;
  });
  return (position) => ranges.some(([first, last]) => position >= first && position <= last);
}
