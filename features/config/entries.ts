/** Reads the entries of a configuration file, and reports unknown keys and invalid values. */

import { InvalidArgumentError } from 'commander';
import { booleanOf } from '../../core/base/util/booleans.ts';
import { didYouMean } from '../../core/plugin/values/names.ts';
import { describeNodeKind, formatList, problem } from '../../core/plugin/values/problem.ts';
import type { MapEntry, Problem } from '../../core/plugin/values/source.ts';
import { CONFIG_KEYS, type ConfigKey, type ConfigShape, type MapShape } from './keys.ts';
import { InvalidValue } from './values.ts';

/** `before` is the result for the earlier items of a list. */
export type ValueParser = (text: string, before: unknown) => unknown;

export function keyOf({ key, keyAt }: MapEntry, problems: Problem[]): ConfigKey | undefined {
  // Editors find the schema of a JSON file by this key.
  if (key === '$schema') return undefined;
  const names = Object.keys(CONFIG_KEYS);
  if (Object.hasOwn(CONFIG_KEYS, key)) return CONFIG_KEYS[key as keyof typeof CONFIG_KEYS];
  const hint = didYouMean(key, names) ?? `valid keys: ${formatList(names, 'and', names.length)}`;
  problems.push(problem('config/unknown-key', { key, file: keyAt.file }, keyAt, hint));
  return undefined;
}

const SHAPE_DESCRIPTIONS: Readonly<Record<Exclude<ConfigShape, MapShape>, string>> = {
  text: 'a string',
  texts: 'a string or a list of strings',
  number: 'a number',
  duration: 'a duration, such as `90s`',
  flag: '`true` or `false`',
};

export function readStrings(
  { key, value }: MapEntry,
  shape: Exclude<ConfigShape, MapShape>,
  problems: Problem[],
): readonly string[] | undefined {
  const nodes = shape === 'texts' && value.kind === 'list' ? value.items : [value];
  const texts = nodes.flatMap((node) => (node.kind === 'scalar' ? [node.text] : []));
  const isFlag = booleanOf(texts[0]) !== undefined;
  if (texts.length === nodes.length && (shape !== 'flag' || isFlag)) return texts;

  const wrong = nodes.find((node) => node.kind !== 'scalar') ?? value;
  const got = wrong.kind === 'scalar' ? `\`${wrong.text}\`` : describeNodeKind(wrong);
  const parameters = { key, file: value.at.file, wanted: SHAPE_DESCRIPTIONS[shape], got };
  problems.push(problem('config/wrong-type', parameters, value.at));
  return undefined;
}

export function readValue(
  read: ValueParser | undefined,
  shape: ConfigShape,
  texts: readonly string[],
  { key, value: { at } }: MapEntry,
  problems: Problem[],
): unknown {
  if (shape === 'flag') return booleanOf(texts[0]);

  try {
    return texts.reduce<unknown>((before, text) => read?.(text, before) ?? text, undefined);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    const { why, advice } =
      error instanceof InvalidValue ? error : { why: error.message, advice: '' };
    problems.push(problem('config/bad-value', { key, file: at.file, why }, at, advice));
    return undefined;
  }
}
