/** `IRB::HIRB`: reads lines until a statement is complete, runs it, and prints its value. */

import type { System } from '../../../core/plugin/index.ts';
import { reportRejection } from '../../../core/plugin/internal.ts';
import { Exit, type Interpreter } from './interpreter.ts';
import { RubyError, UnfinishedStatement } from './ruby/errors.ts';
import { inspect } from './ruby/values.ts';

export interface LineSource {
  /** Returns the next line, or undefined at the end of the input. */
  next(): Promise<string | undefined> | string | undefined;
  /** Whether the user already sees each line, as in a terminal. */
  readonly isEchoed: boolean;
}

export class Repl {
  private line = 0;

  constructor(
    private readonly sys: System,
    private readonly interpreter: Interpreter,
    /** Whether the shell exits on the first error (`-n`). */
    private readonly endsOnError: boolean,
  ) {}

  /** Returns the code passed to `exit`, or undefined at the end of the input. @throws RubyError with `-n` */
  async run(lines: LineSource): Promise<number | undefined> {
    let source = '';
    let firstLine = 1;
    let waitsFor: UnfinishedStatement | undefined;

    for (;;) {
      this.line += 1;
      this.write(this.prompt(waitsFor));

      const line = await lines.next();
      if (line === undefined) {
        this.write('\n');
        return undefined;
      }

      if (!lines.isEchoed) this.write(`${line}\n`);
      if (source === '') firstLine = this.line;
      source += `${line}\n`;

      try {
        const value = await this.interpreter.run(source, firstLine);
        if (value !== null) this.write(`=> ${inspect(value)}\n`);
      } catch (error) {
        if (error instanceof UnfinishedStatement) {
          waitsFor = error;
          continue;
        }
        if (error instanceof Exit) return error.code;
        this.reportError(error, source);
      }

      source = '';
      waitsFor = undefined;
    }
  }

  /** Prints the error of a statement, or throws it again if it ends the shell. */
  private reportError(error: unknown, statement: string): void {
    if (!(error instanceof RubyError)) throw error;
    error.record(this.sys);
    if (this.endsOnError) throw error;

    const [message, ...hints] = error.message.split('\n');
    const text = [`${error.rubyClass} (${message})`, ...hints].join('\n');
    reportRejection(this.sys, statement.trim().replace(/[\s(].*/s, ' …'), text);
    this.write(`Traceback (most recent call last):\n${text}\n`);
  }

  /** `hbase:001:0> `. Inside brackets there is no prompt, unless the line ended with a comma or operator. */
  private prompt(waitsFor: UnfinishedStatement | undefined): string {
    const number = `hbase:${String(this.line).padStart(3, '0')}`;
    if (!waitsFor) return `${number}:0> `;
    const { within, depth } = waitsFor;
    if (within === 'bracket') return '';
    return `${number}:${depth}${within === 'expression' ? '*' : within} `;
  }

  private write(text: string): void {
    this.sys.stdout.write(text);
  }
}
