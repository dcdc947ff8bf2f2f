/**
 * Checks that a scenario has the same trace as inline with other executors, window sizes and processes.
 */

import { expect } from 'vitest';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { falseTimeouts } from '../../tools/combinations/timeout-law.ts';
import { OtherProcess, type Outcome } from './other-process.ts';
import { INLINE, play, waysOf } from './ways.ts';

export const MODES = [
  'threads',
  'two hosts to a thread',
  'windows of L',
  'windows of L/2',
  'windows of L/7',
  'one heap',
  'a second process',
  'after another scenario',
] as const;

export type Mode = (typeof MODES)[number];

export class Comparison {
  /** How often each mode was compared. */
  readonly counts = new Map<Mode, number>();
  /** A reused process, to detect state that leaks from earlier runs. */
  private readonly used = new OtherProcess();
  private readonly processes: 'fresh processes' | 'one process';

  /** `processes` says whether the mode `a second process` starts a new process for each run. */
  constructor(processes: 'fresh processes' | 'one process' = 'fresh processes') {
    this.processes = processes;
  }

  /** Runs inline and then in these modes, and asserts that the traces are equal and their timeouts true. Returns the inline result. */
  async compare(
    scenario: ScenarioModel,
    seed: number,
    modes: readonly Mode[],
    before: ScenarioModel,
  ): Promise<ScenarioResult & { readonly errors: readonly string[] }> {
    const way = { ...INLINE, collect: { errors: true, calls: true } } as const;
    const { result, errors = [], trace = [], calls } = await play(scenario, seed, way, true);
    const events = trace.map((event) => ({
      ...event,
      host: scenario.cluster.hosts[event.lane - 1]?.name ?? '',
    }));
    expect(falseTimeouts({ result, trace: events, callLog: calls! })).toEqual([]);
    const first = { traceHash: result.traceHash, failure: result.failure?.message };
    for (const mode of modes) {
      const outcome = await this.outcome(mode, scenario, seed, before);
      expect(outcome, `${scenario.file}, seed ${seed}: inline and ${mode}`).toEqual(first);
      this.counts.set(mode, (this.counts.get(mode) ?? 0) + 1);
    }
    return { ...result, errors };
  }

  end(): void {
    this.used.end();
  }

  private async outcome(
    mode: Mode,
    scenario: ScenarioModel,
    seed: number,
    before: ScenarioModel,
  ): Promise<Outcome> {
    if (mode === 'after another scenario') {
      return this.used.play({ scenario: before, seed: seed + 1 }, { scenario, seed });
    }
    if (mode === 'a second process') {
      if (this.processes === 'one process') return this.used.play({ scenario, seed });
      const fresh = new OtherProcess();
      try {
        return await fresh.play({ scenario, seed });
      } finally {
        fresh.end();
      }
    }
    const { result } = await play(scenario, seed, waysOf(scenario)[mode]!);
    return { traceHash: result.traceHash, failure: result.failure?.message };
  }
}
