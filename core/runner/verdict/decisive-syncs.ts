/** Finds out by experiment whether a key that syncs files has decided a run's verdict in a power failure. */

import { unique } from '../../base/util/lists.ts';
import { suitsExperiment } from '../../result/experiment-result.ts';
import type { DecisiveSync, ScenarioResult } from '../../result/result.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import type { Replayer } from '../replay/replay.ts';

interface SyncVariant {
  readonly isSynced: boolean;
  readonly losesNothing?: boolean;
}

/** Experiments with settings multiply the time of a run, so a sweep makes them only for this many seeds. */
const EXPLAINED_SEEDS = 3;

export function isExplainedSeed(seed: number, seeds: readonly number[] = []): boolean {
  return seeds.indexOf(seed) < EXPLAINED_SEEDS;
}

export async function findDecisiveSyncs(
  result: ScenarioResult,
  { fails }: ScenarioModel,
  replay: Replayer,
): Promise<DecisiveSync[]> {
  if (fails || result.interrupted || !(result.passed || hasFailedCheck(result))) return [];

  // A pass may be due to syncs that protected data, and a failure to skipped syncs that lost some.
  const suspected = result.passed ? 'protected' : 'lost';
  const { syncEffects = [] } = result;
  const keys = unique(syncEffects.flatMap(({ key, effect }) => (effect === suspected ? key : [])));

  const decisive: DecisiveSync[] = [];
  for (const key of keys) {
    const hosts = await hostsOfDecisiveLoss(key, result.passed, replay);
    if (hosts.length > 0) decisive.push({ key, isSynced: result.passed, hosts });
  }
  return decisive;
}

/**
 * Returns the hosts that lost unsynced data, if that loss decides the verdict: the run passes with the syncs, and fails
 * without them. Otherwise returns none.
 */
async function hostsOfDecisiveLoss(
  key: string,
  passesIfSynced: boolean,
  replay: Replayer,
): Promise<string[]> {
  const replayWith = ({ isSynced, losesNothing = false }: SyncVariant) =>
    replay({
      until: 'start',
      next: 'reconfigure',
      keys: { [key]: String(isSynced) },
      losesNothing,
    });
  // `passesIfSynced` is true if the original run has already shown that. Otherwise, a replay must show it.
  if (!passesIfSynced && !(await replayWith({ isSynced: true })).passed) return [];

  const unsynced = await replayWith({ isSynced: false });
  const hosts = (unsynced.syncEffects ?? []).flatMap((sync) =>
    sync.key === key && sync.effect === 'lost' ? sync.host : [],
  );
  if (!hasFailedCheck(unsynced) || hosts.length === 0) return [];
  // Skipping the syncs also changes the timing, which alone can change a verdict. As a control, run without the syncs
  // again, but let the power failure lose nothing.
  const control = await replayWith({ isSynced: false, losesNothing: true });
  return control.passed ? hosts.sort() : [];
}

/** Whether a check has failed in a way that replays can be compared on. They do not judge `sometimes`. */
export function hasFailedCheck({ failure }: ScenarioResult): boolean {
  return failure?.exit === 1 && failure.kind !== 'sometimes' && suitsExperiment(failure);
}
