/** Tries longer uptimes. Real JVMs start slowly, so a real cluster is older than its simulation at the first step. */

import type { ScenarioModel } from '../../core/scenario/model.ts';

/** All are past the JVM's 30 s DNS cache, and spread over the edit log roll (2 min) and the dead-node scan (5 min). */
const EXTRA_UPTIMES_MS = [35_000, 70_000, 130_000, 215_000, 290_000];

/** The uptimes that were simulated because the simulation differed at the uptime of the real run. */
export interface OtherUptimes {
  readonly triedMs: readonly number[];
  /** The one at which nothing differs. The rest of the comparison shows that run. */
  readonly agreeingMs?: number;
}

export function withFixedUptime(scenario: ScenarioModel, uptimeMs: number): ScenarioModel {
  const uptimeUs = Math.round(uptimeMs * 1_000);
  return { ...scenario, uptime: { min: uptimeUs, max: uptimeUs } };
}

export function uptimesAfter(realUptimeMs: number): number[] {
  return EXTRA_UPTIMES_MS.map((extraMs) => realUptimeMs + extraMs);
}
