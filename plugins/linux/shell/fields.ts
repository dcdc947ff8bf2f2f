/** Field splitting: splits the results of expansions at the characters of `IFS`. */

import { type PatternChar, patternChars } from '../lib/glob.ts';

export type Piece =
  | { readonly text: string; readonly quoted: boolean; readonly splits: boolean }
  /** Between the elements of `"$@"`. */
  | 'boundary';

export type Field = readonly PatternChar[];

const BLANKS = ' \t\n';

/** Fast path: returns the word's text if it needs no splitting or globbing, otherwise undefined. */
export function singleField(pieces: readonly Piece[], ifs = BLANKS): string | undefined {
  let text = '';
  let hasField = false;
  for (const piece of pieces) {
    if (piece === 'boundary') return undefined;
    if (!piece.quoted && /[*?[]/.test(piece.text)) return undefined;
    if (piece.splits && [...ifs].some((char) => piece.text.includes(char))) return undefined;
    hasField ||= piece.quoted || piece.text !== '';
    text += piece.text;
  }
  return hasField ? text : undefined;
}

/** @param ifs the value of `IFS`; space, tab and newline if it is unset */
export function splitFields(pieces: readonly Piece[], ifs = BLANKS): Field[] {
  const builder = new FieldBuilder();
  for (const piece of pieces) {
    if (piece === 'boundary') builder.endField();
    else if (piece.splits) builder.appendAndSplit(piece.text, ifs);
    else builder.append(piece.text, piece.quoted);
  }

  builder.endField();
  return builder.fields;
}

class FieldBuilder {
  readonly fields: Field[] = [];
  /** Undefined between fields. An empty array is an empty field, such as `""`. */
  private current: PatternChar[] | undefined;

  append(text: string, isQuoted: boolean): void {
    if (!isQuoted && text === '') return;
    this.current ??= [];
    for (const char of patternChars(text, isQuoted)) this.current.push(char);
  }

  appendAndSplit(text: string, ifs: string): void {
    let wasEndedByBlank = false;

    for (const char of text) {
      if (!ifs.includes(char)) {
        this.current ??= [];
        this.current.push({ char, quoted: false });
        wasEndedByBlank = false;
      } else if (BLANKS.includes(char)) {
        if (this.current) wasEndedByBlank = true;
        this.endField();
      } else {
        // A non-blank delimiter can terminate an empty field, unless it follows blanks that already ended a field.
        if (!wasEndedByBlank) this.current ??= [];
        this.endField();
        wasEndedByBlank = false;
      }
    }
  }

  endField(): void {
    if (this.current) this.fields.push(this.current);
    this.current = undefined;
  }
}

export function fieldText(field: Field): string {
  return field.map(({ char }) => char).join('');
}

/** A backslash that comes out of an expansion quotes the next character, if that is `escapable`. */
export function withEscapes(chars: readonly PatternChar[], escapable = /./su): PatternChar[] {
  const result: PatternChar[] = [];
  for (const item of chars) {
    const last = result.at(-1);
    const isEscaped = last?.char === '\\' && !last.quoted && escapable.test(item.char);
    if (isEscaped) result[result.length - 1] = { char: item.char, quoted: true };
    else result.push(item);
  }
  return result;
}
