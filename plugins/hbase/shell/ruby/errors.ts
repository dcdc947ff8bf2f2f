/** Errors of the shell's language, with the names of Ruby's classes. */

import type { System } from '../../../../core/plugin/index.ts';
import { recordRefusal } from '../../../../core/plugin/internal.ts';

export class RubyError extends Error {
  constructor(
    readonly rubyClass: string,
    message: string,
    /** The feature that is not modelled, if that is the reason. */
    private readonly missing?: string,
  ) {
    super(message);
    this.name = rubyClass;
  }

  /** What the shell prints if this error ends it. */
  get fatalText(): string {
    return `${this.rubyClass}: ${this.message}`;
  }

  /** If the error is about an unmodelled feature, records that refusal. Called when the error is printed. */
  record(sys: System): void {
    if (this.missing !== undefined) recordRefusal(sys, 'hbase shell', this.missing);
  }
}

/** Creates a "… not modelled" error. @param what the subject and verb, such as `The option TTL is` */
export function notModelled(what: string): RubyError {
  const missing = what.replace(/ (is|are)$/, '');
  return new RubyError('NotImplementedError', `${what} not modelled in this shell`, missing);
}

/** Thrown if the source ends in the middle of a statement, so that the shell asks for another line. */
export class UnfinishedStatement extends Error {
  constructor(
    /** What is unfinished: a string, a list of words, an expression that ends in a comma or operator, or a bracket or block. */
    readonly within: '"' | "'" | ']' | 'expression' | 'bracket',
    readonly depth: number,
  ) {
    super('unexpected end of the text');
  }
}
