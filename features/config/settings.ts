/** Reads the settings that decide a run from the project's configuration file. */

import { booleanOf } from '../../core/base/util/booleans.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import type { DecidingSettings } from '../../core/scenario/deciding-settings.ts';
import { DEFAULT_TIMING } from '../../core/scenario/default-timing.ts';
import { keyOf, readStrings, readValue, type ValueParser } from './entries.ts';
import { type DecidingKey, isMapShape } from './keys.ts';
import type { LoadedConfig } from './load.ts';
import { ConfigProblems } from './problems.ts';
import {
  readDuration,
  readDurationRange,
  readSeed,
  readSeeds,
  readStrictLevel,
  readVersions,
} from './values.ts';

const PARSERS = {
  seed: readSeed,
  seeds: readSeeds,
  uptime: readDurationRange,
  software: readVersions,
  strict: (text: string) => booleanOf(text) === true,
  strictLevel: readStrictLevel,
  maxTime: readDuration,
} satisfies Record<DecidingKey, (text: string, before: never) => unknown>;

type Values = { readonly [K in DecidingKey]?: ReturnType<(typeof PARSERS)[K]> };

/** @throws ConfigProblems for unknown keys, and for invalid values of the keys that decide a run */
export function readSettings(config: LoadedConfig): DecidingSettings {
  const { seed, seeds, uptime, software, maxTime, strict = true } = readValues(config);
  return {
    seeds: seeds ?? (seed === undefined ? undefined : [seed]),
    uptime: uptime ? { range: uptime, overrides: false } : DEFAULT_TIMING.uptime(),
    software,
    maxTime,
    isStrict: strict,
  };
}

function readValues({ root, sources }: LoadedConfig): Values {
  const problems: Problem[] = [];
  const values: Record<string, unknown> = {};
  for (const entry of root.entries) {
    const key = keyOf(entry, problems);
    if (!key?.decides || isMapShape(key.shape)) continue;
    const parser = PARSERS[entry.key as DecidingKey] as ValueParser;
    const texts = readStrings(entry, key.shape, problems);
    if (texts) values[entry.key] = readValue(parser, key.shape, texts, entry, problems);
  }
  if (problems.length > 0) throw new ConfigProblems(problems, sources);
  return values;
}
