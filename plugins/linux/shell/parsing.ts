/** The interface through which the parsers of commands call back into the parser of scripts. */

import type { Command, Script, Word } from './ast.ts';
import type { Lexer, Token } from './lexer.ts';

export interface CommandParser {
  readonly lexer: Lexer;
  parseScript(isEnd: (token: Token) => boolean): Script;
  parseBody(...ends: readonly string[]): Script;
  skipNewlines(): void;
  expectKeyword(keyword: string): void;
  expectWord(): Word;
  unexpected(token: Token): never;
}

type Distribute<C> = C extends Command ? Omit<C, 'redirects' | 'line' | 'text'> : never;
/** A compound command without its redirections. */
export type Compound = Distribute<Exclude<Command, { kind: 'simple' }>>;
