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

  /** Records the refusal, if this error is one. Called when the error is shown. */
  record(sys: System): void {
    if (this.missing !== undefined) recordRefusal(sys, 'hbase shell', this.missing);
  }
}

/** The error for a feature that is not modelled. @param what with its verb: `The option TTL is` */
export function notModelled(what: string): RubyError {
  const missing = what.replace(/ (is|are)$/, '');
  return new RubyError('NotImplementedError', `${what} not modelled in this shell`, missing);
}

/** Thrown if the source ends in the middle of a statement, so that the shell asks for another line. */
export class UnfinishedStatement extends Error {
  constructor(
    /** An open string, a comma or operator at the end, or an open bracket or block. */
    readonly within: '"' | "'" | 'expression' | 'bracket',
    readonly depth: number,
  ) {
    super('unexpected end of the text');
  }
}
