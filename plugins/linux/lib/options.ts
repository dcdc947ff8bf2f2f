/** A small getopt for simulated commands. Options and operands may be mixed, as in GNU getopt. */

import { NotModelled, UsageError } from './errors.ts';
import type { NumberType } from './numbers.ts';

export interface OptionSpec {
  /** Letters of options without an argument. */
  readonly flags?: string;
  /** Letters of options with an argument. */
  readonly values?: string;
  /** Options whose argument is a number or a duration, by letter. */
  readonly numbers?: Readonly<Record<string, NumberType>>;
  /** Letters that only serve as keys for long options with an argument, and are not accepted as short options. */
  readonly longValues?: string;
  /** Long names and their letters. */
  readonly long?: Readonly<Record<string, string>>;
  /** Options end at the first operand (`env`, `ssh`). */
  readonly ordered?: boolean;
  /** The exit code if an option lacks its argument. Default: 1. */
  readonly usageCode?: number;
}

export interface Options {
  /** Whether any of these flags was given. */
  has(...letters: string[]): boolean;
  /** The last argument of an option. */
  value(letter: string): string | undefined;
  /** The last argument of an option in `numbers`. */
  number(letter: string): number | undefined;
  /** All arguments of an option that may be repeated. */
  all(letter: string): string[];
  readonly values: readonly { readonly letter: string; readonly value: string }[];
  readonly operands: readonly string[];
}

export class MissingArgument extends UsageError {
  constructor(
    readonly letter: string,
    code?: number,
  ) {
    super(`option requires an argument -- '${letter}'`, code);
  }
}

/** @throws NotModelled, CommandError */
export function parseOptions(args: readonly string[], spec: OptionSpec): Options {
  const flags = new Set<string>();
  const values: { letter: string; value: string }[] = [];
  const operands: string[] = [];
  const { flags: flagLetters = '', numbers = {}, long = {} } = spec;
  const valueLetters = `${spec.values ?? ''}${Object.keys(numbers).join('')}`;
  const queue = [...args];

  const takeValue = (letter: string): void => {
    const value = queue.shift();
    if (value === undefined) throw new MissingArgument(letter, spec.usageCode);
    values.push({ letter, value });
  };

  while (queue.length > 0) {
    const arg = queue.shift() ?? '';
    if (arg === '--') {
      operands.push(...queue.splice(0));
    } else if (arg.startsWith('--')) {
      const [name = '', ...rest] = arg.slice(2).split('=');
      const letter = Object.hasOwn(long, name) ? long[name] : undefined;
      if (letter === undefined) throw new NotModelled(`option --${name}`);
      if (rest.length > 0) values.push({ letter, value: rest.join('=') });
      else if (`${valueLetters}${spec.longValues ?? ''}`.includes(letter)) takeValue(letter);
      else flags.add(letter);
    } else if (arg.startsWith('-') && arg !== '-') {
      for (let rest = arg.slice(1); rest !== ''; rest = rest.slice(1)) {
        const letter = rest[0] ?? '';
        if (valueLetters.includes(letter)) {
          if (rest.length > 1) values.push({ letter, value: rest.slice(1) });
          else takeValue(letter);
          break;
        }
        if (!flagLetters.includes(letter)) throw new NotModelled(`option -${letter}`);
        flags.add(letter);
      }
    } else {
      operands.push(arg);
      if (spec.ordered) operands.push(...queue.splice(0));
    }
  }

  const all = (letter: string) =>
    values.filter((each) => each.letter === letter).map(({ value }) => value);

  const parsed = new Map(values.map(({ letter, value }) => [letter, numbers[letter]?.(value)]));
  return {
    number: (letter) => parsed.get(letter),
    has: (...letters) => letters.some((letter) => flags.has(letter)),
    value: (letter) => all(letter).at(-1),
    all,
    values,
    operands,
  };
}

/** Returns the operands if there are `min` to `max` of them. @throws UsageError as coreutils do */
export function expectOperands(operands: readonly string[], min: number, max = Infinity) {
  if (operands.length > max) throw new UsageError(`extra operand ‘${operands[max]}’`);
  if (operands.length >= min) return operands;
  const after = operands.length > 0 ? ` after ‘${operands.at(-1)}’` : '';
  throw new UsageError(`missing operand${after}`);
}
