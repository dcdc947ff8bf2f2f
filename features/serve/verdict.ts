/** Judges a served run as `quorate run --replay` judges its recording. */

import type { ScenarioResult } from '../../core/result/result.ts';
import type { ExternalPeers } from '../../core/runner/modes/served-controller.ts';
import { SILENT } from '../../core/runner/plugin-console.ts';
import type { ScenarioReport } from '../../core/runner/scenario-report.ts';
import { applyNotes, preparedForVerdict, settleNotes } from '../../core/runner/verdict/verdict.ts';
import { RunPool } from '../run/pool/run-pool.ts';
import type { ServeTask } from './serve-worker.ts';

type Served = Pick<ServeTask, 'scenario' | 'seed' | 'executor' | 'isStrict'>;

export async function judgeServed(
  result: ScenarioResult,
  { scenario, isStrict }: Served,
): Promise<ScenarioReport> {
  if (!isStrict) return { ...(await settleNotes(result, scenario)), isStrict };

  return applyNotes(await settleNotes(result, scenario, { isStrict, isInTest: true }));
}

/**
 * Gives the verdict at the end of the timeline. Many notes are known only once a run has ended, and a served one goes
 * on. So this judges a replay that is stopped at that moment.
 */
export async function judgeTimeline(
  served: Served,
  peers: ExternalPeers,
  signal: AbortSignal,
): Promise<ScenarioReport> {
  const { scenario, seed, executor } = served;
  await using pool = new RunPool(1, executor);
  const options = { ...SILENT, seed, executor, outside: peers };
  const { result } = await pool.run({
    scenario: preparedForVerdict(scenario, true),
    options,
    signal,
  });
  return judgeServed(result, served);
}
