/** Assignments at the start of a command: `NAME=value`, `NAME[index]+=value` and `NAME=(…)`. */

import { NotModelled } from '../lib/errors.ts';
import type { Assignment, Word, WordPart } from './ast.ts';
import type { Token } from './lexer.ts';
import type { CommandParser } from './parsing.ts';

/** The words of `NAME=(…)`, if a parenthesis follows the assignment directly. */
export function parseElements(parser: CommandParser, before: Token): readonly Word[] | undefined {
  const { lexer } = parser;
  if (lexer.source[before.end - 1] !== '=') return undefined;
  if (lexer.peek().start !== before.end || !lexer.takeOperator('(')) return undefined;
  const elements: Word[] = [];
  for (;;) {
    parser.skipNewlines();
    if (lexer.takeOperator(')')) return elements;
    elements.push(parser.expectWord());
  }
}

export function readAssignment(word: Word): Assignment | undefined {
  const [first, ...rest] = word.parts;
  if (first?.kind !== 'text') return undefined;
  const found = /^([A-Za-z_]\w*)(\+?)=/.exec(first.text);
  if (!found) return readElement(first.text, rest);
  const value = withText(first.text.slice(found[0].length), rest);
  return { name: found[1] ?? '', value, ...(found[2] === '+' && { appends: true }) };
}

/** `[index]=value` among the elements of the array `name`. */
export function readKeyedElement(
  name: string,
  { parts: [first, ...rest] }: Word,
): Assignment | undefined {
  const isKeyed = first?.kind === 'text' && first.text.startsWith('[');
  return isKeyed ? readElement(name + first.text, rest) : undefined;
}

/** `NAME[index]=value`, whose index may have expansions. */
function readElement(text: string, rest: readonly WordPart[]): Assignment | undefined {
  const open = /^([A-Za-z_]\w*)\[/.exec(text);
  if (!open) return undefined;

  const parts = [{ kind: 'text', text: text.slice(open[0].length) } as const, ...rest];
  const at = parts.findIndex((part) => part.kind === 'text' && /\]\+?=/.test(part.text));
  const last = parts[at];
  if (last?.kind !== 'text') return undefined;

  const [close = '', appends = ''] = /\](\+?)=/.exec(last.text) ?? [];
  const end = last.text.indexOf(close);
  if (/\[[^\]]*$/.test(last.text.slice(0, end)))
    throw new NotModelled('an assignment to an element inside a subscript');

  const index = { parts: [...parts.slice(0, at), { ...last, text: last.text.slice(0, end) }] };
  const value = withText(last.text.slice(end + close.length), parts.slice(at + 1));
  return { name: open[1] ?? '', index, value, ...(appends === '+' && { appends: true }) };
}

function withText(text: string, rest: readonly WordPart[]): Word {
  return { parts: text === '' ? rest : [{ kind: 'text', text }, ...rest] };
}
