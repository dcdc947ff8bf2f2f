/** Field splitting: splits the results of expansions at the characters of `IFS`. */

import { type PatternChar, patternChars } from '../lib/glob.ts';

export type Piece =
  | { readonly text: string; readonly quoted: boolean; readonly splits: boolean }
  /** Between the elements of `"$@"`. */
  | 'boundary';

export type Field = readonly PatternChar[];

/** Fast path: returns the word's text if it needs no splitting or globbing, otherwise undefined. */
export function singleField(pieces: readonly Piece[], ifs = ' \t\n'): string | undefined {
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
export function splitFields(pieces: readonly Piece[], ifs = ' \t\n'): Field[] {
  const fields: PatternChar[][] = [];
  let current: PatternChar[] | undefined;
  const finish = (): void => {
    if (current) fields.push(current);
    current = undefined;
  };

  for (const piece of pieces) {
    if (piece === 'boundary') finish();
    else if (!piece.splits) {
      if (piece.quoted || piece.text !== '') {
        current ??= [];
        for (const char of patternChars(piece.text, piece.quoted)) current.push(char);
      }
    } else {
      let afterDelimiter = false;
      for (const char of piece.text) {
        if (!ifs.includes(char)) {
          current ??= [];
          current.push({ char, quoted: false });
          afterDelimiter = false;
        } else if (' \t\n'.includes(char)) {
          if (current) {
            finish();
            afterDelimiter = true;
          }
        } else {
          // A non-blank delimiter can terminate an empty field, unless it follows blanks that already ended a field.
          if (!current && !afterDelimiter) current = [];
          finish();
          afterDelimiter = false;
        }
      }
    }
  }

  finish();
  return fields;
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
