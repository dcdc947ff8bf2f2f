/**
 * The settings outside a scenario's files that can change its verdict or its trace. Every entry point passes them on
 * whole, and each field is required, so that a new one is a type error wherever they are put together.
 */

import type { Versions } from '../plugin/declarations/releases.ts';
import {
  type DurationRange,
  formatDuration,
  formatDurationRange,
} from '../plugin/values/duration.ts';
import type { UptimeSetting } from './uptime.ts';

/** The loader applies these to the model. */
export interface LoadSettings {
  /** Each release applies to the clusters that run the product. */
  readonly software: Versions | undefined;
  readonly uptime: UptimeSetting | undefined;
  /** In microseconds of virtual time. It overrides the cluster's `limits.time`. */
  readonly maxTime: number | undefined;
}

export interface DecidingSettings extends LoadSettings {
  /** Several seeds are a sweep, whose runs are judged together. If undefined, each scenario uses its own seed. */
  readonly seeds: readonly number[] | undefined;
  readonly isStrict: boolean;
}

export const NO_SETTINGS: DecidingSettings = {
  software: undefined,
  uptime: undefined,
  maxTime: undefined,
  seeds: undefined,
  isStrict: true,
};

export function isSweep({ seeds = [] }: Pick<DecidingSettings, 'seeds'>): boolean {
  return seeds.length > 1;
}

export function loadSettingsOf({ software, uptime, maxTime }: LoadSettings): LoadSettings {
  return { software, uptime, maxTime };
}

/** The flags that repeat these settings. The seed and the uptime depend on the run. */
export function settingFlags({
  maxTime,
  isStrict,
  software = {},
}: Omit<DecidingSettings, 'seeds' | 'uptime'>): string[] {
  return [
    ...(maxTime === undefined ? [] : ['--max-time', formatDuration(maxTime)]),
    ...(isStrict ? [] : ['--no-strict']),
    ...Object.entries(software).flatMap((pair) => ['--software', pair.join('=')]),
  ];
}

/** @param range the effective uptime range, since a scenario can override the range in the configuration file */
export function uptimeFlags(range: DurationRange | undefined): string[] {
  return range ? ['--uptime', formatDurationRange(range)] : [];
}
