/** Collects the keys that had synced files, or had left them unsynced, when a host lost its power. */

import type { ScenarioResult } from '../../result/result.ts';
import { OPTIONAL_SYNC_TAG, type SyncEffect } from '../../simulator/host/records/optional-syncs.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';

export function collectSyncEffects(
  annotations: readonly Annotation[],
  lanes: readonly string[],
): Pick<ScenarioResult, 'syncEffects'> {
  const syncEffects = annotations
    .filter(({ words }) => words[0] === OPTIONAL_SYNC_TAG)
    .map(({ lane, words }) => ({
      key: words[1]!,
      effect: words[2] as SyncEffect,
      host: lanes[lane]!,
    }));
  return syncEffects.length > 0 ? { syncEffects } : {};
}
