/** The state of bc: its variables and its output. */

import { NotModelled } from '../lib/errors.ts';
import { type Decimal, formatDecimal, MAX_DIGITS, rescale, whole } from './decimal.ts';

/** Longer lines are continued after a backslash. */
const LINE_LENGTH = 68;

/** The special variables, with their least and greatest modelled values. */
const RANGES: Readonly<Record<string, readonly [number, number]>> = {
  scale: [0, MAX_DIGITS],
  obase: [2, 16],
};

export class Calculator {
  private readonly variables = new Map([['obase', whole(10)]]);
  private column = 0;

  constructor(
    private readonly write: (text: string) => void,
    readonly hasMathLibrary: boolean,
  ) {}

  get scale(): number {
    return Number(this.get('scale').units);
  }

  get(name: string): Decimal {
    return this.variables.get(name) ?? whole(0);
  }

  set(name: string, value: Decimal): Decimal {
    const range = Object.hasOwn(RANGES, name) ? RANGES[name] : undefined;
    const stored = range ? rescale(value, 0) : value;
    if (range && (stored.units < range[0] || stored.units > range[1])) {
      throw new NotModelled(`${name}=${stored.units}`);
    }

    this.variables.set(name, stored);
    return value;
  }

  printNumber(value: Decimal): void {
    const base = Number(this.get('obase').units);
    if (base !== 10 && value.scale > 0) throw new NotModelled('a fraction with obase');

    this.variables.set('last', value);
    this.print(base === 10 ? formatDecimal(value) : value.units.toString(base).toUpperCase());
  }

  print(text: string): void {
    let wrapped = '';
    for (const character of text) {
      if (character !== '\n' && this.column === LINE_LENGTH) {
        wrapped += '\\\n';
        this.column = 0;
      }
      wrapped += character;
      this.column = character === '\n' ? 0 : this.column + 1;
    }
    this.write(wrapped);
  }
}
