/** Represents the steps that a user types as plain scenario data, ready to validate and save. */

import { messageAt, TranslatableError } from '../../../core/base/errors/message.ts';
import type { Problem, SourceNode } from '../../../core/plugin/values/source.ts';
import { readYaml } from '../../../core/scenario/load/read-yaml.ts';

export type PlainYaml = string | readonly PlainYaml[] | PlainMap;
export interface PlainMap {
  readonly [key: string]: PlainYaml;
}

/** A step's verb and modifiers. All scalars are strings, as in a scenario file. */
export type TypedStepData = PlainMap;

export interface TypedStep {
  readonly step: TypedStepData;
  /** The line number of the scenario file's step that this typed step precedes, if any. */
  readonly before: number | undefined;
}

/** The placeholder file name in error messages about typed lines. */
export const TYPED_FILE_NAME = '(typed)';

export class InputError extends TranslatableError {
  constructor(readonly problems: readonly Problem[]) {
    super(problems[0] ? messageAt(problems[0], 'message') : '');
  }
}

/** Parses a value as in a scenario file. @throws InputError */
export function parsePlainYaml(text: string): PlainYaml {
  const { root, problems } = readYaml(TYPED_FILE_NAME, text);
  if (!root || problems.length > 0) throw new InputError(problems);
  return toPlain(root);
}

/** Parses the entries of a map with or without braces. @throws InputError */
export function readPlainMap(text: string): PlainMap {
  const braced = /^\{[\s\S]*\}$/.test(text.trim()) ? text : `{ ${text} }`;
  return parsePlainYaml(braced) as PlainMap;
}

export function toPlain(node: SourceNode): PlainYaml {
  if (node.kind === 'scalar') return node.text;
  if (node.kind === 'list') return node.items.map(toPlain);
  return Object.fromEntries(node.entries.map(({ key, value }) => [key, toPlain(value)]));
}

/** Parses `m1` to a string, and `m1, m2` to a list. */
export function parseHostList(text: string): PlainYaml {
  const parts = text.split(/\s*,\s*/).map((part) => part.replace(/^\[|\]$/g, '').trim());
  return parts.length === 1 ? parts[0]! : parts;
}

/** Removes `for 30s`, `within 5s`, `since cut` from the end of a text and returns them. */
export function takeModifiers(
  text: string,
  words: readonly string[],
): { readonly rest: string; readonly modifiers: Readonly<Record<string, string>> } {
  const modifiers: Record<string, string> = {};
  const trailingModifier = new RegExp(`^(|.*\\s)(${words.join('|')})\\s+(\\S+)$`, 's');
  let rest = text.trim();
  for (let match = trailingModifier.exec(rest); match; match = trailingModifier.exec(rest)) {
    const [, precedingText, modifier, value] = match;
    modifiers[modifier!] = value!;
    rest = precedingText!.trim();
  }
  return { rest, modifiers };
}
