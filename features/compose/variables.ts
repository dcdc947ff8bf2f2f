/** Variables as Docker Compose expands them: `${…}` in texts. */

import type { Span } from '../../core/plugin/values/source.ts';
import type { EditedFiles } from '../source-files/document.ts';

export interface Variable {
  readonly value: string;
  at?(): Span;
  /** Sets this variable, or adds another one in the same place. */
  set(files: EditedFiles, name: string, value: string): void;
}

export type VariableLookup = (name: string) => string | undefined;

/** Called for a variable without a value. `isRequired` is true if it was written as `${NAME:?…}`. */
export type OnUnsetVariable = (name: string, isRequired: boolean) => void;

/** `invalid`: a `${` starts no reference, and was kept. `too-large`: see {@link TOO_LARGE}; later values were left out. */
export type InterpolationProblem = 'invalid' | 'too-large';

/** Linux passes at most 128 KiB in a variable. Without a limit, a few lines of `A=$A$A` would fill the memory. */
const MAX_EXPANDED_LENGTH = 2 ** 20;
export const TOO_LARGE = 'the variables in a value expand to more than 1 MiB';

/** Matches `}`, `$$`, `$NAME`, or `${` with the name and operator that follow it, if they are valid. */
const TOKEN = /\}|\$(?:\$|([A-Za-z_]\w*)|\{(?:([A-Za-z_]\w*)(:?[-?+]|(?=\})))?)/g;
/** When Compose pairs braces, it overlooks the character after an opening one. */
const BRACE = /\{.?|\}/gs;

/** Expands `$NAME`, `${NAME}` and the `:-`, `:?` and `:+` forms, with or without the colon. `$$` yields `$`. */
export function interpolate(
  text: string,
  lookup: VariableLookup,
  unset: OnUnsetVariable,
  onProblem?: (problem: InterpolationProblem) => void,
): string {
  if (!text.includes('$')) return text;

  let expandedLength = 0;
  const resolve: Resolver = (name, operator) => {
    const value = valueOfReference(name, operator, lookup, unset);
    expandedLength += value?.length ?? 0;
    return expandedLength > MAX_EXPANDED_LENGTH ? '' : value;
  };

  // A reference cannot span lines.
  const lines = text.split('\n').map((line) => expandLine(line, resolve));
  if (lines.some(({ isValid }) => !isValid)) onProblem?.('invalid');
  if (expandedLength > MAX_EXPANDED_LENGTH) onProblem?.('too-large');
  return lines.map(({ expanded }) => expanded).join('\n');
}

/** Returns what `${NAME:-argument}` yields, or undefined if that is its argument. `operator` may be empty. */
type Resolver = (name: string, operator: string) => string | undefined;

/** `${A-x}` yields `x` if A is unset, and `${A+x}` if it is set. With a colon, an empty value counts as unset. */
function valueOfReference(
  name: string,
  operator: string,
  lookup: VariableLookup,
  unset: OnUnsetVariable,
): string | undefined {
  const value = lookup(name);
  const isSet = value !== undefined && !(operator.startsWith(':') && value === '');

  if (operator.endsWith('+')) return isSet ? undefined : '';
  if (isSet) return value;
  if (operator.endsWith('-')) return undefined;

  unset(name, operator.endsWith('?'));
  return '';
}

/** Reads from left to right, and continues into an argument that is used, so that no depth overflows the stack. */
function expandLine(line: string, resolve: Resolver): { expanded: string; isValid: boolean } {
  const braces = new Braces(line);
  let expanded = '';
  let isValid = true;
  let at = 0;

  for (const { 0: token, 1: unbraced, 2: braced, 3: operator = '', index } of line.matchAll(
    TOKEN,
  )) {
    if (index < at) continue;
    expanded += line.slice(at, index);
    at = index + token.length;

    const end = braced ? braces.closing(index + 1) : undefined;
    if (token === '}') expanded += braces.leave(index) ? '' : token;
    else if (token === '$$') expanded += '$';
    else if (unbraced) expanded += resolve(unbraced, '');
    else if (end === undefined) {
      expanded += token;
      isValid = false;
    } else {
      const value = resolve(braced!, operator);
      if (value === undefined) braces.enter(end);
      else at = end + 1;
      expanded += value ?? '';
    }
  }

  return { expanded: expanded + line.slice(at), isValid };
}

/** Knows where the references of a line end, and which arguments are being read. */
class Braces {
  readonly #line: string;
  readonly #pairs = new Map<number, number>();
  /** The line, followed by the arguments in it, from the outermost to the innermost. */
  readonly #ranges: { readonly end: number; readonly lastBrace: number }[] = [];

  constructor(line: string) {
    this.#line = line;
    this.enter(line.length);

    const open: number[] = [];
    for (const { 0: brace, index } of line.matchAll(BRACE)) {
      if (brace !== '}') open.push(index);
      else if (open.length > 0) this.#pairs.set(open.pop()!, index);
    }
  }

  /** As in Compose, a brace without a partner is closed by the last one in reach: `${A:-{x}` has the argument `{x`. */
  closing(opening: number): number | undefined {
    const { lastBrace } = this.#ranges.at(-1)!;
    const closing = Math.min(this.#pairs.get(opening) ?? lastBrace, lastBrace);
    return closing > opening ? closing : undefined;
  }

  enter(end: number): void {
    this.#ranges.push({ end, lastBrace: this.#line.lastIndexOf('}', end - 1) });
  }

  /** Returns false if no argument ends at this brace. */
  leave(brace: number): boolean {
    const isEnd = this.#ranges.at(-1)!.end === brace;
    if (isEnd) this.#ranges.pop();
    return isEnd;
  }
}

/** Doubles each `$`, so that Compose does not interpolate the value. */
export function escapeVariables(value: string): string {
  return value.replaceAll('$', () => '$$');
}
