/** Parses the values of the settings that decide a run, in a configuration file or as flags. */

import { InvalidArgumentError } from 'commander';
import { SIZE_LIMITS } from '../../core/base/errors/limits.ts';
import { english, type Facts, type Text } from '../../core/base/errors/message.ts';
import { fillPlaceholders } from '../../core/base/errors/quorate-error.ts';
import { ERRORS, type ErrorCode } from '../../core/base/errors/table.ts';
import { VERSION_PATTERN, type Versions } from '../../core/plugin/declarations/releases.ts';
import { PRODUCTS } from '../../core/plugin/loading/reserved.ts';
import {
  type DurationRange,
  parseDuration,
  parseDurationRange,
} from '../../core/plugin/values/duration.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import { JAVA_PRODUCT, javaReleaseOf } from '../../core/stdlib/java/version.ts';

/** Commander prints the whole message. A configuration file shows its two parts separately. */
export class InvalidValue extends InvalidArgumentError {
  constructor(
    readonly why: string,
    readonly advice: string,
  ) {
    super(`${why}. ${advice}`);
  }
}

export function readSeed(text: string): number {
  const seed = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(seed))
    throwInvalidValue('command-line/bad-seed', { text });
  return seed;
}

/** Parses ranges and lists, such as `1..20` or `1,5,9`. Returns unique seeds in ascending order. */
export function readSeeds(text: string): readonly number[] {
  const seeds = new Set<number>();
  for (const part of text.split(',')) {
    const [, first, last = first] = /^\s*(\d+)(?:\.\.(\d+))?\s*$/.exec(part) ?? [];
    const [from, to] = [Number(first), Number(last)];
    if (first === undefined || !Number.isSafeInteger(from) || !Number.isSafeInteger(to)) {
      throwInvalidValue('command-line/bad-seeds', { text });
    }
    if (to < from)
      throwInvalidValue('command-line/bad-seeds', { text }, `write \`${to}..${from}\``);
    if (to - from >= SIZE_LIMITS.seeds.most)
      throwInvalidValue('command-line/too-many-seeds', { text, most: SIZE_LIMITS.seeds.most });
    for (let seed = from; seed <= to; seed++) seeds.add(seed);
  }

  return [...seeds].sort((a, b) => a - b);
}

/** Parses comma-separated versions, such as `hadoop=3.4.2`. */
export function readVersions(texts: string, before: Versions | undefined): Versions {
  const pairs = texts.split(',').map((text) => {
    const [, name = '', version = ''] = /^\s*([^=\s]+)\s*=\s*(\S+)\s*$/.exec(text) ?? [];
    const product = name.toLowerCase();
    const isVersion =
      product === JAVA_PRODUCT ? javaReleaseOf(version) : VERSION_PATTERN.test(version);
    if (PRODUCTS.includes(product) && isVersion) return [product, version];
    return throwInvalidValue('real/bad-software', { text, products: formatList(PRODUCTS) });
  });
  return { ...before, ...Object.fromEntries(pairs) };
}

/** Whatever level a project has set, it means strict mode. */
export function readStrictLevel(text: string): true {
  return /^\d+$/.test(text) || throwBadChoice(text, 'number', '`strict` instead');
}

/** Parses a positive duration, such as `90s` or `1m30s`, into microseconds. */
export function readDuration(text: string): number {
  const parsed = parseDuration(text);
  if ('wrong' in parsed)
    return throwInvalidValue('command-line/bad-duration', { text }, parsed.hint);
  return parsed.value > 0 ? parsed.value : throwInvalidValue('command-line/bad-duration', { text });
}

/** Parses `1m..10m` or a single duration, which may be zero. */
export function readDurationRange(text: string): DurationRange {
  const parsed = parseDurationRange(text, 'same');
  if ('value' in parsed) return parsed.value;
  return throwInvalidValue('command-line/bad-range', { text, why: parsed.wrong }, parsed.hint);
}

export function throwBadChoice(text: string, what: string, choices: string, hint?: Text): never {
  throwInvalidValue('command-line/bad-choice', { text, what, choices }, hint);
}

/** Throws the error for an invalid value. Commander adds the name of the flag. */
export function throwInvalidValue(code: ErrorCode, parameters: Facts, hint?: Text): never {
  const { message, hint: usualHint } = ERRORS[code];
  const advice =
    hint === undefined ? fillPlaceholders(usualHint, parameters) : asSentence(english(hint));
  throw new InvalidValue(fillPlaceholders(message, parameters), advice);
}

function asSentence(hint: string): string {
  const end = /[.?]$/.test(hint) ? '' : '.';
  return `${hint.charAt(0).toUpperCase()}${hint.slice(1)}${end}`;
}
