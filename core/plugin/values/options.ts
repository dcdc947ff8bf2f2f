/** Parses the options of a fault or expectation, as declared with `t.*`. */

import { msg, type Text } from '../../base/errors/message.ts';
import { formatSuggestion, nearestStrictly } from './names.ts';
import { collectInto, createScalarNode, formatList, report } from './problem.ts';
import type { MapEntry, Problem, SourceNode, Span } from './source.ts';
import type { Options, ReadContext, Values } from './type.ts';

export interface OptionSource {
  /** Names the fault or expectation in error messages: "fault `partition`". */
  readonly owner: Text;
  readonly entries: readonly MapEntry[];
  /** The location reported for a missing option. */
  readonly at: Span;
  /** Other keys that may appear alongside the options. Used for "did you mean" suggestions. */
  readonly beside?: readonly string[];
  /** Says where a key belongs if it is valid at another level. */
  readonly placeOf?: (key: string) => Text | undefined;
}

/** Maps common wrong option names to the right ones, which are too different for a spelling suggestion. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['duration', 'for'],
  ['state', 'is'],
  ['equals', 'is'],
  ['value', 'is'],
]);

/** Returns the values by name, or undefined after reporting all problems. */
export function readOptions<O extends Options>(
  options: O,
  { owner, entries, at, beside = [], placeOf }: OptionSource,
  context: ReadContext,
): Values<O> | undefined {
  const names = Object.keys(options);
  const values: Record<string, unknown> = {};
  // The options that an unknown key probably meant. They are not also reported as missing.
  const misspelt = new Set<string>();
  let isValid = true;
  const read = (name: string, node: SourceNode) => {
    values[name] = options[name]!.read(node, context);
    if (values[name] === undefined) isValid = false;
  };

  const unset = names.filter((name) => !entries.some((entry) => entry.key === name));
  for (const { key, keyAt, value } of entries) {
    if (Object.hasOwn(options, key)) {
      read(key, value);
      continue;
    }

    const optionList =
      names.length === 0
        ? msg`[no-options] it takes no options`
        : msg`[options] valid options: ${formatList(names, 'and', names.length)}`;

    const meant =
      [...unset, ...beside].find((name) => name === SYNONYMS.get(key)) ??
      nearestStrictly(key, [...unset, ...beside]) ??
      guessOptionByValue(options, unset, value, context);
    if (meant !== undefined) misspelt.add(meant);

    const hint = placeOf?.(key) ?? formatSuggestion(meant) ?? optionList;
    report(context, 'language/unknown-option', { option: key, owner }, keyAt, hint);
    isValid = false;
  }

  for (const name of unset) {
    const type = options[name]!;
    if (type.default !== undefined) read(name, createScalarNode(type.default, at));
    else if (!type.optional && !misspelt.has(name)) {
      const hint = type.about === '' ? undefined : `\`${name}\`: ${type.about}`;
      report(context, 'language/missing-option', { option: name, owner }, at, hint);
      isValid = false;
    }
  }

  return isValid ? (values as Values<O>) : undefined;
}

export interface Defaulted {
  /** The options that the file does not set, and that have their default. */
  readonly defaulted?: readonly string[];
}

export function defaultedOptions(options: Options, entries: readonly MapEntry[]): Defaulted {
  const defaulted = Object.keys(options).filter(
    (name) => options[name]!.default !== undefined && !entries.some(({ key }) => key === name),
  );
  return defaulted.length > 0 ? { defaulted } : {};
}

/** Guesses the intended option from its value, e.g. that `role: QuorumPeerMain` should be `process:`. */
function guessOptionByValue(
  options: Options,
  names: readonly string[],
  value: SourceNode,
  { hosts, bound, roles }: ReadContext,
): string | undefined {
  const acceptsValue = (name: string): boolean => {
    const problems: Problem[] = [];
    const silent: ReadContext = { hosts, bound, roles, ...collectInto(problems) };
    return options[name]?.read(value, silent) !== undefined && problems.length === 0;
  };

  // Try the required options first. The others are candidates only if the value is a list or a map.
  const required = names.filter((name) => !options[name]?.optional && !options[name]?.default);
  return (
    required.find(acceptsValue) ?? (value.kind === 'scalar' ? undefined : names.find(acceptsValue))
  );
}
