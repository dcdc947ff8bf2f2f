/**
 * The uptime of a run: how long the cluster idles before workloads and the timeline start. It decides where a fault
 * falls relative to periodic work, such as cache expiry and edit log rolls, which the seed alone barely moves.
 */

import { humanDuration } from '../base/util/human-duration.ts';
import type { DurationRange } from '../plugin/values/duration.ts';
import type { ScenarioResult } from '../result/result.ts';

/** An uptime from outside the scenario and cluster files. */
export interface UptimeSetting {
  readonly range: DurationRange;
  /** True for `--uptime`, which overrides the files. The configuration file and the default do not. */
  readonly overrides: boolean;
}

/** The built-in stages that come before `running`. */
export const STAGES_BEFORE_RUNNING: readonly string[] = ['bare', 'configured', 'formatted'];

/** The default of `assess` and `explore`. It spans the NameNode's five-minute scan for dead DataNodes. */
export const TRIAL_UPTIME: DurationRange = { min: 0, max: 300_000_000 };

/** 2^32 divided by the golden ratio. */
const GOLDEN_STEP = 0x9e37_79b9;

/**
 * Returns the seed's uptime in microseconds; seed 1 gets the minimum. Golden-ratio steps spread any run of
 * consecutive seeds evenly and, unlike equal steps, do not lock onto a timer's period.
 */
export function pickUptimeUs(range: DurationRange | undefined, seed: number): number {
  if (!range) return 0;
  const share = (Math.imul(seed - 1, GOLDEN_STEP) >>> 0) / 2 ** 32;
  return range.min + Math.floor((share * (range.max - range.min)) / 1_000) * 1_000;
}

/** `seed 7`, or `seed 7, uptime 3 min 7 s`. */
export function describeSeed({
  seed,
  uptimeMs,
}: Pick<ScenarioResult, 'seed' | 'uptimeMs'>): string {
  return uptimeMs ? `seed ${seed}, uptime ${humanDuration(uptimeMs)}` : `seed ${seed}`;
}
