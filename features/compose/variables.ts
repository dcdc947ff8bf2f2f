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

/** Captures the second `$` of `$$`, or the name of `$NAME`, or the name and operator of `${NAME:-`. */
const START_OF_REFERENCE = /\$(?:(\$)|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(:?[-?+]|(?=\})))/;

/** Expands `$NAME`, `${NAME}` and the `:-`, `:?` and `:+` forms, with or without the colon. `$$` yields `$`. */
export function interpolate(text: string, lookup: VariableLookup, unset: OnUnsetVariable): string {
  const start = START_OF_REFERENCE.exec(text);
  if (!start) return text;

  const [opening, dollar, unbraced, braced, operator = ''] = start;
  const argumentStart = start.index + opening.length;
  const argumentEnd = braced ? closingBraceAt(text, argumentStart) : argumentStart;
  const prefix = text.slice(0, start.index);
  const suffix = interpolate(text.slice(braced ? argumentEnd + 1 : argumentEnd), lookup, unset);
  if (dollar) return `${prefix}$${suffix}`;

  const reference = {
    name: (unbraced ?? braced)!,
    operator,
    argument: text.slice(argumentStart, argumentEnd),
  };
  return prefix + expand(reference, lookup, unset) + suffix;
}

/** The parts of `${NAME:-argument}`. `operator` and `argument` may be empty. */
interface Reference {
  readonly name: string;
  readonly operator: string;
  readonly argument: string;
}

/** `${A-x}` yields `x` if A is unset, and `${A+x}` if it is set. With a colon, an empty value counts as unset. */
function expand(
  { name, operator, argument }: Reference,
  lookup: VariableLookup,
  unset: OnUnsetVariable,
): string {
  const value = lookup(name);
  const isSet = value !== undefined && !(operator.startsWith(':') && value === '');

  if (operator.endsWith('+')) return isSet ? interpolate(argument, lookup, unset) : '';
  if (isSet) return value;
  if (operator.endsWith('-')) return interpolate(argument, lookup, unset);

  unset(name, operator.endsWith('?'));
  return '';
}

function closingBraceAt(text: string, from: number): number {
  let depth = 1;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '{') depth++;
    if (text[at] === '}' && --depth === 0) return at;
  }
  return text.length;
}

/** Doubles each `$`, so that Compose does not interpolate the value. */
export function escapeVariables(value: string): string {
  return value.replaceAll('$', () => '$$');
}
