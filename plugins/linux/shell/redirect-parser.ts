/** Parses redirections. Unsupported redirections get an error that names them. */

import { NotModelled } from '../lib/errors.ts';
import { literalText, type Redirect, type Word } from './ast.ts';
import type { CommandParser } from './parsing.ts';

/** Parses a redirection into `redirects`. @returns false if the next token does not start a redirection */
export function parseRedirect(parser: CommandParser, redirects: Redirect[]): boolean {
  const { lexer } = parser;
  const first = lexer.peek();
  const fd = first.kind === 'descriptor' ? first.fd : undefined;
  if (fd !== undefined) lexer.next();
  const token = lexer.peek();
  if (token.kind !== 'operator' || !/[<>]/.test(token.operator)) return false;
  const { operator } = token;
  lexer.next();
  if (operator === '<>' || operator === '<&') throw new NotModelled(`redirection ${operator}`);
  const target = lexer.peek();
  // At the end of the text, bash reports a newline here.
  if (target.kind === 'end') parser.unexpected({ ...target, kind: 'newline' });
  if (target.kind !== 'word') parser.unexpected(target);
  lexer.next();
  const isInput = operator.startsWith('<');
  const channel = fd ?? (isInput ? 0 : 1);
  if (isInput ? channel !== 0 : channel !== 1 && channel !== 2) {
    throw new NotModelled(`redirection of file descriptor ${channel}`);
  }
  if (operator === '<<' || operator === '<<-') {
    const place = redirects.push({ kind: 'text', body: { parts: [] }, newline: false }) - 1;
    lexer.expectHereDocument(target.word, operator === '<<-', (filled) => {
      redirects[place] = filled;
    });
  } else redirects.push(makeRedirect(operator, channel === 2 ? 2 : 1, fd, target.word));
  return true;
}

function makeRedirect(
  operator: string,
  fd: 1 | 2,
  written: number | undefined,
  target: Word,
): Redirect {
  switch (operator) {
    case '<':
      return { kind: 'read', target };
    case '<<<':
      return { kind: 'text', body: target, newline: true };
    case '>>':
      return { kind: 'append', fd, target };
    case '&>':
    case '&>>':
      return { kind: 'both', append: operator === '&>>', target };
    case '>&': {
      const from = literalText(target);
      if (from === '1' || from === '2')
        return { kind: 'duplicate', fd, from: from === '1' ? 1 : 2 };
      if (from === '-') throw new NotModelled('closing a file descriptor');
      if (from === undefined) throw new NotModelled('expansion in >&');
      if (/^\d/.test(from)) throw new NotModelled(`redirection of file descriptor ${from}`);
      if (written !== undefined) throw new NotModelled(`redirection ${written}>&${from}`);
      return { kind: 'both', append: false, target };
    }
    default:
      return { kind: 'write', fd, target };
  }
}
