/** Finds the statements of a shell script, and the branches in which its assignments stand. It computes no value. */

import { posix } from 'node:path';
import { shellTokens, type Token } from '../../report/redaction/shell-words.ts';

/** A simple command, or a single keyword or operator. */
export interface Piece {
  /** An `assignment` may also be an `export` or an `unset`. */
  readonly kind: 'assignment' | 'source' | 'command' | 'syntax';
  readonly tokens: readonly Token[];
  /** The tokens without blanks. */
  readonly words: readonly string[];
}

/** The numbers of the nested branches that lead to a piece. Empty if it always runs. */
export type Branch = readonly number[];

/** One line of a script, or a whole `if`, `case`, loop or function. */
export type Statement = readonly (Piece & { readonly branch: Branch })[];

const ASSIGNMENT = /^([A-Za-z_]\w*)\+?=/;
const SEPARATORS = [';', '\n', '&', '|', '(', ')'];
export const OPENS = ['if', 'case', 'for', 'while', 'until', '{', '('];
const CONTINUES = ['then', 'elif', 'else', 'do'];
export const CLOSES = ['fi', 'esac', 'done', '}'];
const KEYWORDS = [...OPENS, ...CONTINUES, ...CLOSES, 'function'];
const MAX_SOURCE_DEPTH = 3;

export function assignedName(word: string): string | undefined {
  return ASSIGNMENT.exec(word)?.[1];
}

/** The script without comments and layout. */
export function normalizedScript(text: string): string {
  const words = shellTokens(text).flatMap(({ kind, raw }) => (kind === 'blank' ? [] : raw));
  return words
    .join(' ')
    .replace(/( ?\n ?)+/g, '\n')
    .replace(/^\n|\n$/g, '');
}

/** @param read returns the text of a sourced script by name. That text replaces the `source` line */
export function outlineScript(
  text: string,
  read: (name: string) => string | undefined,
): Statement[] {
  return statementsOf(withSourced(piecesOf(text), read, 0));
}

export function definesFunction(statement: Statement): boolean {
  return statement.some(
    ({ words: [word] }, at) =>
      word === 'function' || (word === '(' && statement[at + 1]?.words[0] === ')'),
  );
}

/**
 * Splits a script at separators and keywords, which become pieces too. `&&`, `||` and `;;` each give two pieces. A word
 * is a keyword only at the start of a command or after `function NAME`, so `echo done` stays one piece.
 */
function piecesOf(text: string): Piece[] {
  const pieces: Piece[] = [];
  let tokens: Token[] = [];
  for (const token of shellTokens(`${text}\n`)) {
    const words = tokens.flatMap(({ kind, raw }) => (kind === 'blank' ? [] : raw));
    const mayBeKeyword = words.length === 0 || pieces.at(-1)?.words[0] === 'function';

    if (token.kind === 'heredoc') {
      pieces.push({ kind: 'command', tokens: [...tokens, token], words: [token.raw] });
      tokens = [];
    } else if (SEPARATORS.includes(token.raw) || (mayBeKeyword && KEYWORDS.includes(token.raw))) {
      if (words.length > 0) pieces.push({ kind: kindOf(words), tokens, words });
      pieces.push({
        kind: 'syntax',
        tokens: words.length > 0 ? [token] : [...tokens, token],
        words: [token.raw],
      });
      tokens = [];
    } else tokens.push(token);
  }

  // A quote that is not closed reaches to the end.
  const unterminated = tokens.map(({ raw }) => raw).join('');
  return unterminated.trim()
    ? [...pieces, { kind: 'command', tokens, words: [unterminated] }]
    : pieces;
}

function kindOf(words: readonly string[]): Piece['kind'] {
  const [first, ...others] = words;
  if (first === '.' || first === 'source') return 'source';
  const isDeclaration =
    (first === 'export' || first === 'unset') &&
    others.every((word) => assignedName(word) ?? /^\w+$/.test(word));
  return isDeclaration || words.every(assignedName) ? 'assignment' : 'command';
}

function withSourced(
  pieces: readonly Piece[],
  read: (name: string) => string | undefined,
  depth: number,
): Piece[] {
  return pieces.flatMap((piece, at) => {
    if (piece.kind !== 'source' || depth === MAX_SOURCE_DEPTH) return piece;

    const path = piece.words[1] ?? '';
    const text = read(posix.basename(path.replace(/["']/g, '')));
    if (text === undefined) return piece;

    // The path stays, as the argument of a command that does nothing, so that its change is seen.
    const body = ` ${text}\n: ${path}`;
    // After `&&` or `||`, braces keep the whole inlined script under that condition.
    const sourcedPieces = piecesOf(isChain(pieces[at - 1]) ? `{${body}; }` : body);
    // Drop the newline that `piecesOf` appends.
    if (sourcedPieces.at(-1)?.kind === 'syntax') sourcedPieces.pop();
    return withSourced(sourcedPieces, read, depth + 1);
  });
}

/** Whether the piece is a part of `&&` or `||`, or a pipe. */
function isChain(piece: Piece | undefined): boolean {
  return piece?.words[0] === '&' || piece?.words[0] === '|';
}

/**
 * Groups the pieces into top-level statements, and labels each piece with its branch. A new branch begins with each
 * block, at each `CONTINUES` keyword or `;;`, and for a command after `&&`, `||` or a pipe. The numbers restart in each
 * statement. In `if a; then b; else c && d; fi`, `a` has [1], `b` [2], `c` [3], and `d` [3, 4].
 *
 * A newline or `;` ends the statement, unless a block is open, a chain continues, or a function still lacks its body.
 */
function statementsOf(pieces: readonly Piece[]): Statement[] {
  const statements: Statement[] = [];
  const blocks: { readonly opener: string; branch: number }[] = [];
  let statement: Statement[number][] = [];
  let branchCount = 0;
  let previous: Piece | undefined;

  for (const piece of pieces) {
    const word = piece.kind === 'syntax' ? piece.words.join() : '';
    const block = blocks.at(-1);

    const closesBlock = CLOSES.includes(word) || (word === ')' && block?.opener === '(');
    const endsCaseArm = word === ';' && previous?.words[0] === ';';
    if (OPENS.includes(word)) blocks.push({ opener: word, branch: ++branchCount });
    else if (closesBlock) blocks.pop();
    else if (block && (CONTINUES.includes(word) || endsCaseArm)) block.branch = ++branchCount;

    const branch = blocks.map((openBlock) => openBlock.branch);
    if (word === '' && isChain(previous)) branch.push(++branchCount);
    statement.push({ ...piece, branch });

    const isTerminator = word === '\n' || word === ';';
    const isIncomplete = blocks.length > 0 || isChain(previous) || lacksFunctionBody(statement);
    if (isTerminator && !isIncomplete) {
      statements.push(statement);
      statement = [];
      branchCount = 0;
    }
    if (word !== '\n') previous = piece;
  }

  return [...statements, statement];
}

function lacksFunctionBody(statement: Statement): boolean {
  return definesFunction(statement) && !statement.some(({ words }) => words[0] === '{');
}
