/** seq: prints a sequence of numbers. */

import { rawCommand } from '../lib/command.ts';
import { checkSizeLimit, NotModelled, UsageError } from '../lib/errors.ts';
import { expectOperands } from '../lib/options.ts';

export const seq = rawCommand({
  name: 'seq',
  summary: 'Prints a sequence of numbers',
  usage: 'seq [FIRST [INCREMENT]] LAST',
  main(sys, args) {
    const numbers = expectOperands(args, 1, 3).map((arg) => {
      if (/^-[a-zA-Z-]/.test(arg)) throw new NotModelled(`option ${arg}`);
      if (/^[+-]?\d+\.\d+$/.test(arg)) throw new NotModelled('fractions');
      if (!/^[+-]?\d+$/.test(arg))
        throw new UsageError(`invalid floating point argument: ‘${arg}’`);
      return Number(arg);
    });
    const last = numbers.at(-1) ?? 0;
    const first = numbers.length > 1 ? (numbers[0] ?? 1) : 1;
    const step = numbers.length > 2 ? (numbers[1] ?? 1) : 1;
    if (step === 0) throw new UsageError(`invalid Zero increment value: ‘${args[1]}’`);

    checkSizeLimit('sequence', Math.floor((last - first) / step) + 1);
    // Refuses numbers above 2^53, where adding the step may have no effect and the loop would never end.
    if (!numbers.every(Number.isSafeInteger)) throw new NotModelled('numbers above 2^53');

    for (let n = first; step > 0 ? n <= last : n >= last; n += step) sys.print(`${n}`);
  },
});
