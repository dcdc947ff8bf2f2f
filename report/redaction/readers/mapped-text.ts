/**
 * Decoded text with a source map, which gives each character's position in the enclosing text. Formats nest: a password
 * can be in a URL, in a shell word, in a YAML string. Each level has its own escapes, and so its own spelling of the
 * password.
 */

import { applyEdits, type TextEdit } from '../text-edits.ts';

export interface TextRange {
  readonly start: number;
  readonly end: number;
}

/** Maps a character's index to the range that encodes it in the parent text. */
type Origin = (index: number) => TextRange;

export class MappedText {
  private constructor(
    readonly text: string,
    private readonly source?: { readonly parent: MappedText; readonly origin: Origin },
  ) {}

  static of(text: string): MappedText {
    return new MappedText(text);
  }

  /** The outermost text. */
  get root(): MappedText {
    return this.source?.parent.root ?? this;
  }

  slice(start: number, end = this.text.length): MappedText {
    const origin: Origin = (index) => ({ start: start + index, end: start + index + 1 });
    return new MappedText(this.text.slice(start, end), { parent: this, origin });
  }

  /** Returns the text from the start of this slice to the end of `last`, a later slice of the same parent. */
  through(last: MappedText): MappedText {
    const { parent, origin } = this.source!;
    return parent.slice(origin(0).start, last.source!.origin(last.text.length - 1).end);
  }

  trim(): MappedText {
    const start = this.text.length - this.text.trimStart().length;
    return this.slice(start, start + this.text.trim().length);
  }

  /** Returns the first group of each match, or the whole match if there is no group. The pattern needs the flags `d` and `g`. */
  matches(pattern: RegExp): MappedText[] {
    return [...this.text.matchAll(pattern)].map(({ indices }) => {
      const [start, end] = indices![1] ?? indices![0]!;
      return this.slice(start, end);
    });
  }

  /** The lines that are not blank, trimmed. */
  lines(): MappedText[] {
    return this.matches(/\S(?:.*\S)?/dg);
  }

  /** Decodes the text by replacing its quotes and escapes. The edits are in order, and do not overlap. */
  edited(edits: readonly TextEdit[]): MappedText {
    if (edits.length === 0) return this;
    return this.derive(applyEdits(this.text, edits), () => originsAfter(edits, this.text.length));
  }

  /**
   * Maps `value`, which a parser has decoded from this text, back to this text.
   * @param escapes a sticky pattern for an escape sequence that decodes to one character, or to nothing if its first
   *   group matches
   */
  decodedAs(value: string, escapes: RegExp): MappedText {
    const start = this.text.indexOf(value);
    if (start >= 0) return this.slice(start, start + value.length);
    return this.derive(value, () => align(this.text, value, escapes));
  }

  /** The text, and how it is written at each level around it. */
  spellings(): string[] {
    const spellings = new Set([this.text]);
    let range: TextRange = { start: 0, end: this.text.length };
    for (let { source } = this; source; source = source.parent.source) {
      range = { start: source.origin(range.start).start, end: source.origin(range.end - 1).end };
      spellings.add(source.parent.text.slice(range.start, range.end));
    }
    return [...spellings];
  }

  /**
   * Returns the ranges that this text occupies in the outermost text, excluding any quotes and indentation in between.
   */
  ranges(): TextRange[] {
    let ranges: TextRange[] = [{ start: 0, end: this.text.length }];
    for (let { source } = this; source; source = source.parent.source)
      ranges = joinAdjacent(ranges.flatMap(indexesOf).map(source.origin));
    return ranges;
  }

  /** Little text holds a secret, so the source map is computed on demand. */
  private derive(text: string, computeOrigins: () => readonly TextRange[]): MappedText {
    let origins: readonly TextRange[] | undefined;
    const origin: Origin = (index) => {
      origins ??= computeOrigins();
      return origins[index]!;
    };
    return new MappedText(text, { parent: this, origin });
  }
}

export function toMappedText(value: unknown): MappedText | undefined {
  if (typeof value === 'string') return MappedText.of(value);
  return value instanceof MappedText ? value : undefined;
}

function indexesOf({ start, end }: TextRange): number[] {
  return Array.from({ length: end - start }, (_, index) => start + index);
}

function joinAdjacent(ranges: readonly TextRange[]): TextRange[] {
  const joined: TextRange[] = [];
  for (const range of ranges) {
    const last = joined.at(-1);
    if (last && range.start <= last.end) joined[joined.length - 1] = { ...last, end: range.end };
    else joined.push(range);
  }
  return joined;
}

/**
 * Returns the original range of each character of the edited text. All characters of a replacement map to the whole
 * range that it replaced. The extra, empty edit makes the loop cover the text after the last real edit.
 */
function originsAfter(edits: readonly TextEdit[], length: number): TextRange[] {
  const origins: TextRange[] = [];
  let copied = 0;
  for (const { start, end, text } of [...edits, { start: length, end: length, text: '' }]) {
    for (; copied < start; copied++) origins.push({ start: copied, end: copied + 1 });
    for (let count = 0; count < text.length; count++) origins.push({ start, end });
    copied = end;
  }
  return origins;
}

/**
 * Returns the range in `written` of each character of `value`. Walks both from the left, and skips what the parser has
 * dropped, such as quotes and indentation. An escape is assumed to yield the next character, without being decoded. Any
 * two whitespace characters match, since a line break may have become a space. Characters that are left over share the
 * last range, so that every index has an origin.
 */
function align(written: string, value: string, escapes: RegExp): TextRange[] {
  const origins: TextRange[] = [];
  const isBlank = (char: string) => char.trim() === '';
  for (let start = 0; start < written.length && origins.length < value.length;) {
    escapes.lastIndex = start;
    const [escaped, dropped] = escapes.exec(written) ?? [];
    const [char, wanted] = [written[start]!, value[origins.length]!];
    const end = start + (escaped?.length ?? 1);
    const isMatch = escaped ? !dropped : char === wanted || (isBlank(char) && isBlank(wanted));
    if (isMatch) origins.push({ start, end });
    start = end;
  }

  const last = origins.at(-1) ?? { start: 0, end: written.length };
  while (origins.length < value.length) origins.push(last);
  return origins;
}
