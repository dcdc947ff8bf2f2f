/** uniq: collapses adjacent duplicate lines. */

import { command } from '../lib/command.ts';
import { CommandError, strerror } from '../lib/errors.ts';
import { linesOf, readText } from '../lib/files.ts';
import { integer } from '../lib/numbers.ts';
import { expectOperands, type Options } from '../lib/options.ts';
import { resolvePath } from '../lib/paths.ts';

const countOf = (what: string) =>
  integer((text) => new CommandError(`${text}: invalid number of ${what}`));

export const uniq = command({
  name: 'uniq',
  summary: 'Removes or counts adjacent duplicate lines',
  usage: 'uniq [-cdui] [-f FIELDS] [-s CHARS] [-w CHARS] [INPUT [OUTPUT]]',
  options: {
    flags: 'cdui',
    numbers: {
      f: countOf('fields to skip'),
      s: countOf('bytes to skip'),
      w: countOf('bytes to compare'),
    },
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
  return (line) => {
    const fields = line.match(/[ \t]*[^ \t]*/g)!.slice(options.number('f') ?? 0);
    const part = fields.join('').slice(options.number('s')).slice(0, options.number('w'));
    return options.has('i') ? part.toUpperCase() : part;
  };
}
