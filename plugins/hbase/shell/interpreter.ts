/** Runs the statements that users type: shell commands, and a few functions of Ruby. */

import { distance } from 'fastest-levenshtein';
import { reportUsageError } from '../../../core/plugin/internal.ts';
import type { Shell } from './command.ts';
import { GROUPS } from './groups.ts';
import { printHelp } from './help.ts';
import { objectAddress } from './results.ts';
import { notModelled, RubyError } from './ruby/errors.ts';
import { Evaluator } from './ruby/evaluator.ts';
import { parse } from './ruby/parser.ts';
import { inspect, isList, rubyClassName, rubyToString, type Value } from './ruby/values.ts';

/** Thrown by `exit`. */
export class Exit extends Error {
  constructor(readonly code: number) {
    super('exit');
  }
}

/** Shell constants are strings equal to their names, except for these. */
const CONSTANTS: Readonly<Record<string, string>> = {
  ENDKEY: 'STOPROW',
  ENDROW: 'STOPROW',
  STARTKEY: 'STARTROW',
};
const JAVA_PACKAGES = /^(?:org|java|javax|com)$/;

export class Interpreter {
  private readonly evaluator: Evaluator;
  private readonly receiver: string;

  constructor(private readonly shell: Shell) {
    this.receiver = `#<HBaseReceiver:${objectAddress(shell, 'HBaseReceiver')}>`;
    this.evaluator = new Evaluator({
      constant: (name) => this.constant(name),
      call: (name, args) => this.call(name, args),
    });
  }

  /** @throws UnfinishedStatement, RubyError, Exit */
  async run(source: string, line: number): Promise<Value> {
    return this.evaluator.run(parse(source, this.evaluator.variableNames, line));
  }

  private constant(name: string): Value {
    // Accepts any upper-case name, because table attributes and command options are all Ruby constants.
    if (/^[A-Z][A-Z\d_]+$/.test(name)) return CONSTANTS[name] ?? name;
    throw new RubyError('NameError', `uninitialized constant HBaseReceiver::${name}`);
  }

  private async call(name: string, args: readonly Value[]): Promise<Value> {
    const command = this.shell.find(name);
    if (command) return this.shell.run(name, command, args);

    const [first = null] = args;
    switch (name) {
      case 'help':
        printHelp(this.shell, first === null ? undefined : rubyToString(first));
        return null;
      case 'tools':
        printHelp(this.shell, 'tools');
        return null;
      case 'exit':
      case 'quit':
        throw new Exit(typeof first === 'bigint' ? Number(first) : 0);
      case 'puts':
        this.shell.console.line(linesOf(args).join('\n'));
        return null;
      case 'print':
        this.shell.console.write(args.map(rubyToString).join(''));
        return null;
      case 'p':
        this.shell.console.line(args.map(inspect).join('\n'));
        return first;
      case 'sleep':
        return this.sleep(first);
      default:
        throw this.unknown(name, args.length);
    }
  }

  private async sleep(seconds: Value): Promise<Value> {
    if (typeof seconds !== 'bigint' && typeof seconds !== 'number') {
      const type = seconds === null ? 'NilClass' : rubyClassName(seconds);
      throw new RubyError('TypeError', `can't convert ${type} into time interval`);
    }
    if (seconds < 0) throw new RubyError('ArgumentError', 'time interval must be positive');
    await this.shell.sys.sleep(Number(seconds) * 1_000);
    return BigInt(Math.round(Number(seconds)));
  }

  private unknown(name: string, count: number): RubyError {
    if (JAVA_PACKAGES.test(name)) return notModelled('Classes of Java are');

    reportUsageError(this.shell.sys);
    const [rubyClass, what] =
      count === 0
        ? ['NameError', 'undefined local variable or method']
        : ['NoMethodError', 'undefined method'];
    const similar = similarCommand(name);
    const hint = similar ? `\nDid you mean?  ${similar}` : '';
    return new RubyError(rubyClass as string, `${what} \`${name}' for ${this.receiver}${hint}`);
  }
}

function linesOf(values: readonly Value[]): readonly string[] {
  if (values.length === 0) return [''];
  return values.flatMap((value) => (isList(value) ? linesOf(value) : [rubyToString(value)]));
}

/** Finds the closest command, within an edit distance of two. */
function similarCommand(name: string): string | undefined {
  const limit = Math.min(2, Math.floor(name.length / 3));
  const names = Object.values(GROUPS).flat();
  const close = names.map((known) => [distance(name, known), known] as const);
  return close.filter(([letters]) => letters <= limit).sort(([a], [b]) => a - b)[0]?.[1];
}
