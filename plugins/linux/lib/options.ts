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
  const { flags, values, operands } = new ArgumentScanner(args, spec).scan();
  const parsed = new Map(
    values.map(({ letter, value }) => [letter, spec.numbers?.[letter]?.(value)]),
  );
  const all = (letter: string) =>
    values.filter((option) => option.letter === letter).map(({ value }) => value);

  return {
    number: (letter) => parsed.get(letter),
    has: (...letters) => letters.some((letter) => flags.has(letter)),
    value: (letter) => all(letter).at(-1),
    all,
    values,
    operands,
  };
}

/** Sorts arguments into flags, options with a value, and operands. */
class ArgumentScanner {
  readonly flags = new Set<string>();
  readonly values: { letter: string; value: string }[] = [];
  readonly operands: string[] = [];
  private readonly queue: string[];
  private readonly valueLetters: string;

  constructor(
    args: readonly string[],
    private readonly spec: OptionSpec,
  ) {
    this.queue = [...args];
    this.valueLetters = (spec.values ?? '') + Object.keys(spec.numbers ?? {}).join('');
  }

  scan(): this {
    while (this.queue.length > 0) {
      const arg = this.queue.shift() ?? '';
      if (arg === '--') break;

      if (arg.startsWith('--')) this.scanLongOption(arg.slice(2));
      else if (arg.startsWith('-') && arg !== '-') this.scanShortOptions(arg.slice(1));
      else {
        this.operands.push(arg);
        if (this.spec.ordered) break;
      }
    }

    this.operands.push(...this.queue);
    return this;
  }

  /** @param text `name` or `name=value` */
  private scanLongOption(text: string): void {
    const { long = {}, longValues = '' } = this.spec;
    const [name = '', ...valueParts] = text.split('=');
    const letter = Object.hasOwn(long, name) ? long[name] : undefined;
    if (letter === undefined) throw new NotModelled(`option --${name}`);

    const needsValue = `${this.valueLetters}${longValues}`.includes(letter);
    if (valueParts.length > 0) this.addValue(letter, valueParts.join('='));
    else if (needsValue) this.addValue(letter, this.queue.shift());
    else this.flags.add(letter);
  }

  /** An option with a value takes the remaining letters, or else the next argument. */
  private scanShortOptions(letters: string): void {
    for (let at = 0; at < letters.length; at++) {
      const letter = letters.charAt(at);
      if (this.valueLetters.includes(letter)) {
        this.addValue(letter, letters.slice(at + 1) || this.queue.shift());
        return;
      }

      if (!this.spec.flags?.includes(letter)) throw new NotModelled(`option -${letter}`);
      this.flags.add(letter);
    }
  }

  private addValue(letter: string, value: string | undefined): void {
    if (value === undefined) throw new MissingArgument(letter, this.spec.usageCode);
    this.values.push({ letter, value });
  }
}

/** Returns the operands if there are `min` to `max` of them. @throws UsageError as coreutils do */
export function expectOperands(operands: readonly string[], min: number, max = Infinity) {
  if (operands.length > max) throw new UsageError(`extra operand ‘${operands[max]}’`);
  if (operands.length >= min) return operands;
  const after = operands.length > 0 ? ` after ‘${operands.at(-1)}’` : '';
  throw new UsageError(`missing operand${after}`);
}
