/** The common options of `play` and `serve`, and their validation. */

import { didYouMean } from '../../core/plugin/values/names.ts';
import { formatList } from '../../core/plugin/values/problem.ts';

export interface SharedOptions {
  /** The seed of all randomness. Default: the scenario's `seed:`, or 1. */
  readonly seed?: number;
  /** Values for the scenario's `params`. */
  readonly params?: Readonly<Record<string, string | number | boolean>>;
  /** The base of relative paths, such as `import.meta.dirname`. Default: the working directory. */
  readonly folder?: string;
  readonly executor?: 'inline' | 'threads';
}

/**
 * Validates options at run time, for callers without type checking.
 * @throws RangeError for an unknown option or an invalid value
 */
export function checkOptions(
  options: SharedOptions,
  validOptions: Readonly<Record<string, true>>,
): void {
  const names = Object.keys(validOptions);
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  if (unknown !== undefined) {
    const hint = didYouMean(unknown, names) ?? `there are ${formatList(names)}`;
    throw new RangeError(`unknown option \`${unknown}\`; ${hint}`);
  }

  const { seed, executor } = options;
  if (seed !== undefined && !(Number.isSafeInteger(seed) && seed >= 0)) {
    throw new RangeError(`\`${seed}\` is not a valid seed; use an integer from 0`);
  }
  if (executor !== undefined && !['inline', 'threads'].includes(executor)) {
    throw new RangeError(`\`${executor}\` is not a valid executor; use \`inline\` or \`threads\``);
  }
}

/** Converts parameter values to strings, as on the command line. */
export function stringifyParams(params: SharedOptions['params'] = {}): Record<string, string> {
  return Object.fromEntries(Object.entries(params).map(([key, value]) => [key, String(value)]));
}
