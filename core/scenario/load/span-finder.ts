/** Converts offsets of the YAML library to spans, and finds where the text of a scalar begins. */

import type { LineCounter, Node, Scalar } from 'yaml';
import type { Span } from '../../plugin/values/source.ts';

const FIRST_NON_BLANK_LINE = /^(?:[ \t]*\n)*( *)(\S[^\r\n]*)/;

export class SpanFinder {
  constructor(
    readonly file: string,
    readonly text: string,
    private readonly lines: LineCounter,
  ) {}

  /** Returns a span of at least one character, cut off at the end of the line on which it starts. */
  span(offset: number, length: number): Span {
    const start = Math.min(offset, this.text.length);
    const { line, col } = this.lines.linePos(start);
    const lineEnd = this.text.indexOf('\n', start);
    const restOfLineLength = (lineEnd < 0 ? this.text.length : lineEnd) - start;
    return {
      file: this.file,
      line: Math.max(line, 1),
      column: Math.max(col, 1),
      length: Math.max(1, Math.min(length, restOfLineLength)),
    };
  }

  /** Returns the span of a node. For a map or list, the span covers only the first line. */
  ofNode(node: Node): Span {
    const [start, end] = node.range ?? [0, 0];
    return this.span(start, this.text.slice(start, end).trimEnd().length);
  }

  /** Locates a scalar. `origin` is the position of its first character, set only if the value appears verbatim. */
  ofScalar(node: Scalar): { at: Span; origin: { line: number; column: number } | undefined } {
    const [start, end] = node.range ?? [0, 0];
    const rawText = this.text.slice(start, end);
    const text = node.source ?? '';
    if (node.type === 'BLOCK_LITERAL' || node.type === 'BLOCK_FOLDED') {
      return this.#ofBlock(start, end, node.type === 'BLOCK_LITERAL');
    }
    const at = this.span(start, rawText.length);
    if (node.type === 'PLAIN') return { at, origin: rawText === text ? at : undefined };
    const isVerbatim = rawText.slice(1, -1) === text;
    return { at, origin: isVerbatim ? { line: at.line, column: at.column + 1 } : undefined };
  }

  /**
   * Locates a block scalar. `at` is its first non-blank line, without the indentation. `origin` is on the line after
   * the `|` header even if that is blank, since leading blank lines are part of the value. A folded block (`>`) has no
   * origin, because its lines are joined.
   */
  #ofBlock(start: number, end: number, isLiteral: boolean) {
    const headerEnd = this.text.indexOf('\n', start) + 1;
    const body = headerEnd === 0 ? '' : this.text.slice(headerEnd, end);
    const firstContent = FIRST_NON_BLANK_LINE.exec(body);
    if (!firstContent) return { at: this.span(start, 1), origin: undefined };

    const [match, indent = '', content = ''] = firstContent;
    const offset = headerEnd + match.length - content.length;
    const at = this.span(offset, content.length);
    const firstLine = this.lines.linePos(headerEnd).line;
    return { at, origin: isLiteral ? { line: firstLine, column: indent.length + 1 } : undefined };
  }
}
