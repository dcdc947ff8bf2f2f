/** Finds the edits of a container's start script that change only its messages, or lines that the simulated hosts get. */

import { posix } from 'node:path';
import type { UserCluster } from '../trials/target.ts';
import type { DifferenceJudgement } from './judgement.ts';
import {
  CLOSES,
  definesFunction,
  OPENS,
  outlineScript,
  type Piece,
  type Statement,
} from './script-outline.ts';
import type { ValueChange } from './source-changes.ts';
import type { RolloutClusters } from './subject.ts';

type HasLine = (file: string, line: string) => boolean;

/** `targetOf` returns one of these two in place of a file, if the output is not redirected or cannot be traced. */
const LOG = 'the log';
const NOT_KNOWN = '';
/** Matches the words before an inline script, such as `sh -c` or `/bin/bash -e -xc`. */
const SHELL = /^(\S*\/)?(ba)?sh( -[a-z]+)* -[a-z]*c$/;
const UNCHAINED_ECHO = /^echo [^&|;]*$/;
/** A known `echo` that logs or appends to a file. `& &` is `&&`, which is two pieces. */
const REPEATABLE_ECHO = /^echo … (>> \S+ )?(& & )?$/;
const REDIRECTION_TO_PATH = /^>>? ([\w./-]+)$/;

/** Returns undefined unless only the script's comments, layout, messages or written lines have changed. */
export function judgeStartCommand(
  { commands, owner }: ValueChange,
  { old, next = old }: RolloutClusters,
): DifferenceJudgement | undefined {
  if (!commands) return undefined;

  const isSame = (inOld: HasLine, inNew: HasLine) =>
    withoutKnownOutput(commands.before, inOld) === withoutKnownOutput(commands.after, inNew);
  const hasNoLine = () => false;
  if (isSame(hasNoLine, hasNoLine))
    return {
      is: 'harmless',
      why: 'only the comments, the layout or the messages of its script change',
    };
  if (isSame(linesOn(old, owner), linesOn(next, owner)))
    return { is: 'simulated', why: 'the lines that its script writes are evaluated individually' };
  return undefined;
}

/**
 * Returns a test for whether a line is in a file on all of the owner's hosts. The import has already run the script
 * that writes it.
 */
function linesOn({ cluster, pods }: UserCluster, owner: string | undefined): HasLine {
  const hosts = cluster.model.hosts.filter(({ name }) => pods.get(name)?.workload.name === owner);
  return (file, line) =>
    hosts.length > 0 &&
    hosts.every(({ conf }) => conf[posix.basename(file)]?.text.split('\n').includes(line));
}

/**
 * Normalizes the command for comparison, by dropping the arguments of each `echo` that only logs or writes a known
 * line.
 */
function withoutKnownOutput(argv: readonly string[], hasLine: HasLine): string {
  const shell = argv.slice(0, -1).join(' ');
  const statements = SHELL.test(shell) ? outlineScript(argv.at(-1)!, () => undefined) : undefined;
  if (!statements || !isOutputPlain(statements.flat())) return JSON.stringify(argv);
  const texts = statements.flatMap((statement) =>
    statement.map((piece, at) => {
      const line = echoedLine(piece);
      const target = line === undefined ? NOT_KNOWN : targetOf(statement, at);
      const isKnown = target === LOG || hasLine(target, line ?? '');
      return (isKnown ? ['echo', '…', ...redirectionOf(piece)] : piece.words).join(' ');
    }),
  );
  return JSON.stringify([shell, withoutRepeatedEchoes(texts)]);
}

/** Joins the pieces to lines. A known `echo` after another is left out, since it changes neither the syntax nor the exit code. */
function withoutRepeatedEchoes(texts: readonly string[]): string[] {
  const lines = [''];
  for (const text of texts) {
    if (text !== '\n') lines[lines.length - 1] += `${text} `;
    else if (lines.at(-1) !== '') lines.push('');
  }
  return lines.filter((line, at) => {
    const previous = lines[at - 1] ?? '';
    if (line === 'echo … ') return !UNCHAINED_ECHO.test(previous);
    return line !== previous || !REPEATABLE_ECHO.test(line);
  });
}

/** False if `exec` redirects the whole script, or if the outline has missed the start of a block. */
function isOutputPlain(pieces: readonly Piece[]): boolean {
  return (
    !pieces.some((piece) => piece.words[0] === 'exec' && redirectionOf(piece).length > 0) &&
    pieces.reduce((depth, piece) => depth + depthChangeOf(piece), 0) === 0
  );
}

/** Undefined unless the piece is an `echo` of a fixed text. */
function echoedLine(piece: Piece): string | undefined {
  if (piece.words[0] !== 'echo') return undefined;
  const end = piece.words.length - redirectionOf(piece).length;
  const words: string[] = [];
  for (const token of piece.tokens.filter(({ kind }) => kind !== 'blank').slice(1, end)) {
    if (
      token.kind !== 'word' ||
      token.parts.some(({ kind }) => kind !== 'text' && kind !== 'quote')
    )
      return undefined;
    words.push(token.parts.map(({ kind, raw }) => (kind === 'text' ? raw : '')).join(''));
  }
  return words.join(' ');
}

/**
 * The file that gets the output of a command, by its own redirection or that of a block around it.
 *
 * If the piece at `at` has no redirection, the search repeats at the word that closes the enclosing block, as in
 * `{ echo a; } > file`. Returns `LOG` if nothing redirects the output, and `NOT_KNOWN` for a function, a subshell, a
 * pipe, or any redirection other than `>` or `>>` to a literal path.
 */
function targetOf(statement: Statement, at: number): string {
  const piece = statement[at]!;
  if (definesFunction(statement) || piece.words[0] === ')') return NOT_KNOWN;

  const [following, afterFollowing] = statement.slice(at + 1);
  // The redirection of a block is the piece after its last word.
  const isOfBlock = piece.kind === 'syntax' && following?.kind === 'command';
  const redirection = redirectionOf(isOfBlock ? following : piece).join(' ');
  if (redirection !== '') return REDIRECTION_TO_PATH.exec(redirection)?.[1] ?? NOT_KNOWN;

  const isPiped = following?.words[0] === '|' && afterFollowing?.words[0] !== '|';
  if (isPiped) return NOT_KNOWN;

  let depth = 0;
  for (let end = at + 1; end < statement.length; end++) {
    depth += depthChangeOf(statement[end]!);
    if (depth < 0) return targetOf(statement, end);
  }
  return LOG;
}

function depthChangeOf({ kind, words: [word = ''] }: Piece): number {
  if (kind !== 'syntax') return 0;
  if (OPENS.includes(word)) return 1;
  return CLOSES.includes(word) || word === ')' ? -1 : 0;
}

function redirectionOf({ tokens, words }: Piece): readonly string[] {
  const operator = tokens.find(({ kind }) => kind === 'operator');
  return operator ? words.slice(words.indexOf(operator.raw)) : [];
}
