/** The execution modes that run in this process. Each must give the same trace. */

import type { RunOptions } from '../../core/runner/options.ts';
import { createRunSpecification } from '../../core/runner/specification.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { ProgressBoard } from '../../core/workers/progress-board.ts';
import { type RunReport, runScenario } from '../../features/run/run.ts';

export type Way = Pick<RunOptions, 'executor' | 'perThread' | 'windows' | 'ofSweep' | 'collect'>;

export const INLINE: Way = { executor: 'inline', perThread: 1, windows: 'reach' };

/** The modes by name. `part` is the window size as a fraction of the look-ahead. */
export function waysOf(scenario: ScenarioModel): Readonly<Record<string, Way>> {
  const { lookahead } = createRunSpecification(scenario, 1);
  const windows = (part: number): Way => ({
    ...INLINE,
    windows: Math.max(1, Math.floor(lookahead / part)),
  });
  return {
    threads: { executor: 'threads', perThread: 1, windows: 'reach' },
    'two hosts to a thread': { executor: 'threads', perThread: 2, windows: 'reach' },
    'windows of L': windows(1),
    'windows of L/2': windows(2),
    'windows of L/7': windows(7),
    'one heap': { ...INLINE, windows: 'heap' },
  };
}

/** Runs a scenario once. */
export function play(
  scenario: ScenarioModel,
  seed: number,
  way: Way = INLINE,
  withTrace = false,
  outside?: RunOptions['outside'],
): Promise<RunReport> {
  return runScenario(scenario, {
    seed,
    ...way,
    collect: { ...way.collect, trace: withTrace, states: true },
    outside,
    progressMemory: ProgressBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep: () => {},
    onProgress: () => {},
  });
}
