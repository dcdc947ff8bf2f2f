/**
 * Finds the line whose indentation causes a syntax error. The YAML library often blames a neighbouring line, so this
 * tries re-indenting each line near the error to align with a sibling, until the error disappears.
 */

import { parseDocument, type YAMLError } from 'yaml';
import { msg, type Text } from '../../base/errors/message.ts';
import { problem } from '../../plugin/values/problem.ts';
import type { Problem } from '../../plugin/values/source.ts';

const BRACKET_OR_QUOTE_ERROR = /^Flow |quote/;
const LIST_ITEM = /^-(\s|$)/;
const MAP_KEY = /^[^{[#]\S*( \w+)?:(\s|$)/;

/** Each attempt parses the whole file. */
const MAX_CHARACTERS = 100_000;
/** How many lines before and after the error may have caused it. */
const SUSPECT_LINE_RADIUS = 2;
/** The most columns by which a line is moved. A larger difference is unlikely to be a slip. */
const MAX_SHIFT = 4;

interface Line {
  readonly index: number;
  readonly indent: number;
  readonly hasTab: boolean;
  readonly content: string;
  readonly kind: 'item' | 'key' | 'text';
}

interface Move {
  readonly line: Line;
  readonly indent: number;
  /** The sibling with which the moved line aligns. Undefined for the first line of a block. */
  readonly like: Line | undefined;
  readonly text: string;
  /** Infinity if no error is left. */
  readonly nextErrorIndex: number;
  /** How many keys then have nothing indented below them. */
  readonly emptyKeys: number;
}

/** Returns the problem, and the text with that line corrected. Undefined if no indent explains the first error. */
export function findWrongIndent(
  file: string,
  text: string,
  errors: readonly YAMLError[],
): { problem: Problem; corrected: string } | undefined {
  const error = firstSyntaxError(errors);
  if (!error || text.length > MAX_CHARACTERS || BRACKET_OR_QUOTE_ERROR.test(error.message))
    return undefined;

  const lines = readLines(text);
  const errorIndex = lineIndexAt(text, error);
  const errorPosition = lines.findLastIndex(({ index }) => index <= errorIndex);
  const suspects = lines
    .slice(
      Math.max(0, errorPosition - SUSPECT_LINE_RADIUS),
      errorPosition + SUSPECT_LINE_RADIUS + 1,
    )
    .filter(isValidAlone);
  const [best, ...others] = suspects
    .flatMap((line) => movesOf(line, lines, text))
    .filter(({ line, nextErrorIndex }) => nextErrorIndex > Math.max(errorIndex, line.index))
    .sort(byLikelihood);
  if (!best) return undefined;

  const equal = others.find(
    (move) =>
      move.line === best.line && move.indent !== best.indent && byLikelihood(move, best) === 0,
  );
  return { problem: indentProblem(best, equal, file), corrected: best.text };
}

function firstSyntaxError(errors: readonly YAMLError[]): YAMLError | undefined {
  const syntaxErrors = errors.filter(({ code }) => code !== 'MULTIPLE_DOCS');
  return syntaxErrors.sort((a, b) => a.pos[0] - b.pos[0])[0];
}

function errorsIn(text: string): readonly YAMLError[] {
  return parseDocument(text, { uniqueKeys: false, prettyErrors: false, logLevel: 'silent' }).errors;
}

function lineIndexAt(text: string, { pos }: YAMLError): number {
  return text.slice(0, pos[0]).split('\n').length - 1;
}

/** Leaves out empty lines and comments. */
function readLines(text: string): Line[] {
  return text.split('\n').flatMap((rawLine, index) => {
    const content = rawLine.trimStart();
    if (content === '' || content.startsWith('#')) return [];
    const indent = rawLine.length - content.length;
    const hasTab = rawLine.slice(0, indent).includes('\t');
    return { index, indent, hasTab, content, kind: kindOf(content) };
  });
}

function kindOf(content: string): Line['kind'] {
  if (LIST_ITEM.test(content)) return 'item';
  return MAP_KEY.test(content) ? 'key' : 'text';
}

/** Whether the line parses on its own. If not, indenting it into a block scalar would only hide its real mistake. */
function isValidAlone({ content, kind }: Line): boolean {
  return (
    kind === 'text' ||
    errorsIn(content.trimEnd()).every(({ message }) => message.startsWith('Flow '))
  );
}

/** Each move is tried for the line alone, and together with the lines that it contains. */
function movesOf(line: Line, lines: readonly Line[], text: string): Move[] {
  const inner = linesInside(line, lines);
  const groups = inner.length > 0 ? [[line], [line, ...inner]] : [[line]];

  return [...candidateIndents(line, lines)].flatMap(([indent, like]) => {
    const shift = indent - line.indent;
    const isSmallShift = shift !== 0 && Math.abs(shift) <= MAX_SHIFT;
    const isPlausible = line.hasTab ? indent !== 0 : isSmallShift;
    if (!isPlausible) return [];

    return groups.map((group) => {
      const moved = shifted(text, group, shift);
      const error = firstSyntaxError(errorsIn(moved));
      const nextErrorIndex = error ? lineIndexAt(moved, error) : Number.POSITIVE_INFINITY;
      return { line, indent, like, text: moved, nextErrorIndex, emptyKeys: countEmptyKeys(moved) };
    });
  });
}

function linesInside(line: Line, lines: readonly Line[]): Line[] {
  if (line.hasTab) return [];

  const following = lines.slice(lines.indexOf(line) + 1);
  const end = following.findIndex(({ indent }) => indent <= line.indent);
  return end < 0 ? following : following.slice(0, end);
}

/**
 * Returns the candidate indents for a line, each with its sibling: a line in a still open block, or a later line.
 *
 * Walks away from the line, first upwards and then downwards. Lines that are deeper than one already passed belong to
 * another block, and are skipped. The nearest sibling at each indent wins. If the previous line opens a block, the line
 * may also be its first child, two columns deeper and without a sibling.
 */
function candidateIndents(line: Line, lines: readonly Line[]): Map<number, Line | undefined> {
  const position = lines.indexOf(line);
  const siblingByIndent = new Map<number, Line | undefined>();
  for (const neighbours of [lines.slice(0, position).reverse(), lines.slice(position + 1)]) {
    let outermost = Number.POSITIVE_INFINITY;
    for (const neighbour of neighbours.filter(({ hasTab }) => !hasTab)) {
      if (neighbour.indent > outermost) continue;
      outermost = neighbour.indent;
      const indent = indentBeside(neighbour, line.kind, { isAfter: neighbour.index < line.index });
      if (indent !== undefined && !siblingByIndent.has(indent))
        siblingByIndent.set(indent, neighbour);
    }
  }

  const parent = lines[position - 1];
  if (parent && opensBlock(parent)) {
    const childIndent = (indentBeside(parent, 'key', { isAfter: true }) ?? parent.indent) + 2;
    if (!siblingByIndent.has(childIndent)) siblingByIndent.set(childIndent, undefined);
  }
  return siblingByIndent;
}

/** The indent that makes a line of this kind a sibling of `other`. A key can also align with the `a` in `- a: 1`. */
function indentBeside(
  other: Line,
  kind: Line['kind'],
  { isAfter }: { isAfter: boolean },
): number | undefined {
  if (other.kind === kind) return other.indent;
  if (other.kind !== 'item' || kind !== 'key' || !isAfter) return undefined;
  const itemContent = other.content.slice(1).trimStart();
  return kindOf(itemContent) === 'key'
    ? other.indent + other.content.length - itemContent.length
    : undefined;
}

function shifted(text: string, group: readonly Line[], shift: number): string {
  const lines = text.split('\n');
  for (const { index, indent, content } of group)
    lines[index] = ' '.repeat(Math.max(0, indent + shift)) + content;
  return lines.join('\n');
}

function opensBlock({ content }: Line): boolean {
  return /:( [|>]-?)?\s*$/.test(content);
}

function countEmptyKeys(text: string): number {
  const lines = readLines(text);
  return lines.filter(
    (line, position) => opensBlock(line) && (lines[position + 1]?.indent ?? 0) <= line.indent,
  ).length;
}

/**
 * Prefers the move after which the file parses furthest. Ties go to a line with a tab or an odd indent, then to fewer
 * empty keys, then to the shortest move.
 */
function byLikelihood(a: Move, b: Move): number {
  if (a.nextErrorIndex !== b.nextErrorIndex) return a.nextErrorIndex > b.nextErrorIndex ? -1 : 1;
  const isSuspect = ({ line }: Move) => Number(line.hasTab || line.indent % 2 === 1);
  const distance = ({ line, indent }: Move) => (line.hasTab ? 0 : Math.abs(indent - line.indent));
  return (
    isSuspect(b) - isSuspect(a) ||
    a.emptyKeys - b.emptyKeys ||
    distance(a) - distance(b) ||
    b.line.index - a.line.index
  );
}

/** Only the author knows which of two equally good moves was meant. */
function indentProblem(move: Move, equal: Move | undefined, file: string): Problem {
  const { line } = move;
  const at = { file, line: line.index + 1, column: 1, length: Math.max(1, line.indent) };
  const hint = equal
    ? msg`[indent-either] indent it by ${amount(move)}, or by ${amount(equal)}`
    : msg`[indent-by] indent it by ${amount(move)}`;
  if (line.hasTab) return problem('yaml/tab', {}, at, hint);
  const why = msg`[wrong-indent] this line is indented by ${line.indent}, which does not match the surrounding lines`;
  return problem('yaml/syntax', { why }, at, hint);
}

function amount({ indent, like }: Move): Text {
  return like
    ? msg`[spaces-like-line] ${indent} spaces to line up with line ${like.index + 1}`
    : msg`[spaces] ${indent} spaces`;
}
