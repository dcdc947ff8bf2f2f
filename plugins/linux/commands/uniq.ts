/** uniq: collapses adjacent duplicate lines. */

import { command } from '../lib/command.ts';
import { CommandError, strerror } from '../lib/errors.ts';
import { linesOf, readText } from '../lib/files.ts';
import { expectOperands, type Options } from '../lib/options.ts';
import { resolvePath } from '../lib/paths.ts';

export const uniq = command({
  name: 'uniq',
  summary: 'Joins or counts equal lines that follow each other',
  usage: 'uniq [-cdui] [-f FIELDS] [-s CHARS] [-w CHARS] [INPUT [OUTPUT]]',
  options: {
    flags: 'cdui',
    values: 'fsw',
    long: {
      count: 'c',
      repeated: 'd',
      unique: 'u',
      'ignore-case': 'i',
      'skip-fields': 'f',
      'skip-chars': 's',
      'check-chars': 'w',
    },
  },
  async main(sys, options) {
    const [input = '-', output] = expectOperands(options.operands, 0, 2);
    const keyOf = comparedPart(options);
    const groups: { readonly line: string; readonly key: string; count: number }[] = [];
    try {
      for (const line of linesOf(await readText(sys, input))) {
        const key = keyOf(line);
        const last = groups.at(-1);
        if (last?.key === key) last.count += 1;
        else groups.push({ line, key, count: 1 });
      }
    } catch (error) {
      const reason = strerror(error);
      const subject = reason === 'Is a directory' ? `error reading '${input}'` : input;
      return sys.fail(1, `uniq: ${subject}: ${reason}`);
    }
    const isShown = (count: number) => !options.has(count > 1 ? 'u' : 'd');
    const countText = (count: number) => (options.has('c') ? `${String(count).padStart(7)} ` : '');
    const text = groups
      .filter(({ count }) => isShown(count))
      .map(({ line, count }) => `${countText(count)}${line}\n`)
      .join('');
    if (output === undefined || output === '-') sys.stdout.write(text);
    else sys.disk.write(resolvePath(sys.cwd, output), text);
    return 0;
  },
});

function comparedPart(options: Options): (line: string) => string {
  const numberOf = (letter: string, what: string) => {
    const text = options.value(letter) ?? '';
    if (text === '' || /^\d+$/.test(text)) return text;
    throw new CommandError(`${text}: invalid number of ${what}`);
  };
  const fields = new RegExp(`^([ \\t]*[^ \\t]*){${numberOf('f', 'fields to skip') || 0}}`);
  const skipped = Number(numberOf('s', 'bytes to skip'));
  const width = numberOf('w', 'bytes to compare');
  return (line) => {
    const from = fields.exec(line)![0].length + skipped;
    const part = line.slice(from, width === '' ? undefined : from + Number(width));
    return options.has('i') ? part.toUpperCase() : part;
  };
}
